<!-- Searches all or chosen topics. The query is stored in the URL, and the search restarts when it changes. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { type SearchHit, summarizeSearch } from '../../../../main/records/common/search/cross-topic-search.ts';
  import { describeUnknownReaders } from '../../../../main/records/common/record-readers.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatDateTime } from '../../../text/date-time.ts';
  import { formatDuration, plural } from '../../../text/format.ts';
  import { selectedTimeZoneName } from '../../../text/time-zone.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import ProgressBar from '../../../ui/ProgressBar.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';
  import FilterBar from '../FilterBar.svelte';
  import RecordDetails from '../RecordDetails.svelte';
  import HitTable, { keyOfHit } from './HitTable.svelte';
  import { allTopics, parseSinceParameter, parseTopicsParameter, searchPeriods } from './search-route.ts';
  import { followMs, SearchRun } from './search-run.svelte.ts';
  import TopicsChoice from './TopicsChoice.svelte';

  const { cluster, router } = getPage();
  const model = getModel();
  const previewBytes = 4_096;
  const typingDebounceMs = 400;
  const automatic = { id: 'auto', schema: null };

  const topicsParameter = $derived(router.query('topics'));
  const topics = $derived(parseTopicsParameter(topicsParameter));
  const text = $derived(router.query('text'));
  const expression = $derived(router.isChosen('where') ? router.query('where') : '');
  const since = $derived(router.query('since'));
  const follows = $derived(router.query('follow') === 'on');
  const exactSinceMs = $derived(
    searchPeriods.some(({ value }) => value === since) ? null : parseSinceParameter(since, 0),
  );

  let run = $state.raw<SearchRun | null>(null);
  let restartCount = $state(0);
  let searchedText = untrack(() => text);
  $effect(() => {
    void restartCount;
    if (text === '' && expression === '') {
      run = null;
      return;
    }
    const sinceMs = parseSinceParameter(since, Date.now());
    const query = { topics, text, expression, timeZone: selectedTimeZoneName(), sinceMs, previewBytes };
    const isFollowing = follows;
    const next = untrack(
      () => new SearchRun(query, isFollowing, cluster.bridge.request, () => cluster.model?.topics ?? []),
    );
    run = next;
    const timer = setTimeout(() => void next.start(), text === searchedText ? 0 : typingDebounceMs);
    searchedText = text;
    return () => {
      clearTimeout(timer);
      next.stop();
    };
  });

  const hits = $derived(run?.report.hits ?? []);
  const external = $derived(model.current.facts.external);
  const unknownReaders = $derived(describeUnknownReaders(external));
  const warnings = $derived([
    ...(run?.report.omissions ?? []),
    ...(unknownReaders === null || hits.length === 0 ? [] : [unknownReaders]),
  ]);
  const notes = $derived([
    ...(run?.report.notes ?? []),
    ...(external === null ? [] : ['Topics and groups that this user may not describe are not included.']),
  ]);
  let selectedKey = $state<string | null>(null);
  const selected = $derived(hits.find((hit) => keyOfHit(hit) === selectedKey));
  let size = $state(Math.max(420, Math.round(innerWidth * 0.3)));

  function openInTopic({ topic, message: { partition, offset } }: SearchHit): void {
    const position = { partition: `${partition}`, offset: `${offset}`, message: `${partition}-${offset}` };
    router.go('messages', [topic], { from: 'offset', ...position });
  }
</script>

{#snippet details()}
  {#if selected}
    {const hit = $derived(selected)}
    {#key selectedKey}
      <RecordDetails
        topic={hit.topic}
        message={hit.message}
        decoders={{ key: automatic, value: automatic }}
        onclose={() => (selectedKey = null)}
        onopen={() => openInTopic(hit)}
      />
    {/key}
  {/if}
{/snippet}

<PageHead title="Search across topics" crumbs={[{ label: 'Records', href: router.href('messages') }]}>
  {#snippet facts()}
    <TopicsChoice chosen={topics} onchange={(names) => router.setQuery({ topics: names.join(',') || allTopics })} />
    <select
      aria-label="Period to search"
      value={since}
      onchange={({ currentTarget }) => router.setQuery({ since: currentTarget.value, follow: null })}
    >
      <option value="">Any time</option>
      {#each searchPeriods as { value, label } (value)}<option {value}>{label}</option>{/each}
      {#if exactSinceMs !== null}<option value={since}>Since {formatDateTime(exactSinceMs)}</option>{/if}
    </select>
  {/snippet}
</PageHead>
<PageBody>
  <FilterBar label="Search" focusesText={text === '' && router.query('where') === ''} />
  {#if warnings.length > 0}
    <!-- A region that scrolls must be reachable by keyboard. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="warnings" role="status" aria-label="Not searched" tabindex="0">
      {#each warnings as warning (warning)}<p>{warning}</p>{/each}
    </div>
  {/if}
  <SplitPane label="Record panel size" bind:size least={340} leastFirst={420} second={selected && details}>
    {#snippet first()}
      <HitTable
        {hits}
        {selectedKey}
        areGroupsIncomplete={unknownReaders !== null}
        onselect={(hit) => (selectedKey = keyOfHit(hit))}
        onopen={openInTopic}
      >
        {#snippet empty()}
          {#if run === null}
            <EmptyState title="Find a record in any topic">
              Type an id or other text, or a filter expression. Matches are listed in time order.
            </EmptyState>
          {:else if run.phase === 'searching'}
            <EmptyState title="Searching…" />
          {:else}
            <EmptyState title={warnings.length > 0 ? 'No match in the part that was searched' : 'No match'} />
          {/if}
        {/snippet}
      </HitTable>
      {#if run !== null}
        {const current = $derived(run)}
        {const { report, phase } = $derived(current)}
        {#if notes.length > 0}<p class="notes caption">{notes.join(' ')}</p>{/if}
        <div class="foot">
          {#if phase === 'searching'}
            <ProgressBar
              label="Offsets searched"
              done={report.fraction}
              of={1}
              text="{plural(hits.length, 'match', 'matches')} in {plural(report.scanned, 'record')} so far"
              oncancel={() => current.stop()}
            />
          {:else}
            <span class="summary truncate" role="status">{summarizeSearch(report)}</span>
            {#if phase === 'following'}
              <span class="following" data-tip="The search repeats for {formatDuration(followMs)}">
                Waiting for new records
              </span>
              <Button size="small" onclick={() => current.stop()}>Stop</Button>
            {:else}
              {#if current.canContinue && (follows || report.omissions.length > 0)}
                <Button size="small" onclick={() => void current.start()}>Continue search</Button>
              {/if}
              <Button size="small" look="quiet" onclick={() => (restartCount += 1)}>Search again</Button>
            {/if}
          {/if}
        </div>
      {/if}
    {/snippet}
  </SplitPane>
</PageBody>

<style>
  .warnings {
    flex: none;
    max-height: 104px;
    padding: 4px 16px;
    overflow-y: auto;
    background: var(--degraded-soft);
    color: var(--degraded-text);
    font-size: var(--size-table);
  }
  .notes {
    flex: none;
    padding: 4px 16px;
  }
  .foot {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    height: 34px;
    padding: 0 8px 0 16px;
    border-top: 1px solid var(--line);
    background: var(--surface-1);
    color: var(--text-2);
    font-size: var(--size-table);
    white-space: nowrap;
  }
  .summary {
    flex: 1;
  }
  .following {
    color: var(--ok-text);
    font-weight: 600;
  }
</style>
