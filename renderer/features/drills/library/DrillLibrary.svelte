<!-- The library: a card for each of the user's files and for each bundled drill, grouped by subject. -->
<script lang="ts">
  import type { DrillRunSummary, DrillSummary } from '../../../../main/contract/drill-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { groupDrills, groupDrillsBySubject, leadWithExactMatch } from '../../../state/drill-groups.ts';
  import { compareNames } from '../../../text/name-order.ts';
  import { containsEveryWord } from '../../../text/word-search.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import { drillMatchesSearch } from './drill-search.ts';
  import { DrillStarter } from './drill-starter.svelte.ts';
  import DrillCard from './DrillCard.svelte';

  const { drills, runs }: { drills: readonly DrillSummary[]; runs: readonly DrillRunSummary[] } = $props();
  const { drills: feed, router, userDrills } = getPage();
  const starter = new DrillStarter();

  const search = $derived(router.query('q'));
  const subjects = $derived(groupDrillsBySubject(drills).map(({ title }) => ({ value: title, label: title })));
  const subject = $derived(subjects.find(({ value }) => value === router.query('subject'))?.value ?? '');
  const matching = $derived(drills.filter((drill) => drillMatchesSearch(drill, search)));
  const groups = $derived(
    leadWithExactMatch(
      subject === '' ? groupDrills(matching) : groupDrillsBySubject(matching).filter(({ title }) => title === subject),
      search,
    ),
  );
  const files = $derived(
    [...userDrills.all]
      .filter(([file]) => subject === '' && !drills.some(({ name }) => name === file))
      .filter(
        ([file, { summary }]) => containsEveryWord(file, search) || (summary && drillMatchesSearch(summary, search)),
      )
      .map(([file]) => file)
      .toSorted(compareNames),
  );

  // The groups below the fold follow one per frame, so that they do not delay the first picture.
  let shownCount = $state(2);
  $effect(() => {
    if (shownCount >= groups.length) return;
    let frame = requestAnimationFrame(() => (frame = requestAnimationFrame(() => shownCount++)));
    return () => cancelAnimationFrame(frame);
  });
</script>

<div class="filters">
  <Segmented
    label="Subject"
    choices={[{ value: '', label: 'All' }, ...subjects]}
    value={subject}
    onchange={(value) => router.setQuery({ subject: value })}
  />
  <p role="status">
    {#if feed.isRunning}
      A drill is running. <a href={router.href('drills', ['run'])}>Watch it</a>
    {:else if starter.progress}
      {starter.progress}
    {:else}
      <span class="place">Drills run on a temporary cluster.</span>
    {/if}
  </p>
</div>
{#each userDrills.problems as message (message)}
  <RefusalBox
    refusal={{ code: 'REQUEST_FAILED', message: `Some of your drills are not shown: ${message}`, advice: null }}
  />
{/each}
<nav aria-label="Drills">
  {#if files.length > 0}
    <h2>Your files</h2>
    <ul>
      {#each files as name (name)}<DrillCard {name} {runs} {starter} />{/each}
    </ul>
  {:else if groups.length === 0}
    <EmptyState title="No drill matches “{search}”">
      Names, titles, descriptions and tags were searched{subject && ` in “${subject}”`}. To practice an incident, open
      <a href={router.href('drills', ['on-call'])}>On call</a>.
      {#snippet actions()}
        <Button onclick={() => router.setQuery({ q: null, subject: null })}>Clear the search</Button>
      {/snippet}
    </EmptyState>
  {/if}
  {#each groups.slice(0, shownCount) as group (group.title)}
    <h2>{group.title}</h2>
    <ul>
      {#each group.drills as original (original.name)}
        <DrillCard name={original.name} {original} {runs} {starter} />
      {/each}
    </ul>
  {/each}
</nav>

<style>
  .filters {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    padding: 2px 0 8px;
    gap: 0 12px;
    font-size: var(--size-table);
    color: var(--text-3);
  }
  a {
    color: var(--accent-text);
  }
  /* The list scrolls up to the window's edges. */
  nav {
    flex: 1;
    margin: 0 calc(-1 * var(--page-gutter)) calc(-1 * var(--panel-gap));
    padding: 0 var(--page-gutter);
    overflow: auto;
  }
  h2 {
    margin: 8px 0 10px;
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(clamp(236px, 19vw, 280px), 1fr));
    gap: var(--panel-gap);
    margin-bottom: 20px;
  }
  @media (max-width: 1399px) {
    .place {
      display: none;
    }
  }
</style>
