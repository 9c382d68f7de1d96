<!-- The picture of a replica's log. The selected segment shows either its three files or a table of its batches. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LogLookup } from '../../../../main/contract/log-picture.ts';
  import { parseRetentionConfigs } from '../../../../main/contract/retention-configs.ts';
  import type { PartitionView } from '../../../../main/contract/views.ts';
  import { getPage } from '../../../state/context.ts';
  import { replicaOnBroker } from '../../../state/replica-rows.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import BatchTable from './BatchTable.svelte';
  import { parseLookup } from './lookup-words.ts';
  import LookupField from './LookupField.svelte';
  import SegmentFiles from './SegmentFiles.svelte';
  import SegmentRow from './SegmentRow.svelte';

  const { view }: { view: PartitionView } = $props();
  const { cluster, router } = getPage();
  const { topic, partition } = $derived(view);
  const brokerId = $derived(
    Number(router.query('replica')) || (view.leader >= 0 ? view.leader : (view.replicas[0]?.brokerId ?? 0)),
  );
  const replicaKey = $derived(`${topic} ${partition} ${brokerId}`);
  const baseOffset = $derived(/^\d{1,15}$/.test(router.query('segment')) ? Number(router.query('segment')) : null);
  const lookupText = $derived(router.query('find') || router.query('lookup'));
  const lookup = $derived(parseLookup(lookupText, Date.now()));
  const showsTable = $derived(router.query('view') === 'batches' || router.query('batch') !== '');

  const topicConfigs = pollWhileVisible(() => cluster.bridge.request('topic.configs', { topic }), { intervalMs: 5000 });
  const configs = $derived(parseRetentionConfigs(topicConfigs.value?.configs ?? []));
  const withKeys = $derived(configs.compacts);
  const query = $derived({ topic, partition, brokerId, baseOffset, lookup, withKeys });
  const log = pollWhileVisible(async () => ({
    replicaKey,
    picture: await cluster.bridge.request('partition.picture', { ...query, logStartOffset: view.logStartOffset ?? 0 }),
  }));
  let requested = untrack(() => query);
  $effect(() => {
    if (query !== requested) void untrack(log.reload);
    requested = query;
  });
  const picture = $derived(log.value?.replicaKey === replicaKey ? log.value.picture : null);
  const shownOffset = $derived(picture?.detail?.baseOffset ?? 0);
  const closedBatch = { batch: null, record: null };

  function find(next: LogLookup | null): void {
    const text = next && ('offset' in next ? `${next.offset}` : new Date(next.timestamp).toISOString());
    router.setQuery({ ...closedBatch, view: null, find: null, lookup: text });
  }

  /** Puts the segment into the address, so that a roll does not replace the table. */
  function showTable(position: number | undefined): void {
    router.setQuery({ view: 'batches', segment: `${shownOffset}`, batch: position?.toString() ?? null, record: null });
  }

  // The Records screen links here with `find`, which also opens the batch that holds the offset.
  $effect(() => {
    const found = picture?.detail?.found;
    if (!found || router.query('find') === '' || JSON.stringify(picture?.lookup) !== JSON.stringify(lookup)) return;
    router.setQuery({ find: null, lookup: lookupText, segment: `${shownOffset}`, batch: `${found.position}` });
  });
</script>

<Toolbar label="Replica and offset">
  <Segmented
    label="Replica shown"
    value={`${brokerId}`}
    choices={view.replicas.map((replica) => ({
      value: `${replica.brokerId}`,
      label: `Broker ${replica.brokerId}${replica.brokerId === view.leader ? ' ◆' : ''}`,
      tip: replica.brokerId === view.leader ? 'Leader' : replica.state,
    }))}
    onchange={(replica) => router.setQuery({ ...closedBatch, replica, segment: null })}
  />
  <LookupField {lookup} onlookup={find} />
  <span class="caption mono truncate directory">{picture?.directory}</span>
  {#if picture}<CopyButton text={picture.directory} label="Copy the directory's path" />{/if}
  <Segmented
    label="View of the segment"
    value={showsTable ? 'batches' : 'files'}
    choices={[
      { value: 'files', label: 'Files' },
      { value: 'batches', label: 'Batches' },
    ]}
    onchange={(value) =>
      value === 'batches'
        ? showTable(picture?.detail?.found?.position)
        : router.setQuery({ ...closedBatch, view: null })
    }
  />
</Toolbar>
{#if log.refusal}
  <div class="refused"><RefusalBox refusal={log.refusal} /></div>
{/if}
{#if picture?.detail}
  <SegmentRow
    {picture}
    {configs}
    label="Segments of broker {brokerId}"
    logEndOffset={replicaOnBroker(view, brokerId)?.logEndOffset ?? null}
    nowMs={log.readWallMs ?? Date.now()}
    onselect={(segment) => router.setQuery({ ...closedBatch, segment: `${segment}`, find: null, lookup: null })}
  />
  {#if showsTable}
    {#key shownOffset}<BatchTable segment={{ topic, partition, brokerId, baseOffset: shownOffset }} />{/key}
  {:else}
    <SegmentFiles {picture} detail={picture.detail} onlookup={find} onbatch={showTable} />
  {/if}
{:else if picture}
  <EmptyState title="No segments yet">Broker {brokerId} has no files for this partition yet.</EmptyState>
{/if}

<style>
  .directory {
    flex: 1;
    text-align: right;
  }
  .refused {
    padding: 16px;
  }
</style>
