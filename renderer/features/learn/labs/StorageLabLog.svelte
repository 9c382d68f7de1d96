<!-- The buttons and the picture of one visit to the storage lab. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LabEndpointOutputs } from '../../../../main/contract/endpoints/labs.ts';
  import type { LogFocus, LogLookup } from '../../../../main/contract/log-picture.ts';
  import { parseRetentionConfigs } from '../../../../main/contract/retention-configs.ts';
  import {
    storageLab,
    type StorageAction,
    type StorageFact,
    type StorageScenario,
  } from '../../../../main/contract/storage-lab.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import BatchInspector from '../../topics/partition/BatchInspector.svelte';
  import LookupField from '../../topics/partition/LookupField.svelte';
  import SegmentFiles from '../../topics/partition/SegmentFiles.svelte';
  import SegmentRow from '../../topics/partition/SegmentRow.svelte';
  import KeyHistory from './KeyHistory.svelte';
  import { describeStorage } from './storage-words.ts';

  type Props = {
    scenario: StorageScenario;
    replica: LabEndpointOutputs['labs.openStorage'];
    onfact: ((fact: StorageFact) => void) | undefined;
    onrestart: () => void;
  };
  const { scenario, replica, onfact, onrestart }: Props = $props();
  const { cluster, router } = getPage();
  const uid = $props.id();
  const { topic } = untrack(() => replica);
  let focus = $state.raw<LogFocus>({ baseOffset: null, lookup: null });
  let openBatch = $state.raw<{ baseOffset: number; position: number } | null>(null);
  const change = new RequestState<null>();
  const lab = pollWhileVisible(() => cluster.bridge.request('labs.storage', { topic, ...focus }), { intervalMs: 500 });
  const view = $derived(lab.value);
  const refusal = $derived(change.refusal ?? lab.refusal);
  const retentionMs = $derived(view?.retentionMs ?? storageLab.retentionMs);
  const configs = $derived({ ...parseRetentionConfigs([]), deletes: scenario === 'retention', retentionMs });

  let reportedCount = 0;
  $effect(() => {
    const facts = view?.facts.slice(reportedCount) ?? [];
    reportedCount += facts.length;
    untrack(() => facts.forEach((fact) => onfact?.(fact)));
  });

  async function act(action: StorageAction): Promise<void> {
    await change.load(cluster.bridge.request('labs.changeStorage', { topic, action }));
    show({ baseOffset: null, lookup: null });
  }

  function show(next: LogFocus): void {
    [focus, openBatch] = [next, null];
    lab.refresh();
  }
  const find = (lookup: LogLookup | null): void => show({ ...focus, lookup });

  /** Picks a time in the middle of an old segment, where both indexes have an earlier entry. */
  function findSomeTime(): void {
    const { firstTimestamp, largestTimestamp } = view?.picture.segments[1] ?? {};
    const firstMs = firstTimestamp ?? 0;
    const wallMs = firstMs + ((largestTimestamp ?? firstMs) - firstMs) * (0.3 + 0.5 * Math.random());
    find({ timestamp: Math.floor(wallMs / 1000) * 1000 });
  }

  function showBatch(baseOffset: number, position: number): void {
    router.setQuery({ record: null });
    openBatch = { baseOffset, position };
    onfact?.({ kind: 'opened-batch' });
  }
</script>

<header>
  <Button look="primary" onclick={() => void act({ kind: 'write' })}>
    Write
    {scenario === 'compaction' ? `${storageLab.updatesPerWrite} updates` : `${storageLab.recordsPerWrite} records`}
  </Button>
  {#if scenario === 'compaction'}
    <Button
      disabled={change.loading || view?.facts.some(({ kind }) => kind === 'deleted-key')}
      onclick={() => void act({ kind: 'delete-key' })}
    >
      Delete key {storageLab.deletedKey}
    </Button>
  {:else if scenario === 'retention'}
    <label for={uid}>Retention</label>
    <select
      id={uid}
      value={retentionMs}
      onchange={({ currentTarget }) => void act({ kind: 'set-retention', retentionMs: Number(currentTarget.value) })}
    >
      <option value={storageLab.retentionMs}>7 days</option>
      <option value={120_000}>2 min</option>
      <option value={30_000}>30 s</option>
    </select>
  {/if}
  <span class="space"></span>
  {#if scenario === 'segments'}<Button disabled={!view} onclick={findSomeTime}>Find a time</Button>{/if}
  <LookupField lookup={focus.lookup} onlookup={find} />
</header>
{#if refusal}
  <div class="note"><RefusalBox {refusal} /></div>
{/if}
{#if view?.picture.detail}
  {const detail = $derived(view.picture.detail)}
  <p class="note" aria-live="polite">{describeStorage(scenario, view)}</p>
  <SegmentRow
    picture={view.picture}
    label="Segments"
    logEndOffset={view.logEndOffset}
    {configs}
    nowMs={lab.readWallMs ?? Date.now()}
    onselect={(baseOffset) => show({ baseOffset, lookup: null })}
  />
  {#if openBatch}
    <div class="batch">
      <BatchInspector place={{ ...replica, ...openBatch }} isInLab onclose={() => (openBatch = null)} />
    </div>
  {:else if view.picture.keys && focus.baseOffset === null && focus.lookup === null}
    <KeyHistory cells={view.picture.keys} />
  {:else}
    <SegmentFiles
      picture={view.picture}
      {detail}
      onlookup={find}
      onbatch={(position) => showBatch(detail.baseOffset, position)}
    />
  {/if}
{/if}
<footer>
  <Chip
    tip="These are a real broker’s files. Its segments are tiny, and it cleans up every few seconds. By default, Kafka’s segments hold 1 GiB, retention is checked every five minutes, and a tombstone stays for a day."
  >
    Temporary cluster
  </Chip>
  <Button look="quiet" size="small" onclick={onrestart}>Start again</Button>
</footer>

<style>
  header,
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
  }
  header,
  .note {
    padding: 12px 16px 0;
  }
  footer {
    justify-content: space-between;
    margin-top: auto;
    padding: 0 16px 8px;
  }
  .space {
    flex: 1;
  }
  .batch {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 340px;
    margin-bottom: 8px;
    border-block: 1px solid var(--line);
  }
</style>
