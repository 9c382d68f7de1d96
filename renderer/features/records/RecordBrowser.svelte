<!-- Browses the messages of one topic, with a start position, filters, the message list and a details panel. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import type { RecordView, PartitionOffset } from '../../../main/contract/endpoints/records.ts';
  import { toRawRecord } from '../../../main/records/common/decoded-parts.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import type { RecordFeedStartPosition, RecordFeedQuery } from './feed-query.ts';
  import { RecordFeed, retainedRecordsMax } from './record-feed.svelte.ts';
  import { plural } from '../../text/format.ts';
  import { selectedTimeZoneName } from '../../text/time-zone.ts';
  import Button from '../../ui/Button.svelte';
  import type { TableSortOrder } from '../../ui/DataTable.svelte';
  import SplitPane from '../../ui/SplitPane.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import type { TableScrollAnchor } from '../../ui/window-of-rows.ts';
  import CompareDialog from './CompareDialog.svelte';
  import DecoderChoice from './DecoderChoice.svelte';
  import ExportDialog from './ExportDialog.svelte';
  import ImportDialog from './ImportDialog.svelte';
  import RecordDetails from './RecordDetails.svelte';
  import RecordFoot from './RecordFoot.svelte';
  import type { KeyOrValue } from './record-parts.ts';
  import RecordTable, { keyOf } from './RecordTable.svelte';
  import NoRecords from './NoRecords.svelte';
  import ProduceDialog from './ProduceDialog.svelte';
  import QueryBar, { type StartPositionKind } from './QueryBar.svelte';
  import { draftFromRecord, emptyDraft, type RecordDraft } from './record-draft.ts';
  import { decodeRecordToDraft } from './produce/read-by-schemas.ts';
  import { allDecoders, toDecoderChoice, findDecoder } from '../../../main/serde/decoders/schema-decoders.ts';
  import SchemasDialog from './SchemasDialog.svelte';
  import SendToDialog from './SendToDialog.svelte';
  import { BrowsingPreferences } from './browsing/browser-memory.ts';
  import ColumnsDialog from './browsing/ColumnsDialog.svelte';
  import { chooseDefaultFields } from './browsing/default-columns.ts';
  import LatestNotice from './browsing/LatestNotice.svelte';
  import { readOrigin } from '../../../main/records/common/dead-letter-origin.ts';
  import SendBackDialog from './dead-letters/SendBackDialog.svelte';
  import ReadNotices from './ReadNotices.svelte';
  import { getTopicUiState } from './unfinished-work.ts';
  import { loadFullRecord } from './full-records.ts';
  import { identityOf, type ListedRecord } from './lost-records.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';

  /** `isNewTopic` is true if the topic was created while its page was open. */
  const { topic, isNewTopic }: { topic: string; isNewTopic: boolean } = $props();
  const { cluster, router, schemas, notices, screen, clusterPreferences, jobs } = getPage();
  const model = getModel();
  const lastCount = 200;
  /**
   * The initial limit on the number of offsets that a search in the "Newest" view scans. "Search further back"
   * multiplies the limit by ten.
   */
  const initialSearchOffsets = 100_000;
  const queryDebounceMs = 250;
  const generationReloadMs = 1000;
  const openedMs = Date.now();

  const feed = new RecordFeed(cluster.bridge, cluster.responses);
  const partitions = $derived(model.current.partitions.get(topic) ?? []);
  pollWhileVisible(() => feed.followPartitions(partitions), { intervalMs: 500 });

  const startKind = $derived<StartPositionKind>(
    (['oldest', 'offset', 'time', 'live', 'latest'] as const).find((known) => known === router.query('from')) ?? 'last',
  );
  /** A tail that was open before its topic existed shows all records, because they all arrived while it was open. */
  let tailsFromOldest = $state(untrack(() => isNewTopic));
  $effect(() => {
    if (startKind !== 'live') tailsFromOldest = false;
  });
  const offset = $derived(Number(router.query('offset')) || 0);
  /** The start time. The URL stores it in UTC, so that links work across time zones. It defaults to one hour ago. */
  const timeMs = $derived(new Date(router.query('time')).getTime() || openedMs - 3_600_000);
  const searchDepth = $derived(Number(router.query('back')) || initialSearchOffsets);
  const count = $derived(Math.min(retainedRecordsMax, Number(router.query('count')) || lastCount));
  const partition = $derived(router.query('partition') === '' ? null : Number(router.query('partition')));
  const text = $derived(router.query('text'));
  /** A filter expression that came from a link is not applied until the user confirms it. */
  const expression = $derived(router.isChosen('where') ? router.query('where') : '');
  const isReadCommitted = $derived(startKind === 'latest' || router.query('isolation') === 'committed');
  const showsControlRecords = $derived(startKind !== 'latest' && router.query('control') === 'shown');
  const choices = $derived(allDecoders(schemas.list));
  const keyDecoder = $derived(findDecoder(router.query('key'), schemas.list));
  const valueDecoder = $derived(findDecoder(router.query('value'), schemas.list));
  const decoders = $derived({
    key: toDecoderChoice(keyDecoder, schemas.list),
    value: toDecoderChoice(valueDecoder, schemas.list),
  });
  let schemaDialogPart = $state<'key' | 'value'>('value');
  let schemasOpen = $state(false);
  function chooseDecoder(part: KeyOrValue, id: string): void {
    router.setQuery({ [part]: id === 'auto' ? null : id });
  }
  function chooseSchema(part: KeyOrValue): void {
    schemaDialogPart = part;
    schemasOpen = true;
  }

  let queryBar = $state<{ clear(): void }>();
  let reloadCount = $state(0);
  const searching = $derived(text !== '' || expression !== '');
  const feedQuery = $derived.by((): RecordFeedQuery => {
    const from: RecordFeedStartPosition =
      startKind === 'oldest' || startKind === 'latest'
        ? { kind: startKind }
        : startKind === 'offset'
          ? { kind: 'offset', offset }
          : startKind === 'time'
            ? { kind: 'time', wallMs: timeMs }
            : startKind === 'live'
              ? { kind: tailsFromOldest ? 'oldest' : 'newest' }
              : { kind: 'last', count, ...(searching ? { back: searchDepth } : {}) };
    return {
      topic,
      partitions: partition === null ? null : [partition],
      from,
      live: startKind === 'live',
      isolation: isReadCommitted ? 'read_committed' : 'read_uncommitted',
      text,
      expression,
      control: showsControlRecords,
      timeZone: expression === '' ? undefined : selectedTimeZoneName(),
      decoders,
    };
  });
  untrack(() => feed.restoreFromCache(feedQuery));
  /**
   * The query as JSON, so that it is compared by value. Otherwise an equal query would restart the read and discard the
   * messages already loaded.
   */
  const serializedQuery = $derived(JSON.stringify(feedQuery));

  // Reading `topic` once is enough, because the component is recreated for each topic.
  const topicUiState = untrack(() => getTopicUiState(screen, topic));
  /**
   * The scroll position saved when the user last left this list. A live view ignores it and shows the newest messages.
   */
  const savedScroll = untrack(() =>
    startKind !== 'live' && !isNewTopic && topicUiState.scrolled?.query === serializedQuery
      ? topicUiState.scrolled
      : null,
  );
  let lastSeen: RecordView | undefined;
  let scrollAnchor: TableScrollAnchor | null = null;
  onDestroy(() => {
    const lastShown = lastSeen === undefined ? null : { partition: lastSeen.partition, offset: lastSeen.offset };
    // Save the scroll position, along with the query that it belongs to. Take the query from `feed`, because the URL
    // has already changed to the next screen.
    topicUiState.scrolled = scrollAnchor && { query: JSON.stringify(feed.query), anchor: scrollAnchor, lastShown };
  });
  $effect(() => {
    void [serializedQuery, reloadCount, cleanedWallMs];
    const requested = untrack(() => feedQuery);
    // Debounce changes to the search text, but apply other changes immediately.
    const typing = untrack(() => feed.query !== null && feed.query.text !== requested.text);
    const timer = setTimeout(
      () =>
        void feed.runQuery(
          requested,
          ...(feed.query === null ? [selectedPosition(), savedScroll?.lastShown ?? null] : []),
        ),
      typing ? queryDebounceMs : 0,
    );
    return () => clearTimeout(timer);
  });
  $effect(() => () => feed.stop());
  function selectedPosition(): PartitionOffset | null {
    const parts = /^(\d+)-(\d+)$/.exec(router.query('message'));
    return parts && { partition: Number(parts[1]), offset: Number(parts[2]) };
  }

  const newestFirst = $derived(startKind === 'live' || startKind === 'last');
  const rows = $derived(newestFirst ? feed.messages.toReversed() : feed.messages);
  const selectedKey = $derived(router.query('message'));
  const selected = $derived(feed.messages.find((message) => keyOf(message) === selectedKey) ?? null);
  let size = $state(Math.max(440, Math.round(innerWidth * 0.32)));

  /** The number of listed records that were removed from the start of the log after they were read. */
  const deletedCount = $derived.by(() => {
    const starts = new Map(partitions.map(({ partition, logStartOffset }) => [partition, logStartOffset]));
    return feed.messages.filter(({ partition, offset }) => offset < (starts.get(partition) ?? 0)).length;
  });
  // The estimated number of newer messages that are not loaded yet. It is 0 until the list is paused or reaches its
  // end. With read_committed, it is computed only while paused, because offsets past the end of the list may belong to
  // open transactions.
  const unloadedCount = $derived(feed.paused || (feed.atEnd && !isReadCommitted) ? feed.behind(partitions) : 0);
  /** Reloads after a produce or import. A live view picks up new records by itself. */
  function reloadUnlessLive(): void {
    if (startKind !== 'live') reloadCount += 1;
  }
  const isGenerating = $derived(jobs.running.some((job) => job.kind === 'generation' && job.options.topic === topic));
  $effect(() => {
    if (!isGenerating) return;
    // A reload would move the rows under a user who is reading them.
    const isReading = () => selected !== null || scrollAnchor !== null || marked.size > 0;
    const reload = () => (startKind !== 'last' || searching || isReading() ? undefined : reloadUnlessLive());
    const timer = setInterval(() => feed.loading || reload(), generationReloadMs);
    return () => {
      clearInterval(timer);
      reload();
    };
  });
  const cleanedWallMs = $derived(
    model.current.events.findLast(({ entry }) => entry.kind === 'cluster.cleaned')?.wallMs,
  );
  let knownCleanedWallMs = untrack(() => cleanedWallMs);
  // Start clean has written its seeds by the time that it is reported, so a tail from the end would miss them.
  $effect.pre(() => {
    if (cleanedWallMs === undefined || cleanedWallMs === knownCleanedWallMs) return;
    knownCleanedWallMs = cleanedWallMs;
    tailsFromOldest = untrack(() => startKind === 'live');
  });
  /** The number of older offsets that the "Newest" view did not read. It is 0 for other start positions. */
  const olderOffsetCount = $derived.by(() => {
    if (startKind !== 'last') return 0;
    const starts = new Map(feed.bounds.map((one) => [one.partition, one.logStartOffset]));
    return feed.started.reduce((sum, one) => sum + one.offset - (starts.get(one.partition) ?? one.offset), 0);
  });
  const searchFurtherBack = (): void => router.setQuery({ back: `${searchDepth * 10}` });
  const showOlder = (): void => router.setQuery({ count: `${count + lastCount}` });
  let table = $state<{ follow(): void }>();
  let sort = $state.raw<TableSortOrder | null>(null);
  let firstSeen = $state.raw<RecordView | undefined>();
  function follow(): void {
    router.setQuery({ message: null });
    table?.follow();
  }
  const total = $derived(feed.bounds.reduce((sum, one) => sum + Math.max(0, one.endOffset - one.logStartOffset), 0));

  let marked = $state.raw<ReadonlyMap<string, RecordView>>(new Map());
  const markedRecords = $derived([...marked.values()]);
  $effect(() => {
    // Clear the selection when the topic or a decoder changes, because the selected messages would be outdated.
    void [topic, keyDecoder, valueDecoder];
    marked = new Map();
  });
  // Actions address the selected records by offset, so a lost record must leave the selection.
  const storedRows = $derived(rows.filter(({ isLost }) => !isLost));
  $effect(() => {
    const lost = new Set(rows.filter(({ isLost }) => isLost).map(identityOf));
    if (lost.size === 0) return;
    const kept = [...marked].filter(([, message]) => !lost.has(identityOf(message)));
    if (kept.length < marked.size) marked = new Map(kept);
  });
  function toggleMark(message: ListedRecord): void {
    if (message.isLost) return;
    const next = new Map(marked);
    if (!next.delete(keyOf(message))) next.set(keyOf(message), message);
    marked = next;
  }
  let sendOpen = $state(false);
  let sendBackOpen = $state(false);
  let compareOpen = $state(false);
  let pair = $state.raw<readonly [RecordView, RecordView] | null>(null);
  let exportOpen = $state(false);
  let importOpen = $state(false);
  let columnsDialog = $state<{ show(current: readonly string[]): void }>();
  let defaultFields: readonly string[] = [];
  const chosenFields = $derived(new BrowsingPreferences(clusterPreferences).columns(topic));
  const fields = $derived.by(() => chosenFields ?? (defaultFields = chooseDefaultFields(rows, defaultFields)));
  export const menuActions = [
    { label: 'Columns…', run: () => columnsDialog?.show(fields) },
    { label: 'Export records…', run: () => (exportOpen = true) },
    { label: 'Import records…', run: () => (importOpen = true) },
  ];

  // Remember the topic and query for the next visit, unless the `where` filter came from a link and the user has not
  // confirmed it. Otherwise the next visit would run the untrusted filter without asking.
  $effect(() => {
    const { screen: shown, path, query } = router.route;
    if (shown === 'messages' && path[0] === topic && clusterPreferences.isLoaded && router.isChosen('where'))
      untrack(() => new BrowsingPreferences(clusterPreferences).recordVisit(topic, query));
  });

  let produceOpen = $state(false);
  let draft = $state.raw<RecordDraft>(emptyDraft(null));
  export function produceNew(): void {
    draft = topicUiState.draft ?? emptyDraft(partition);
    produceOpen = true;
  }
  /**
   * Loads messages in full, because the list truncates large ones. On failure, shows a notice and returns an empty
   * list.
   */
  async function loadInFull(messages: readonly RecordView[]): Promise<readonly RecordView[]> {
    try {
      return await Promise.all(messages.map((message) => loadFullRecord(cluster.bridge, { topic, decoders }, message)));
    } catch (error) {
      notices.refused('The record can’t be read', toDisplayableError(error));
      return [];
    }
  }
  async function produceAgain(message: RecordView): Promise<void> {
    const [read] = await loadInFull([message]);
    if (read === undefined) return;
    // Resolves a schema. Returns null if the request fails, in which case the produce form shows and sends the original
    // bytes.
    const find = (part: KeyOrValue, reference: number | string) =>
      cluster.bridge.request('schemas.resolve', { subject: `${topic}-${part}`, reference }).catch(() => null);
    draft = await decodeRecordToDraft(draftFromRecord(toRawRecord(read)), find, {
      key: decoders.key.schema,
      value: decoders.value.schema,
    });
    produceOpen = true;
  }
  async function compare(): Promise<void> {
    const [one, other] = await loadInFull(markedRecords);
    if (one === undefined || other === undefined) return;
    pair = [one, other];
    compareOpen = true;
  }
