<!-- The Consumers view of one group and topic in the running cluster, with the lag of its partitions over time. -->
<script lang="ts">
  import { type GroupMetricsSample, sampleIntervalMs } from '../../../../main/contract/sample-views.ts';
  import type { GroupView } from '../../../../main/contract/views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { MetricSamples } from '../../../state/samples.svelte.ts';
  import { formatPeriod } from '../../../text/format.ts';
  import ConsumerView from './ConsumerView.svelte';
  import { buildLiveLagHistory } from './lag-curve.ts';
  import LagCurve from './LagCurve.svelte';
  import { drawObservedGroup } from './observed-consumers.ts';

  type Props = { group: GroupView; topic: string; hrefOf?: (topic: string, partition: number) => string };
  const { group, topic, hrefOf }: Props = $props();
  const { cluster } = getPage();
  const model = getModel();

  const samples = new MetricSamples<GroupMetricsSample>();
  const groupId = $derived(group.groupId);
  const isConnected = $derived(cluster.connected);
  $effect(() => {
    if (!isConnected) return;
    return samples.follow(
      cluster.bridge,
      cluster.bridge.request('samples.group', { groupId }),
      (each) => each.groups[groupId],
    );
  });

  const pictures = $derived([drawObservedGroup(group, topic, model.current)]);
  const history = $derived(buildLiveLagHistory(samples.list, group, topic));
  const toMs = $derived(history.timesMs.at(-1) ?? 0);
  const spanMs = $derived(60_000 * Math.max(1, Math.round((toMs - (history.timesMs[0] ?? 0)) / 60_000 + 0.4)));
  const everyMs = $derived(Math.max(sampleIntervalMs, model.current.facts.external?.everyMs ?? 0));
</script>

<ConsumerView {pictures} {hrefOf} fills>
  <LagCurve {history} label="Lag over the last {formatPeriod(spanMs)}" fromMs={toMs - spanMs} {toMs} {everyMs} />
</ConsumerView>
