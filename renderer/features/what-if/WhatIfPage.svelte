<!--
  The app's page for a simulated drill, whose text is in the URL. Without one, it offers the leading drills. Only a run on
  real brokers and the user's presets need a running cluster.
-->
<script lang="ts" module>
  import { SvelteMap } from 'svelte/reactivity';
  import { simulatorFile } from '../../../main/drills/common/what-if/playable-page.ts';
  import { WhatIfRuns } from './what-if-runs.svelte.ts';

  const whatIfRuns = new WhatIfRuns(`./drills/${simulatorFile}`);
  /** The ids of the runs on real brokers that were started here, by their cluster, seed and drill. */
  const realRunIds = new SvelteMap<string, string>();
  let lastStart = '';
  let isRealRunWanted = false;

  async function readBuiltFile(name: string): Promise<string> {
    const response = await fetch(`./drills/${name}`);
    if (!response.ok) throw new Error(`${name} could not be loaded (status ${response.status})`);
    return response.text();
  }
</script>

<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { describeTrade, writeWhatIfFile, type SimulatedRun } from '../../../main/drills/common/what-if/what-ifs.ts';
  import { writePlayablePage, type PlayableDrill } from '../../../main/drills/common/what-if/playable-page.ts';
  import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
  import { explainSimulatedCounts } from '../../../main/drills/common/what-if/recorded-roles.ts';
  import { parseChanges } from '../../../main/drills/common/what-if/saved-what-if.ts';
  import { suggestChanges } from '../../../main/drills/common/what-if/suggest-changes.ts';
  import { readYamlMap } from '../../../main/serde/yaml/edit-yaml.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { formatRouteHash } from '../../state/route.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { saveFile } from '../../ui/save-file.ts';
  import { buildDrillResultHeadline } from '../../../main/results/words/verdict-headline.ts';
  import { outlineDrillRun } from '../../../main/results/words/run-outline.ts';
  import { readWhatIf, saveWhatIf } from '../../state/saved-what-ifs.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import { editDrillOfRun } from '../drills/drafts/open-drill.ts';
  import SaveRecording from '../drills/export/SaveRecording.svelte';
  import { loadLeadingDrills } from './leading-drills.ts';
  import RealityCheck from './RealityCheck.svelte';
  import { readReloadedChanges, storeChangesForReload } from './reloaded-changes.ts';
  import SimulatedDrills from './SimulatedDrills.svelte';

  const { hasCluster }: { hasCluster: boolean } = $props();
  const page = getPage();
  const { cluster, drills: feed, router, notices, appPreferences, workspaces } = page;

  const source = $derived(router.query('drill'));
  const whatIfId = $derived(router.query('branch'));
  const saved = $derived(readWhatIf(appPreferences, whatIfId));
  const seed = $derived(/^\d{1,15}$/.test(router.query('seed')) ? Number(router.query('seed')) : 1);
  const leading = new RequestState<readonly PlayableDrill[]>();
  const presets = new RequestState<readonly ProducerPresetView[]>();
  $effect(() => {
    if (source === '') untrack(() => void leading.load(loadLeadingDrills(readBuiltFile, 'unclean-election-loses')));
  });
  $effect(() => {
    if (hasCluster) untrack(() => void presets.load(cluster.responses.request('producers.presets', {})));
  });
  // A new start opens on the original run, even if the same drill and seed have had a what-if before.
  $effect.pre(() => {
    const start = router.query('start') || router.query('real');
    if (start === '' || start === lastStart) return;
    lastStart = start;
    untrack(() => whatIfRuns.goBack(1));
  });
  const drills = $derived.by(() => {
    if (whatIfId !== '') return saved && [saved.session];
    if (source === '') return leading.value;
    const title = readYamlMap(source)?.['title'];
    const mayBeReload = router.query('change') === '' && untrack(() => whatIfRuns.session) === undefined;
    return [
      {
        title: typeof title === 'string' ? title : 'What if',
        source,
        seed,
        changes: mayBeReload ? readReloadedChanges() : parseChanges(router.query('change')),
      },
    ];
  });

  const crumb = $derived.by(() => {
    if (router.query('search') === '') return { label: 'Drills', href: router.href('drills') };
    const query = Object.fromEntries(new URLSearchParams(router.query('search')));
    return { label: 'What breaks it', href: router.href('drills', ['what-if', 'search'], query) };
  });
  const lead = $derived(
    router.query('headline') === '' ? null : { sentence: router.query('headline'), measure: router.query('measure') },
  );
  /** An external cluster cannot start a temporary one, so a running local cluster does that in its place. */
  const isExternal = $derived(Boolean(cluster.model?.facts.external));
  const local = $derived(
    workspaces.list?.workspaces.find(({ settings, state }) => settings.kind === 'local' && state === 'running'),
  );
  function continueLocally(workspace: string): void {
    const { search: _, ...query } = router.route.query;
    isRealRunWanted = true;
    location.hash = formatRouteHash({ ...router.route, workspace, query });
  }

  function keepWhatIf(): void {
    const [session, parent, latest] = [whatIfRuns.session, ...whatIfRuns.path.slice(-2)];
    if (!session || !parent || !latest) return;
    const { verdict, elapsedMs } = latest.run;
    const status = verdict.isOutage || !verdict.passed ? buildDrillResultHeadline(verdict).status : 'What-if';
    const summary = `Simulated. ${describeTrade(parent, latest)}`;
    const state = verdict.passed ? 'passed' : 'failed';
    const { tone, bar } = outlineDrillRun(latest.run);
    saveWhatIf(appPreferences, { session, state, status, summary, tone, bar, elapsedMs, startedWallMs: Date.now() });
  }

  /** The address no longer needs the change that it brought. Returning to it must not undo the user's later ones. */
  function keepFirstChange(): void {
    if (router.query('change') === '' || whatIfRuns.path.length < 2) return;
    keepWhatIf();
    router.setQuery({ change: null });
  }

  /** The run on real brokers from which the simulation was opened. */
  const originId = $derived(router.query('real'));
  const originRequest = new RequestState<DrillRunRecord>();
  const origin = $derived(originRequest.value?.runId === originId ? originRequest.value : null);
  $effect(() => {
    const runId = originId;
    if (runId !== '' && hasCluster)
      untrack(() => void originRequest.load(cluster.bridge.request('drill.get', { runId })));
  });

  const keyOf = ({ seed, source }: SimulatedRun['run']): string => `${router.route.workspace} ${seed} ${source}`;
  let isStarting = $state(false);
  async function runOnRealBrokers(simulatedRun: SimulatedRun): Promise<void> {
    isStarting = true;
    try {
      const earlier = whatIfRuns.path.slice(0, Math.max(0, whatIfRuns.path.indexOf(simulatedRun)));
      const input = {
        source: writeWhatIfFile(simulatedRun, earlier),
        seed: simulatedRun.run.seed,
        onTemporaryCluster: true,
      };
      const { runId } = await cluster.bridge.request('drill.run', input);
      realRunIds.set(keyOf(simulatedRun.run), runId);
    } catch (error) {
      notices.refused('The drill did not start', toDisplayableError(error));
    } finally {
      isStarting = false;
    }
  }

  onMount(() => {
    const simulatedRun = whatIfRuns.shownPath.at(-1);
    if (isRealRunWanted && hasCluster && simulatedRun) void runOnRealBrokers(simulatedRun);
    isRealRunWanted = false;
  });

  async function savePlayablePage(): Promise<void> {
    const { session, path } = whatIfRuns;
    if (session === undefined) return;
    try {
      saveFile(`${path[0]?.run.drill}.html`, 'text/html', await writePlayablePage([session], readBuiltFile));
    } catch (error) {
      notices.refused('The page was not saved', toDisplayableError(error));
    }
  }

  const findRealRunId = ({ run, fork }: SimulatedRun): string | undefined =>
    realRunIds.get(keyOf(run)) ?? ((fork === null && router.query('real')) || undefined);
