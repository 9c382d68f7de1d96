<!-- The status bar, with cluster totals and an indicator of whether the view is live. -->
<script lang="ts">
  import { listClusterNodes } from '../../state/cluster-model.ts';
  import Crown from '@lucide/svelte/icons/crown';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { isBrokerUp } from '../../../main/contract/broker-status.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { brokerStatus, summarizePartitions } from '../../state/replica-rows.ts';
  import { sumTotalRecordRates, sumKnownRates, formatRateSum } from '../../state/rate-sum.ts';
  import { formatTime } from '../../text/date-time.ts';
  import { formatAge, formatBytes, formatCount, formatDuration, plural, unknownValueText } from '../../text/format.ts';
  import { describeQuorum } from '../../text/quorum-words.ts';
  import { brokerStatusStyles } from '../../state/status-styles.ts';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import RunningJobs from './RunningJobs.svelte';

  const { cluster, preferences, router, showsIncidentCluster } = getPage();
  const model = getModel();
  const brokers = $derived(model.current.brokers);
  const upCount = $derived(brokers.filter(isBrokerUp).length);
  const quorum = $derived(model.current.facts.quorum);
  const totalMessageRate = $derived(sumKnownRates(brokers.map(({ messagesInPerSecond }) => messagesInPerSecond)));
  /** The cluster's write rate, excluding internal topics. */
  const userMessageRate = $derived(
    sumTotalRecordRates(
      model.current.topics
        .filter(({ internal }) => !internal)
        .map(({ topic }) => summarizePartitions(model.current.partitions.get(topic) ?? []).messagesIn),
    ),
  );
  const quorumText = $derived(describeQuorum(model.current.facts));
  const external = $derived(model.current.facts.external);
  const residentBytes = $derived(
    listClusterNodes(model.current).reduce((sum, broker) => sum + (broker.residentBytes ?? 0), 0),
  );
  const freshness = $derived(cluster.freshness);
  /** Wall-clock time of the latest response from any broker that is now unresponsive, or 0 if unknown. */
  const lastSeenMs = $derived(Math.max(0, ...brokers.map(({ lastSeenWallMs }) => lastSeenWallMs ?? 0)));
  /** A slow cluster is polled rarely. Its view is then on schedule, but old enough to show its age. */
  const notableAgeMs = 9000;
  const pollAgeMs = $derived(external?.lookedWallMs ? cluster.engineNowMs - external.lookedWallMs : 0);
  const showsPollAge = $derived(freshness === 'live' && pollAgeMs > notableAgeMs);
  /** A rate is the growth between the last two polls, so it does not cover the time since then. */
  const isRateOld = $derived(
    pollAgeMs > notableAgeMs || external?.isOld === true || (freshness !== 'live' && freshness !== 'paused'),
  );
  const rateTip = $derived(
    isRateOld
      ? `The present write rate is unknown. The last measurement was ${formatRateSum(userMessageRate)} records/s.`
      : `Records written per second, without internal topics${external === null ? ', over the last 2 s' : ''}\n` +
          `With internal topics, which hold committed offsets: ${formatRateSum(totalMessageRate)}/s`,
  );
  /** Failed polls cause updates too, so the age of the last update would understate the age of the data. */
  const staleSince = $derived(
    external?.lookedWallMs ? `at ${formatTime(external.lookedWallMs)}` : formatAge(cluster.ageMs),
  );
</script>

<RunningJobs />
<footer class={['bar', { old: freshness === 'disconnected' || freshness === 'unreachable' }]}>
  <!-- A drill's replay shows another cluster, or an earlier state of this one. -->
  {#if showsIncidentCluster}
    <span class="item">The exercise’s cluster:</span>
  {:else if router.route.screen === 'drills'}
    <span class="item">Your cluster now:</span>
  {/if}
  <span class={['item', { alarm: upCount < brokers.length }]}>
    <!-- While polls fail, for example after a rejected login, nothing shows that a broker is still up. -->
    {#if external?.isOld === true && upCount > 0}
      {plural(brokers.length, 'broker')}, status unknown
    {:else}
      {#each brokers as broker (broker.id)}
        {const statusStyle = $derived(brokerStatusStyles[brokerStatus(broker)])}
        <span data-tip="Broker {broker.id}: {statusStyle.word}">
          <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} />
        </span>
      {/each}
      {upCount} of {brokers.length} brokers up
    {/if}
  </span>
  <span class="item">
    <Crown size={12} />{quorum.leaderId !== null
      ? `controller ${quorum.leaderId}${quorumText.epoch}`
      : quorumText.isLeaderless
        ? 'no active controller'
        : 'controller not reported'}
  </span>
  <span class="item" data-tip={rateTip}>{isRateOld ? unknownValueText : formatRateSum(userMessageRate)} records/s</span>
  {#if external === null}
    <span
      class="item"
      data-tip="Resident memory of all broker processes together (sampled; shared pages count in each)"
    >
      {formatBytes(residentBytes)} memory
    </span>
  {:else}
    <span class="item" data-tip="Highwater polls external clusters, less often the larger they are">
      polled every {formatDuration(external.everyMs)}
    </span>
  {/if}
  <span class="space"></span>
  {#if preferences.timeZone === 'utc'}<span class="item" data-tip="Times are shown in UTC (Settings)">UTC</span>{/if}
  {#if freshness === 'paused'}<span class="held">{formatCount(cluster.heldBack)} changes pending</span>{/if}
  {#if showsPollAge}<span class="held">last update {formatAge(pollAgeMs)}</span>{/if}
  {#if freshness === 'stale'}<span class="held">last update {staleSince}</span>{/if}
  {#if freshness === 'unreachable' && lastSeenMs > 0}<span class="held">last seen {formatTime(lastSeenMs)}</span>{/if}
  <button
    type="button"
    class="live {freshness}"
    aria-pressed={cluster.paused}
    data-tip={cluster.paused ? 'Resume the live view (Space)' : 'Pause the view; the cluster keeps running (Space)'}
    onclick={() => cluster.togglePause()}
  >
    {#if cluster.paused}<Play size={12} />{:else}<Pause size={12} />{/if}
    {freshness === 'live'
      ? 'Live'
      : freshness === 'paused'
        ? 'Paused'
        : freshness === 'stale'
          ? 'Waiting'
          : freshness === 'unreachable'
            ? 'Unreachable'
            : 'Disconnected'}
  </button>
</footer>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 16px;
    height: 26px;
    flex: none;
    padding: 0 4px 0 12px;
    background: var(--surface-1);
    border-top: 1px solid var(--line);
    font-size: var(--size-caption);
    color: var(--text-2);
    white-space: nowrap;
    overflow: hidden;
  }
  .item {
    display: inline-flex;
    align-items: center;
    gap: 5px;
  }
  .item.alarm {
    color: var(--lost-text);
    font-weight: 600;
  }
  .old .item {
    filter: grayscale(1) opacity(0.6);
  }
  .space {
    flex: 1;
  }
  .held {
    color: var(--degraded-text);
    font-weight: 550;
  }
  .live {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    height: 20px;
    padding: 0 8px;
    border-radius: var(--radius-control);
    font-weight: 600;
    color: var(--ok-text);
  }
  .live:hover {
    background: var(--surface-3);
  }
  .live:focus-visible {
    outline-offset: -2px;
  }
  .live.paused,
  .live.stale {
    background: var(--degraded-soft);
    color: var(--degraded-text);
  }
  .live.unreachable,
  .live.disconnected {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  @media (max-width: 959px) {
    .bar {
      flex-wrap: wrap;
      gap: 0 12px;
      height: auto;
      min-height: 26px;
    }
  }
</style>
