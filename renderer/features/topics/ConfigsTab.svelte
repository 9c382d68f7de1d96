<!-- The table of a topic's configs, with each effective value, its source and the inherited value, and an editor. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ConfigView } from '../../../main/contract/endpoints/topics.ts';
  import { getPage } from '../../state/context.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import { type ConfigEdit, readableConfigValue, sortCommonConfigsFirst } from './topic-configs.ts';
  import Badge from '../../ui/Badge.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../ui/DataTable.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import PollNotice from '../../ui/PollNotice.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import SplitPane from '../../ui/SplitPane.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import ConfigEditor from './ConfigEditor.svelte';
  import { findInheritedConfig, configSourceLabels } from '../../text/config-source.ts';

  let { topic, edit = $bindable() }: { topic: string; edit: ConfigEdit | null } = $props();
  const { cluster, router } = getPage();
  const response = pollWhileVisible(() => cluster.responses.request('topic.configs', { topic }), {
    known: untrack(() => cluster.responses.last('topic.configs', { topic })),
  });
  const { reload } = response;

  let filter = $state('');
  let size = $state(380);
  let sort = $state<TableSortOrder | null>(null);
  const configFilter = $derived(router.query('configs') === 'overridden' ? 'overridden' : 'all');
  const allConfigs = $derived(sortCommonConfigsFirst(response.value?.configs ?? []));
  const overridden = $derived(allConfigs.filter((config) => config.source === 'topic'));
  const shown = $derived(
    (configFilter === 'overridden' ? overridden : allConfigs).filter((config) =>
      config.name.includes(filter.trim().toLowerCase()),
    ),
  );
  const selected = $derived(allConfigs.find((config) => config.name === router.query('config')) ?? null);

  const columns: readonly Column<ConfigView>[] = [
    {
      id: 'name',
      label: 'Config',
      width: 310,
      grow: true,
      mono: true,
      text: (row) => row.name,
      sortBy: (row) => row.name,
    },
    { id: 'value', label: 'Value', width: 250, grow: true, cell: valueCell, sortBy: (row) => row.value },
    {
      id: 'source',
      label: 'Source',
      width: 110,
      cell: sourceCell,
      sortBy: (row) => configSourceLabels[row.source].order,
    },
    {
      id: 'default',
      label: 'Without override',
      width: 190,
      grow: true,
      hideable: true,
      quiet: true,
      mono: true,
      text: (row) => findInheritedConfig(row)?.value ?? '—',
      tip: 'The value without the topic’s override',
    },
  ];
</script>

{#snippet valueCell(row: ConfigView)}
  {const readable = $derived(readableConfigValue(row.name, row.value))}
  <span class={['mono truncate', { own: row.source === 'topic' }]}>
    {row.sensitive ? '••••' : row.value === '' ? '(empty)' : (row.value ?? '—')}
  </span>
  {#if readable}<span class="readable">{readable}</span>{/if}
{/snippet}
{#snippet sourceCell(row: ConfigView)}
  {const source = $derived(configSourceLabels[row.source])}
  {#if row.source === 'default'}
    <span class="readable" data-tip={source.meaning}>{source.word}</span>
  {:else}
    <Badge tone={row.source === 'topic' ? 'accent' : 'plain'} tip={source.meaning}>{source.word}</Badge>
  {/if}
{/snippet}
{#snippet editor()}
  {#if selected}
    {#key selected.name}
      <ConfigEditor
        {topic}
        config={selected}
        bind:edit
        onsaved={reload}
        onclose={() => {
          edit = null;
          router.setQuery({ config: null });
        }}
      />
    {/key}
  {/if}
{/snippet}

<Toolbar label="Config filters">
  <SearchBox label="Filter configs" value={filter} oninput={(value) => (filter = value)} />
  <Segmented
    label="Configs shown"
    value={configFilter}
    choices={[
      { value: 'all', label: 'All', count: `${allConfigs.length}` },
      { value: 'overridden', label: 'Overridden here', count: `${overridden.length}` },
    ]}
    onchange={(value) => router.setQuery({ configs: value === 'all' ? null : value })}
  />
</Toolbar>
{#if response.refusal && !response.value}
  <div class="refused"><RefusalBox refusal={response.refusal} /></div>
{:else}
  <PollNotice polled={response} />
  <SplitPane
    label="Config panel size"
    bind:size
    least={300}
    leastFirst={420}
    second={selected === null ? undefined : editor}
  >
    {#snippet first()}
      <DataTable
        rows={shown}
        {columns}
        bind:sort
        keyOf={(row) => row.name}
        label="Configs of {topic}"
        selectedKey={selected?.name ?? null}
        onselect={(row) => router.setQuery({ config: row.name })}
      >
        {#snippet empty()}
          {#if response.value}
            <EmptyState title={filter ? `No config matches “${filter}”` : 'No overrides'}>
              {filter ? 'Only names are searched.' : 'Every value comes from the brokers or is Kafka’s default.'}
            </EmptyState>
          {/if}
        {/snippet}
      </DataTable>
    {/snippet}
  </SplitPane>
{/if}

<style>
  .own {
    font-weight: 600;
    color: var(--accent-text);
  }
  .readable {
    color: var(--text-3);
  }
  .refused {
    padding: 16px;
  }
</style>
