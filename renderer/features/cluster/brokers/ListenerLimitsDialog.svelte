<!-- Edits a listener's connection limit and connection creation rate (KIP-402, KIP-612). -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { isPreviewOutdated } from '../../../state/previewed-topics.svelte.ts';
  import type { ConfigView } from '../../../../main/contract/endpoints/topics.ts';
  import { getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import {
    listenerLimitConfigName,
    type ListenerLimitKind,
    listenerLimits,
    nonControllerListenerNames,
    planListenerLimitChanges,
  } from './listener-limits.ts';

  type Props = {
    open: boolean;
    brokerId: number;
    configs: readonly ConfigView[];
    onsaved: () => Promise<void>;
  };
  let { open = $bindable(), brokerId, configs: polledConfigs, onsaved }: Props = $props();
  const { cluster, notices } = getPage();

  const isReady = $derived(open && polledConfigs.length > 0);
  /** The configs when the dialog opened. A later poll would otherwise reset the form. */
  let configs = $derived(isReady ? untrack(() => polledConfigs) : polledConfigs);
  const listeners = $derived(nonControllerListenerNames(configs));
  let listener = $state('');
  let forAll = $state(false);
  let values = $state<Record<ListenerLimitKind, number | null>>({ connections: null, newPerSecond: null });

  const configOf = (limit: ListenerLimitKind): ConfigView | undefined =>
    configs.find(({ name }) => name === listenerLimitConfigName(listener, limit));
  const valueOf = (limit: ListenerLimitKind): number | null => {
    const value = configOf(limit)?.value ?? null;
    return value === null ? null : Number(value);
  };
  const isSetForAll = $derived(
    configOf('connections')?.source === 'cluster' || configOf('newPerSecond')?.source === 'cluster',
  );
  $effect(() => {
    if (open && listener === '') listener = listeners[0] ?? '';
  });
  $effect(() => {
    if (!open) return;
    values = { connections: valueOf('connections'), newPerSecond: valueOf('newPerSecond') };
    forAll = isSetForAll;
  });

  const limitKinds = ['connections', 'newPerSecond'] as const;
  const changesOf = (limit: ListenerLimitKind) =>
    planListenerLimitChanges(configOf(limit), {
      brokerId,
      value: values[limit],
      forAllBrokers: forAll,
      isScopeChanged: forAll !== isSetForAll,
    });
  /** The labels of the limits that lose this broker's own value when they are saved for all brokers. */
  const removedOverrides = $derived(
    limitKinds
      .filter((limit) => forAll && changesOf(limit).some((change) => change.brokerId === brokerId))
      .map((limit) => `“${listenerLimits[limit].label}”`),
  );

  async function save(): Promise<void> {
    // Compute the changes for both limits before sending any, because the user can edit the form while a request is in
    // flight.
    const changes = limitKinds.flatMap((limit) => {
      const name = listenerLimitConfigName(listener, limit);
      const shown = [{ brokerId, name, value: configOf(limit)?.value ?? null }];
      // A limit's first change can alter its value, so only that change is bound to it.
      return changesOf(limit).map((change, index) => ({
        ...change,
        name,
        previewed: { brokerConfigs: index === 0 ? shown : [] },
      }));
    });
    try {
      for (const change of changes)
        await cluster.bridge.request('broker.alterConfig', { ...change, validateOnly: false });
    } catch (error) {
      if (isPreviewOutdated(error)) {
        await onsaved();
        configs = polledConfigs;
      }
      throw error;
    }
    notices.done(`The limits of listener ${listener} now apply to new connections.`);
    open = false;
    await onsaved();
  }
</script>

<Dialog changesCluster bind:open title="Listener limits" width={480}>
  <DialogForm
    columns={2}
    onsubmit={save}
    onclose={() => (open = false)}
    submit="Save"
    submitting="Saving…"
    disabled={listener.trim() === ''}
  >
    <Field label="Listener">
      {#snippet control(props)}
        {#if listeners.length > 0}
          <select {...props} bind:value={listener}>
            {#each listeners as each (each)}<option value={each}>{each}</option>{/each}
          </select>
        {:else}
          <input {...props} type="text" spellcheck="false" bind:value={listener} />
        {/if}
      {/snippet}
    </Field>
    <Field label="Scope">
      {#snippet control(props)}
        <select {...props} bind:value={forAll}>
          <option value={false}>Broker {brokerId}</option>
          <option value={true}>All brokers</option>
        </select>
      {/snippet}
    </Field>
    {#each limitKinds as limit (limit)}
      <NumberField
        label={listenerLimits[limit].label}
        hint="per broker"
        min={limit === 'connections' ? 0 : 1}
        placeholder={forAll ? 'no limit' : 'cluster default'}
        bind:value={values[limit]}
      />
    {/each}
    {#if removedOverrides.length > 0}
      <p class="note" role="status">
        Saving also removes broker {brokerId}’s own value for {removedOverrides.join(' and ')}, which would take
        precedence.
      </p>
    {/if}
  </DialogForm>
</Dialog>
