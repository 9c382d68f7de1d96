<!-- Finds what breaks the topic or the drill in the URL. It only reads the cluster, and simulates everything else. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { schedulesPerColumnMax } from '../../../main/explore/search.ts';
  import {
    checkLimits,
    describeFixEffects,
    describeProgress,
    findOfferedFix,
    listSearchNotes,
  } from '../../../main/explore/table.ts';
  import { writeTopicDrill, type TopicDrill } from '../../../main/explore/topic-drill.ts';
  import { getPage } from '../../state/context.ts';
  import { savedControllerRacks } from '../../state/controller-racks.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import PageHead from '../../ui/PageHead.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { findSearchRun, type SearchRun } from './searches.svelte.ts';
  import SearchTable from './SearchTable.svelte';

  const { cluster, router, clusterPreferences } = getPage();
  const topic = $derived(router.query('topic'));
  const presetName = $derived(router.query('preset') || 'durable');
  let presets = $state.raw<readonly ProducerPresetView[]>([]);
  const copy = new RequestState<TopicDrill>();

  async function copyTopic(name: string, wanted: string): Promise<TopicDrill> {
    const [shape, known] = await Promise.all([
      cluster.bridge.request('check.shape', { controllerRacks: savedControllerRacks(clusterPreferences) }),
      cluster.bridge.request('producers.presets', {}),
    ]);
    presets = known;
    return writeTopicDrill(shape, name, known.find((each) => each.name === wanted) ?? { name: wanted });
  }
  $effect(() => {
    const [name, wanted] = [topic, presetName];
    if (name !== '') untrack(() => void copy.load(copyTopic(name, wanted), { forget: true }));
  });

  const source = $derived(topic === '' ? router.query('drill') : copy.value?.source);
  const original = $derived(source === undefined ? null : findSearchRun(source));
  const fix = $derived(original?.search && findOfferedFix(original.search));
  const fixed = $derived(fix && router.query('fix') !== '' ? findSearchRun(fix.source) : null);
  const shown: SearchRun | null = $derived(fixed ?? original);
  $effect(() => {
    const run = shown;
    untrack(() => run?.state === 'waiting' && void run.start());
  });
  // The comparison needs both tables, so a search that gave way to its fix is completed afterwards.
  $effect(() => {
    if (fixed?.state === 'ended') untrack(() => original?.state === 'waiting' && void original.start());
  });

  const search = $derived(shown?.search);
  const before = $derived((fixed && original?.search) ?? null);
  const active = $derived(fixed?.state === 'ended' && original?.state !== 'ended' ? original : shown);
  const effects = $derived(before && search && active?.state === 'ended' ? describeFixEffects(before, search) : null);
  const refusal = $derived((topic === '' ? null : copy.refusal) ?? shown?.refusal);
  const notes = $derived([...(search ? listSearchNotes(search) : []), ...((topic !== '' && copy.value?.notes) || [])]);
  const crumbs = $derived(
    topic === ''
      ? [{ label: 'Drills', href: router.href('drills') }]
      : [
          { label: 'Topics', href: router.href('topics') },
          { label: topic, href: router.href('topics', [topic]) },
        ],
  );

  function openCase(drill: string): void {
    router.go('drills', ['what-if'], {
      drill,
      start: String(Date.now()),
      search: String(new URLSearchParams(router.route.query)),
    });
  }
</script>

<PageHead title="What breaks {topic || (original?.search?.subject.name ?? 'it')}" {crumbs}>
  {#snippet facts()}<span>Simulated</span>{/snippet}
  {#snippet actions()}
    {#if topic !== '' && presets.length > 0}
      <label>
        Producer preset
        <select
          value={presetName}
          onchange={(event) => router.setQuery({ preset: event.currentTarget.value, fix: null })}
        >
          {#each presets as { name, title } (name)}<option value={name}>{title}</option>{/each}
        </select>
      </label>
    {/if}
  {/snippet}
</PageHead>
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label="Search" tabindex="0">
  {#if refusal}<RefusalBox {refusal} />{:else}
    {@const trials = active?.search?.trials ?? []}
    <div class="row">
      <ProgressBar
        label="Schedules"
        done={trials.filter(({ outcome }) => outcome !== null).length}
        of={trials.length}
        text="{active?.state === 'canceled' ? 'Canceled: ' : ''}{active?.search
          ? describeProgress(active.search)
          : 'Copying the cluster'}{active === shown ? '' : ' without the fix'}"
      />
      <span class="quiet">A schedule is a sequence of failures. A column lists at most {schedulesPerColumnMax}.</span>
      {#if active?.state === 'running'}<Button size="small" onclick={() => active.cancel()}>Cancel</Button>
      {:else if active?.state === 'canceled'}<Button size="small" onclick={() => void active.start()}>Continue</Button
        >{/if}
    </div>
  {/if}
  {#if search}<SearchTable {search} {before} onopen={openCase} />{/if}
  {#if fix}
    <div class="row fix" style:order={fixed ? -1 : null} role="group" aria-label="Fix">
      <div>
        <p><b>{fixed ? 'This table has the fix, on a copy:' : 'The checks recommend:'}</b> {fix.changes.join(' ')}</p>
        {#if effects}
          <p><b>Gains.</b> {effects.gains.join(' ') || 'None were found.'}</p>
          <p>
            <b>Costs.</b>
            {effects.costs.join(' ') || 'No new case was found.'} Latency and disk space are not compared.
          </p>
          {#if search?.subject.fix === null}<p class="quiet">
              Enough failures harm any design, and the checks know no further fix.
            </p>{/if}
        {/if}
      </div>
      {#if fixed}<Button onclick={() => router.setQuery({ fix: null })}>Show without the fix</Button>
      {:else}<Button look="primary" onclick={() => router.setQuery({ fix: 'yes' })}>Search with the fix</Button>{/if}
    </div>
  {/if}
  {#if search}
    {#each shown?.state === 'running' ? [] : checkLimits(search) as { measure, sentence } (measure)}<p>
        {sentence}
      </p>{/each}
    <h2>Assumptions</h2>
    <ul class="quiet">
      {#each notes as note, index (index)}<li>{note}</li>{/each}
    </ul>
  {/if}
</section>

<style>
  section {
    display: grid;
    gap: 12px;
    grid-auto-rows: max-content;
    min-height: 0;
    padding: 12px 16px;
    overflow-y: auto;
  }
  .row,
  label {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
    min-height: 24px;
  }
  .fix {
    padding: 10px 12px;
    border: 1px solid var(--line-strong);
    border-radius: 6px;
  }
  b,
  h2 {
    font-size: inherit;
    font-weight: 600;
  }
  .quiet {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  ul {
    margin-top: -8px;
    padding-left: 16px;
    list-style: disc;
  }
</style>
