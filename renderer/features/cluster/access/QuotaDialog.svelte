<!--
  Creates or edits the quota of a user, a client id, a combination of the two, or an IP address. An empty name selects
  the default quota. Clearing a limit field removes that limit from the quota.
-->
<script lang="ts">
  import * as v from 'valibot';
  import type { QuotaEntityView, QuotaKey, QuotaView } from '../../../../main/contract/endpoints/access.ts';
  import { getPage } from '../../../state/context.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import { formatQuotaValue, quotaEntityText, quotaKeysForEntity, quotaLabels } from './quota-text.ts';

  type Props = {
    open: boolean;
    /** The quota to edit, or null to create one. */
    quota: QuotaView | null;
    /** The cluster's quotas, or null if they could not be read. */
    quotas: readonly QuotaView[] | null;
    onsaved: () => Promise<void>;
  };
  let { open = $bindable(), quota, quotas, onsaved }: Props = $props();
  const { cluster, notices, clusterPreferences } = getPage();

  type EntityKind = 'client' | 'user' | 'both' | 'address';
  const entityKindLabels: Readonly<Record<EntityKind, string>> = {
    client: 'A client id',
    user: 'A user',
    both: 'A client id of a user',
    address: 'An address',
  };
  let entityKind = $state<EntityKind>('client');
  let user = $state('');
  let clientId = $state('');
  let ip = $state('');
  let values = $state<Partial<Record<QuotaKey, number | null>>>({});

  const savedForm = rememberForm(clusterPreferences, 'quota', {
    schema: v.object({
      who: v.picklist(['client', 'user', 'both', 'address']),
      user: v.string(),
      clientId: v.string(),
      ip: v.string(),
    }),
    read: () => ({ who: entityKind, user, clientId, ip }),
    write: (saved) => ({ who: entityKind, user, clientId, ip } = saved),
  });

  $effect(() => {
    if (open) values = { ...quota?.values };
  });

  function close(): void {
    open = false;
    if (quota === null) savedForm.discard();
  }

  /** An empty name selects the default quota, which applies to entities that have no quota of their own. */
  const nameOrDefault = (name: string): string | null => (name.trim() === '' ? null : name.trim());
  const entity = $derived.by((): QuotaEntityView => {
    if (quota !== null) return quota.entity;
    if (entityKind === 'address') return { ip: nameOrDefault(ip) };
    return {
      ...(entityKind === 'client' ? {} : { user: nameOrDefault(user) }),
      ...(entityKind === 'user' ? {} : { clientId: nameOrDefault(clientId) }),
    };
  });
  const keys = $derived(quotaKeysForEntity(entity));

  const changedKeys = $derived(keys.filter((key) => (values[key] ?? null) !== (quota?.values[key] ?? null)));

  /** The limits that the entity of a new quota already has. */
  const existing = $derived.by(() => {
    const isSame = (other: QuotaEntityView): boolean =>
      other.user === entity.user && other.clientId === entity.clientId && other.ip === entity.ip;
    const known = quota === null ? quotas?.find((each) => isSame(each.entity))?.values : undefined;
    return keys.flatMap((key) => {
      const [before, after] = [known?.[key], values[key] ?? known?.[key]];
      return before === undefined ? [] : { key, before, after };
    });
  });

  async function save(): Promise<void> {
    await cluster.bridge.request('access.setQuota', {
      entity: { ...entity },
      values: Object.fromEntries(changedKeys.map((key) => [key, values[key] ?? null])) as Record<
        QuotaKey,
        number | null
      >,
    });
    notices.done(`The quota for ${quotaEntityText(entity)} was saved.`);
    close();
    await onsaved();
  }
</script>

<Dialog
  changesCluster
  bind:open
  title={quota === null ? 'Add a quota' : `Quota for ${quotaEntityText(quota.entity)}`}
  width={520}
>
  <DialogForm
    columns={2}
    onsubmit={save}
    onclose={close}
    submit={existing.some(({ before, after }) => before !== after) ? 'Replace' : 'Save'}
    submitting="Saving…"
    disabled={changedKeys.length === 0}
  >
    {#if quota === null}
      <Field label="Applies to" wide>
        {#snippet control(props)}
          <select {...props} bind:value={entityKind}>
            {#each ['client', 'user', 'both', 'address'] as const as each (each)}
              <option value={each}>{entityKindLabels[each]}</option>
            {/each}
          </select>
        {/snippet}
      </Field>
      {#if entityKind === 'user' || entityKind === 'both'}
        <Field label="User" hint="empty: the default for all others" wide={entityKind === 'user'}>
          {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={user} />{/snippet}
        </Field>
      {/if}
      {#if entityKind === 'client' || entityKind === 'both'}
        <Field label="Client id" hint="empty: the default for all others" wide={entityKind === 'client'}>
          {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={clientId} />{/snippet}
        </Field>
      {/if}
      {#if entityKind === 'address'}
        <Field label="Address" hint="empty: the default for all others" wide>
          {#snippet control(props)}
            <input {...props} type="text" spellcheck="false" placeholder="127.0.0.1" bind:value={ip} />
          {/snippet}
        </Field>
      {/if}
    {/if}
    {#each keys as key (key)}
      <NumberField
        label={quotaLabels[key].label}
        hint={quotaLabels[key].unit}
        min={0}
        step="any"
        placeholder="not set"
        bind:value={values[key]}
      />
    {/each}
    {#if existing.length > 0}
      <FormWarning>
        <p>A quota for {quotaEntityText(entity)} exists.</p>
        <ul>
          {#each existing as { key, before, after } (key)}
            {const old = $derived(formatQuotaValue(key, before))}
            <li>
              {quotaLabels[key].label}:
              {after === before ? `${old} stays` : `${formatQuotaValue(key, after)} replaces ${old}`}
            </li>
          {/each}
        </ul>
      </FormWarning>
    {:else if quota === null && quotas === null}
      <FormWarning>The existing quotas have not been read, so this may replace a limit.</FormWarning>
    {/if}
  </DialogForm>
</Dialog>
