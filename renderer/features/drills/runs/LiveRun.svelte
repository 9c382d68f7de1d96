<!-- The live view of a running drill: the stage with its timeline, and the steps so far. -->
<script lang="ts">
  import { controllerIdsOf } from '../../../../main/core/nodes.ts';
  import Square from '@lucide/svelte/icons/square';
  import { untrack } from 'svelte';
  import type { DrillProgress } from '../../../../main/contract/drill-views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import type { TimedEvent } from '../../../../main/results/timeline/lane-types.ts';
  import { quorumLeaderAndEpoch } from '../../../../main/results/timeline/run-lanes.ts';
  import { buildLiveLanes } from '../../../../main/results/runs/drill-lanes.ts';
  import { createTimeScale } from '../../../../main/results/timeline/time-scale.ts';
  import { runStateLabels } from '../drill-words.ts';
  import Button from '../../../ui/Button.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import { buildClusterModel } from '../../../state/cluster-model.ts';
  import LagCurve from '../../stage/consumers/LagCurve.svelte';
  import DrillStage from '../../stage/DrillStage.svelte';
  import ResultCard from '../../stage/result/ResultCard.svelte';
  import Timeline from '../../stage/timeline/Timeline.svelte';
  import { toPlainTimeline } from '../../stage/timeline/timeline-rows.ts';
  import DrillLayout from '../DrillLayout.svelte';
  import RunSteps from './RunSteps.svelte';
  import StepsPanel from '../StepsPanel.svelte';
  import { axisLengthMs } from '../../stage/timeline/time-axis.ts';

  const { run }: { run: DrillProgress } = $props();
  const { cluster, router, workspaces } = getPage();
  const model = getModel();

  /**
   * The cluster to display: the run's temporary cluster if it reports one, otherwise the cluster that is open in the
   * app.
   */
  const runModel = $derived(run.ownCluster === undefined ? model.current : buildClusterModel(run.ownCluster));
  const events = $derived(
    runModel.events
      .filter((event) => event.monotonicMs >= run.originMs)
      .map((event): TimedEvent => ({ ...event, atMs: event.monotonicMs - run.originMs })),
  );
  /** The active controller when this view opened. Later changes come from the events. */
  const controllerBefore = untrack(() => quorumLeaderAndEpoch(runModel.facts));
  const brokers = $derived(runModel.brokers.map((broker) => broker.id));
  const controllers = $derived(controllerIdsOf(runModel.facts));
  const timeline = $derived({ ...run, events, brokers, controllers, controllerBefore, gaps: null });
  const card = $derived({
    headline: `${runStateLabels[run.state]}…`,
    tone: 'muted' as const,
    cause: 'The figures follow after the last step, when the logs are read back.',
    tables: [],
  });
  let stopping = $state(false);

  $effect(() => {
    if (!run.isOver) return;
    const beside = untrack(() => router.query('beside'));
    router.go('drills', ['runs', run.runId], beside === '' ? {} : { beside });
  });

  function stop(): void {
    stopping = true;
    void cluster.bridge.request('drill.abort', {}).finally(() => (stopping = false));
  }
</script>

<PageHead title={run.title} crumbs={[{ label: 'Drills', href: router.href('drills') }]}>
  {#snippet facts()}
    <Chip>
      {run.isOnOwnCluster ? 'Temporary cluster' : (workspaces.find(router.route.workspace)?.name ?? 'This cluster')}
    </Chip><span>{(run.elapsedMs / 1000).toFixed(1)} s</span>
  {/snippet}
  {#snippet actions()}
    <Button look="danger" disabled={stopping} onclick={stop}><Square size={12} /> Stop and heal</Button>
  {/snippet}
</PageHead>
<DrillLayout>
  {#snippet top()}<ResultCard {card} label="Current run" />{/snippet}
  {#snippet stage()}
    <DrillStage {run} cluster={runModel} ageMs={run.isOnOwnCluster ? 0 : cluster.extrapolatedMs}>
      {#snippet lanes(history)}
        <Timeline
          timeline={toPlainTimeline(buildLiveLanes(timeline))}
          scale={createTimeScale({ fromMs: 0, toMs: axisLengthMs(run.elapsedMs) })}
        >
          {#if history}<LagCurve {history} label="Unprocessed records" toMs={axisLengthMs(run.elapsedMs)} />{/if}
        </Timeline>
      {/snippet}
    </DrillStage>
  {/snippet}
  {#snippet side()}
    <StepsPanel><RunSteps steps={run.steps} atMs={run.elapsedMs} /></StepsPanel>
  {/snippet}
</DrillLayout>
