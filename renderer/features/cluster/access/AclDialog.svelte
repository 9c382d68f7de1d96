<!--
  Creates ACL entries for a common use case, or allows or denies a single operation. The entries are previewed first.
-->
<script lang="ts">
  import * as v from 'valibot';
  import { promptForNewAcls } from './acl-prompts.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { rememberForm } from '../../../state/form-memory.svelte.ts';
  import { plural } from '../../../text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import FormWarning from '../../../ui/FormWarning.svelte';
  import type { AclView } from '../../../../main/contract/endpoints/access.ts';
  import { warnAboutAnonymousAcls, warnAboutUnmatchedAcls } from '../../../../main/contract/acl-warnings.ts';
  import { buildAclEntries, type AclPurpose, operationsByResource } from '../../../../main/contract/acl-purposes.ts';

  let { open = $bindable(), onsaved }: { open: boolean; onsaved: () => Promise<void> } = $props();
  const { cluster, notices, clusterPreferences, screen } = getPage();
  const model = getModel();
  const purposes: readonly { readonly id: AclPurpose; readonly label: string }[] = [
    { id: 'produce', label: 'Write to a topic' },
    { id: 'consume', label: 'Read a topic in a group' },
    { id: 'own', label: 'Full access to a topic' },
    { id: 'single', label: 'A single operation, allowed or denied' },
  ];
  const kinds = Object.keys(operationsByResource) as (keyof typeof operationsByResource)[];
  let purpose = $state<AclPurpose>('produce');
  let principal = $state('');
  let host = $state('');
  let topic = $state('');
  let isPrefix = $state(false);
  let group = $state('');
  let transactionalId = $state('');
  let permission = $state<'allow' | 'deny'>('allow');
  let resourceType = $state<keyof typeof operationsByResource>('topic');
  let operation = $state<AclView['operation']>('Read');
  const savedForm = rememberForm(clusterPreferences, 'acl', {
    schema: v.object({
      purpose: v.picklist(purposes.map(({ id }) => id)),
      principal: v.string(),
      host: v.string(),
      topic: v.string(),
      isPrefix: v.boolean(),
      group: v.string(),
      transactionalId: v.string(),
      permission: v.picklist(['allow', 'deny']),
      resourceType: v.picklist(kinds),
      operation: v.picklist(Object.values(operationsByResource).flat()),
    }),
    read: () => ({
      purpose,
      principal,
      host,
      topic,
      isPrefix,
      group,
      transactionalId,
      permission,
      resourceType,
      operation,
    }),
    write: (saved) =>
      ({ purpose, principal, host, topic, isPrefix, group, transactionalId, permission, resourceType, operation } =
        saved),
  });

  const isCluster = $derived(purpose === 'single' && resourceType === 'cluster');
  const acls = $derived(
    buildAclEntries({
      purpose,
      principal,
      host,
      topic,
      isPrefix,
      group,
      transactionalId,
      single: { operation, resourceType, permission },
    }),
  );
  const isComplete = $derived(
    principal.trim() !== '' && (topic.trim() !== '' || isCluster) && (purpose !== 'consume' || group.trim() !== ''),
  );

  function choose(kind: keyof typeof operationsByResource): void {
    resourceType = kind;
    if (!operationsByResource[kind].includes(operation)) operation = operationsByResource[kind][0] ?? 'All';
  }

  const exemption = $derived(model.current.facts.external === null ? warnAboutAnonymousAcls(acls) : null);

  async function save(): Promise<void> {
    const added = [...acls];
    if (!(await screen.confirmDataLoss(await promptForNewAcls(added, cluster.bridge)))) return;
    await cluster.bridge.request('access.createAcls', { acls: added });
    notices.done(`Created ${plural(acls.length, 'entry', 'entries')} for ${acls[0]?.principal ?? principal}.`);
    open = false;
    await onsaved();
  }
</script>

