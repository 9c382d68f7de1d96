<!--
  A broker's configs and the source of each value. Dynamic configs can be edited, and the broker validates the change.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import { isPreviewOutdated } from '../../../state/previewed-topics.svelte.ts';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { ConfigSource, ConfigView } from '../../../../main/contract/endpoints/topics.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { promptForMinInSyncChange, promptForSettingChange } from '../../../state/data-loss-prompts.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { configSourceLabels, findInheritedConfig } from '../../../text/config-source.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Field from '../../../ui/Field.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import SettingInput from '../../../ui/SettingInput.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';

  import { planBrokerConfigChanges } from './config-changes.ts';
  import ListenerLimitsDialog from './ListenerLimitsDialog.svelte';

  const { brokerId }: { brokerId: number } = $props();
  const { cluster, router, notices, screen } = getPage();
  const configsRequest = pollWhileVisible(() => cluster.responses.request('broker.configs', { brokerId }), {
    known: untrack(() => cluster.responses.last('broker.configs', { brokerId })),
  });
  const { reload } = configsRequest;

  type Scope = 'all' | 'changed' | 'dynamic';
  const scopes: readonly Scope[] = ['all', 'changed', 'dynamic'];
  const sourceLabel = (source: ConfigSource): string =>
    source === 'broker' ? 'this broker' : configSourceLabels[source].word;

  const configs = $derived(configsRequest.value?.configs ?? []);
  const text = $derived(router.query('q').toLowerCase());
  const scope = $derived(scopes.find((each) => each === router.query('show')) ?? 'all');
  const isChanged = (config: ConfigView): boolean => config.source !== 'default';
  const inScope: Readonly<Record<Scope, (config: ConfigView) => boolean>> = {
    all: () => true,
    changed: isChanged,
    dynamic: (config) => !config.readOnly,
  };
  const rows = $derived(
    configs.filter(
      (config) => inScope[scope](config) && `${config.name} ${config.value ?? ''}`.toLowerCase().includes(text),
    ),
  );
  let sort = $state<TableSortOrder | null>(null);

  let edited = $state.raw<ConfigView | null>(null);
  let editOpen = $state(false);
  let limitsOpen = $state(false);
  let value = $state('');
  let forAll = $state(false);
  let refusal = $state.raw<ErrorResponse | null>(null);

  function edit(config: ConfigView): void {
    if (config.readOnly) return;
    edited = config;
    value = config.value ?? '';
    forAll = config.source === 'cluster';
    refusal = null;
    editOpen = true;
  }

  async function save(to: string | null): Promise<void> {
    if (edited === null) return;
    const { name } = edited;
    const scopeText = forAll ? 'all brokers that have no value of their own' : `broker ${brokerId}`;
    // If this broker has its own value, the value on the other brokers is unknown.
    const before =
      forAll && edited.source === 'broker' ? null : (edited.value ?? findInheritedConfig(edited)?.value ?? null);
    const edit = { name, before, after: to };
    const prompt =
      promptForSettingChange(edit, scopeText) ?? (await promptForMinInSyncChange(edit, null, cluster.bridge));
    if (!(await screen.confirmDataLoss(prompt))) return;
    const changes = planBrokerConfigChanges(edited, { brokerId, value: to, forAllBrokers: forAll });
    // A new default does not change the broker's own value, so these facts also hold for the second of two changes.
    const previewed = { brokerConfigs: [{ brokerId, name, value: edited.value }] };
    try {
      for (const change of changes) {
        await cluster.bridge.request('broker.alterConfig', { ...change, name, validateOnly: true });
        await cluster.bridge.request('broker.alterConfig', { ...change, name, validateOnly: false, previewed });
      }
    } catch (error) {
      if (isPreviewOutdated(error)) {
        await reload();
        if (edited.name === name) edited = configs.find((config) => config.name === name) ?? edited;
      }
      throw error;
    }
    notices.done(`${name} was ${to === null ? 'reset' : `set to ${to}`} for ${scopeText}.`);
    editOpen = false;
    await reload();
  }
</script>