</script>

{#snippet details()}
  {#if selected}
    {#key `${identityOf(selected)} ${keyDecoder.id} ${valueDecoder.id}`}
      <RecordDetails
        {topic}
        message={selected}
        {decoders}
        onclose={() => router.setQuery({ message: null })}
        onagain={(message) => void produceAgain(message)}
      />
    {/key}
  {/if}
{/snippet}

{#if markedRecords.length > 0}
  <Toolbar label="Selected records">
    <span class="selected" role="status">{plural(markedRecords.length, 'record')} selected</span>
    <Button size="small" onclick={() => (sendOpen = true)}>Send to…</Button>
    {#if markedRecords.some((message) => (readOrigin(message)?.topic ?? topic) !== topic)}
      <Button size="small" tip="Returns dead letters to their original topics" onclick={() => (sendBackOpen = true)}>
        Send back…
      </Button>
    {/if}
    <Button
      size="small"
      disabled={markedRecords.length !== 2}
      tip={markedRecords.length === 2 ? undefined : 'Select exactly two records'}
      onclick={() => void compare()}
    >
      Compare
    </Button>
    <Button size="small" onclick={() => (exportOpen = true)}>Export…</Button>
    <Button size="small" onclick={() => (marked = new Map(storedRows.map((row) => [keyOf(row), row])))}>
      Select all shown
    </Button>
    <Button size="small" look="quiet" onclick={() => (marked = new Map())}>Select none</Button>
  </Toolbar>
{/if}
<QueryBar
  bind:this={queryBar}
  {feed}
  {topic}
  {partitions}
  begin={startKind}
  {offset}
  {timeMs}
  committed={isReadCommitted}
  control={showsControlRecords}
>
  {#each
    [
      { part: 'key', decoder: keyDecoder },
      { part: 'value', decoder: valueDecoder },
    ] as const as { part, decoder } (part)
  }
    <DecoderChoice
      {part}
      {decoder}
      {choices}
      onchoose={(id) => chooseDecoder(part, id)}
      onschemas={() => chooseSchema(part)}
    />
  {/each}
</QueryBar>
{#if startKind === 'latest'}<LatestNotice {feed} newer={feed.behind(partitions)} />{/if}
<ReadNotices {feed} {searching} onagain={() => (reloadCount += 1)} />
<SplitPane
  label="Record panel size"
  bind:size
  least={340}
  leastFirst={420}
  second={selected === null ? undefined : details}
>
  {#snippet first()}
    <RecordTable
      bind:this={table}
      {topic}
      {rows}
      {fields}
      areFieldsChosen={chosenFields !== null}
      {expression}
      {marked}
      {newestFirst}
      bind:sort
      isPending={feed.query?.text !== text || (feed.loading && rows.length === 0)}
      onmark={toggleMark}
      onview={(shown) => ([firstSeen, lastSeen] = [shown[0], shown.at(-1)])}
      returnTo={savedScroll?.query === serializedQuery ? savedScroll.anchor : null}
      onplace={(scrolledTo) => (scrollAnchor = scrolledTo)}
    >
      {#snippet empty()}
        <NoRecords
          {feed}
          {topic}
          begin={startKind}
          {searching}
          {total}
          leftOut={searching ? olderOffsetCount : 0}
          onfurther={searchFurtherBack}
          onclear={() => queryBar?.clear()}
          onproduce={produceNew}
          onoldest={() => router.setQuery({ from: 'oldest' })}
        />
      {/snippet}
    </RecordTable>
    <RecordFoot
      {feed}
      live={startKind === 'live'}
      waiting={unloadedCount}
      {deletedCount}
      onagain={() => (reloadCount += 1)}
      older={startKind === 'last' ? olderOffsetCount + feed.older : null}
      onolder={
        rows.length < retainedRecordsMax && (feed.older > 0 || (olderOffsetCount > 0 && !searching))
          ? showOlder
          : undefined
      }
      onfurther={searching && olderOffsetCount > 0 && (rows.length > 0 || feed.stopped) ? searchFurtherBack : undefined}
      onunsort={sort === null ? undefined : () => (sort = null)}
      onnewest={
        startKind === 'live' && sort === null && firstSeen !== undefined && firstSeen !== rows[0] ? follow : undefined
      }
    />
  {/snippet}
</SplitPane>
<ProduceDialog
  bind:open={produceOpen}
  {topic}
  partitionCount={partitions.length}
  {draft}
  onproduced={reloadUnlessLive}
/>
<ColumnsDialog bind:this={columnsDialog} {topic} messages={rows} />
<ImportDialog bind:open={importOpen} {topic} {partitions} onimported={reloadUnlessLive} />
<ExportDialog bind:open={exportOpen} {feed} shown={storedRows} chosen={markedRecords} />
<SendToDialog bind:open={sendOpen} {topic} messages={markedRecords} />
{#if sendBackOpen}<SendBackDialog {topic} messages={markedRecords} onclose={() => (sendBackOpen = false)} />{/if}
{#if pair}<CompareDialog bind:open={compareOpen} messages={pair} />{/if}
<SchemasDialog bind:open={schemasOpen} onsaved={(name) => router.setQuery({ [schemaDialogPart]: `schema:${name}` })} />

<style>
  .selected {
    padding: 0 8px;
    font-size: var(--size-table);
    font-weight: 550;
  }
</style>