<Dialog changesCluster bind:open title="Allow or deny" width={560}>
  <DialogForm
    columns={2}
    onsubmit={save}
    onclose={() => {
      open = false;
      savedForm.discard();
    }}
    submit={purpose === 'single' && permission === 'deny' ? 'Deny' : 'Allow'}
    submitting="Saving…"
    disabled={!isComplete}
  >
    <Field label="Purpose" wide>
      {#snippet control(props)}
        <select {...props} bind:value={purpose}>
          {#each purposes as each (each.id)}<option value={each.id}>{each.label}</option>{/each}
        </select>
      {/snippet}
    </Field>
    {#if purpose === 'single'}
      <Field label="Permission">
        {#snippet control(props)}
          <select {...props} bind:value={permission}>
            <option value="allow">Allow</option>
            <option value="deny">Deny, overriding any allow</option>
          </select>
        {/snippet}
      </Field>
      <Field label="Operation">
        {#snippet control(props)}
          <select {...props} bind:value={operation}>
            {#each operationsByResource[resourceType] as each (each)}<option value={each}>{each}</option>{/each}
          </select>
        {/snippet}
      </Field>
      <Field label="Resource type" wide={isCluster}>
        {#snippet control(props)}
          <select
            {...props}
            value={resourceType}
            onchange={(event) => choose(event.currentTarget.value as keyof typeof operationsByResource)}
          >
            {#each kinds as kind (kind)}<option value={kind}>{kind}</option>{/each}
          </select>
        {/snippet}
      </Field>
      {#if !isCluster}
        <Field label="Name" hint="* for all">
          {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={topic} />{/snippet}
        </Field>
      {/if}
    {/if}
    <Field label="User" hint="* for all users">
      {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={principal} />{/snippet}
    </Field>
    <Field label="Host" hint="an IP address; empty: any">
      {#snippet control(props)}
        <input {...props} type="text" spellcheck="false" placeholder="192.0.2.7" bind:value={host} />
      {/snippet}
    </Field>
    {#if purpose !== 'single'}
      <Field label="Topic" hint="* for all">
        {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={topic} />{/snippet}
      </Field>
    {/if}
    {#if !isCluster}
      <label class="check"><input type="checkbox" bind:checked={isPrefix} /> and all others with this prefix</label>
    {/if}
    {#if purpose === 'consume'}
      <Field label="Group" wide>
        {#snippet control(props)}<input {...props} type="text" spellcheck="false" bind:value={group} />{/snippet}
      </Field>
    {:else if purpose === 'produce'}
      <Field label="Transactional id" hint="empty: no transactions" wide>
        {#snippet control(props)}
          <input {...props} type="text" spellcheck="false" bind:value={transactionalId} />
        {/snippet}
      </Field>
    {/if}
    {#if isComplete}
      <ul class="wide" aria-label="Entries to create">
        {#each acls as acl (`${acl.operation} ${acl.resourceType}`)}
          <li>
            {#if acl.permission === 'deny'}Deny{/if} <b>{acl.operation}</b> on {acl.resourceType}
            <span class="mono">{acl.resourceName}{acl.patternType === 'prefixed' ? '…' : ''}</span>
          </li>
        {/each}
      </ul>
    {/if}
    {#each warnAboutUnmatchedAcls(acls) as warning (warning)}<FormWarning>{warning}</FormWarning>{/each}
    {#if exemption !== null}<p class="note">{exemption}.</p>{/if}
  </DialogForm>
</Dialog>

<style>
  .check {
    display: flex;
    align-items: center;
    gap: 6px;
    align-self: end;
    min-height: 28px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  input[type='checkbox'] {
    margin: 0;
  }
  ul {
    display: grid;
    gap: 2px;
    padding: 8px 12px;
    border-radius: var(--radius-control);
    background: var(--surface-2);
    font-size: var(--size-table);
    list-style: none;
  }
  b {
    font-weight: 600;
  }
</style>