</script>

<svelte:window onpagehide={() => storeChangesForReload(whatIfRuns.session?.changes ?? [])} />

{#if drills}
  <SimulatedDrills
    {whatIfRuns}
    {drills}
    {lead}
    presets={presets.value}
    exports={[{ kind: 'action', label: 'Playable page', hint: 'HTML', run: () => void savePlayablePage() }]}
    offered={origin ? suggestChanges(origin) : undefined}
    onedit={hasCluster ? (simulatedRun) => editDrillOfRun(page, simulatedRun.run) : undefined}
    onwhatifadded={keepWhatIf}
    onopened={keepFirstChange}
    crumbs={[crumb]}
  >
    {#snippet tools(recording)}<SaveRecording {...recording} />{/snippet}
    {#snippet buttons(simulatedRun)}
      <Button
        disabled={!(hasCluster || (isExternal && local)) || isStarting || feed.isRunning}
        tip={
          hasCluster || (isExternal && local)
            ? 'Runs these steps on a temporary cluster, and compares the outcomes'
            : `Start ${isExternal ? 'a local' : 'this'} cluster first`
        }
        onclick={() => (isExternal && local ? continueLocally(local.id) : void runOnRealBrokers(simulatedRun))}
      >
        {isStarting ? 'Starting…' : 'Run on real brokers'}
      </Button>
    {/snippet}
    {#snippet note(simulatedRun)}
      {#if origin && whatIfRuns.path[0]}
        <p>
          {explainSimulatedCounts(whatIfRuns.path[0].run, origin, whatIfRuns.path)}
        </p>
      {/if}
      <RealityCheck {simulatedRun} runId={findRealRunId(simulatedRun)} />
    {/snippet}
  </SimulatedDrills>
{:else if whatIfId !== '' && appPreferences.isLoaded}
  <EmptyState title="This what-if is not saved here" />
{:else if leading.refusal}
  <RefusalBox refusal={leading.refusal} />
{/if}

<style>
  p {
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