{#snippet nameCell(config: ConfigView)}
  <span class="truncate mono" data-tip={config.documentation ?? ''}>{config.name}</span>
{/snippet}
{#snippet valueCell(config: ConfigView)}
  <span class={['truncate mono', { none: config.value === null }]} data-tip={config.value ?? ''}>
    {config.sensitive ? 'hidden' : (config.value ?? 'not set')}
  </span>
{/snippet}
{#snippet sourceCell(config: ConfigView)}
  {const { meaning } = $derived(configSourceLabels[config.source])}
  {#if config.source === 'default'}
    <span class="default" data-tip={meaning}>{sourceLabel(config.source)}</span>
  {:else}
    <Badge tone={config.source === 'static' ? 'plain' : 'accent'} tip={meaning}>
      {sourceLabel(config.source)}
    </Badge>
  {/if}
{/snippet}
{#snippet editCell(config: ConfigView)}
  {#if !config.readOnly}
    <Button size="small" look="quiet" aria-label="Change {config.name}" onclick={() => edit(config)}>Change</Button>
  {/if}
{/snippet}

<Toolbar label="Filter configs">
  <SearchBox value={router.query('q')} label="Filter configs" oninput={(q) => router.setQuery({ q })} />
  <Segmented
    label="Configs shown"
    value={scope}
    onchange={(show) => router.setQuery({ show: show === 'all' ? null : show })}
    choices={[
      { value: 'all', label: 'All', count: formatCount(configs.length) },
      { value: 'changed', label: 'Non-default', count: formatCount(configs.filter(isChanged).length) },
      {
        value: 'dynamic',
        label: 'Dynamic',
        count: formatCount(configs.filter((each) => !each.readOnly).length),
      },
    ]}
  />
  <Button size="small" onclick={() => (limitsOpen = true)}>Limit a listener…</Button>
</Toolbar>
<PollNotice polled={configsRequest} />
<DataTable
  label="Configs of broker {brokerId}"
  {rows}
  bind:sort
  keyOf={(config) => config.name}
  onopen={edit}
  columns={
    [
      {
        id: 'name',
        label: 'Name',
        width: 340,
        cell: nameCell,
        sortBy: (config) => config.name,
      },
      { id: 'value', label: 'Value', width: 240, grow: true, cell: valueCell },
      { id: 'source', label: 'Source', width: 110, cell: sourceCell, sortBy: (config) => config.source },
      { id: 'kind', label: 'Type', width: 80, quiet: true, text: (config) => config.kind },
      { id: 'edit', label: '', width: 84, align: 'end', cell: editCell },
    ] satisfies Column<ConfigView>[]
  }
>
  {#snippet empty()}
    {#if configsRequest.value}
      <EmptyState title="No config matches">
        {#snippet actions()}
          <Button onclick={() => router.setQuery({ q: null, show: null })}>Clear filters</Button>
        {/snippet}
      </EmptyState>
    {/if}
  {/snippet}
</DataTable>

<ListenerLimitsDialog bind:open={limitsOpen} {brokerId} {configs} onsaved={reload} />
<Dialog changesCluster bind:open={editOpen} title={edited?.name ?? ''}>
  {#if edited}
    <DialogForm
      onsubmit={() => save(value)}
      onclose={() => (editOpen = false)}
      submit="Set"
      disabled={value === (edited.value ?? '') && forAll === (edited.source === 'cluster')}
      bind:refusal
    >
      {#if edited.documentation}<p class="note words">{edited.documentation}</p>{/if}
      <Field label="Value" hint={edited.kind}>
        {#snippet control(props)}<SettingInput {...props} {value} onchange={(text) => (value = text)} />{/snippet}
      </Field>
      <Field label="Scope">
        {#snippet control(props)}
          <select {...props} bind:value={forAll}>
            <option value={false}>Broker {brokerId}</option>
            <option value={true}>All brokers</option>
          </select>
        {/snippet}
      </Field>
      {#if forAll && edited.source === 'broker'}
        <p class="note" role="status">
          Saving also removes broker {brokerId}’s own value, which would take precedence.
        </p>
      {/if}
      <section class="below">
        <h3>{plural(edited.synonyms.length, 'value')}, highest precedence first</h3>
        <ol>
          {#each edited.synonyms as synonym (`${synonym.name} ${synonym.source}`)}
            <li>
              <span class="mono truncate">{synonym.value ?? 'not set'}</span>
              <small>{sourceLabel(synonym.source)}{synonym.name === edited.name ? '' : `, as ${synonym.name}`}</small>
            </li>
          {/each}
        </ol>
      </section>
      {#snippet before()}
        {#if edited?.source === 'broker' || edited?.source === 'cluster'}
          <Button onclick={() => save(null).catch((error: unknown) => (refusal = toDisplayableError(error)))}>
            Remove the setting
          </Button>
        {/if}
      {/snippet}
    </DialogForm>
  {/if}
</Dialog>

<style>
  .none,
  .default {
    color: var(--text-3);
  }
  .below h3 {
    margin-bottom: 4px;
    font-size: var(--size-caption);
    font-weight: 600;
    color: var(--text-3);
  }
  li {
    display: flex;
    gap: 8px;
    align-items: baseline;
    font-size: var(--size-table);
  }
  small {
    color: var(--text-3);
    font-size: var(--size-caption);
    white-space: nowrap;
  }
  .words {
    max-height: 140px;
    overflow: auto;
  }
</style>
