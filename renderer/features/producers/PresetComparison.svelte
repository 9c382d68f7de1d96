<!-- Compares the selected preset with a producer or another preset, in simulated failures and in measured speed. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import type { ProducerPresetView } from '../../../main/contract/producer-views.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { formatTime } from '../../text/date-time.ts';
  import { formatCount, formatDuration, plural } from '../../text/format.ts';
  import Card from '../../ui/Card.svelte';
  import Chip from '../../ui/Chip.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import UserImpactNote from '../experiments/UserImpactNote.svelte';
  import {
    findComparedTopic,
    findMeasurement,
    nameInDrill,
    writeComparisonDrill,
    type Sides,
  } from './compared-sides.ts';
  import { mainMetricRows, noisyMachineWarning } from './comparison.ts';
  import ComparisonRow from './ComparisonRow.svelte';
  import MeasureButton from './MeasureButton.svelte';
  import { SimulatedFailures } from './simulated-failures.svelte.ts';
  import type { SpeedMeasurement } from './speed-measurement.svelte.ts';

  type Props = {
    sides: Sides;
    /** The choices for the second column. */
    alternatives: readonly MenuItem[];
    presets: readonly ProducerPresetView[];
    speed: SpeedMeasurement;
  };
  const { sides, alternatives, presets, speed }: Props = $props();
  const { router } = getPage();
  const model = getModel();
  const [selected, other] = $derived(sides);
  const isExternal = $derived(model.current.facts.external !== null);

  const effects = [
    { id: 'lost', label: 'Lost', tip: 'Records that the producer considers written, and that are not in the log' },
    { id: 'duplicated', label: 'Duplicated', tip: 'Copies in the log beyond the first' },
    { id: 'reordered', label: 'Out of order', tip: 'Records that are stored after a record that was sent later' },
    { id: 'failed', label: 'Failed sends', tip: 'Records that the producer gave up on' },
  ] as const;
  const source = $derived(writeComparisonDrill(sides));
  // A simulation occupies a core, which would distort a measurement.
  const simulation = new SimulatedFailures(
    () => source,
    () => speed.isRunning,
  );
  const outcomes = $derived(
    sides.map((side, index) => simulation.producers?.find(({ producer }) => producer === nameInDrill(side, index))),
  );
  /** The sides write at the same rate, but can stop a few records apart. */
  const roundedSent = $derived(Math.round((outcomes[0]?.sent ?? 0) / 100) * 100);
  const scale = $derived(Math.max(...outcomes.flatMap((outcome) => effects.map(({ id }) => outcome?.[id] ?? 0))));
  const unshownRisks = $derived(
    sides.filter(({ isSafe }, index) => !isSafe && effects.every(({ id }) => outcomes[index]?.[id] === 0)),
  );
  const conditions = $derived.by(() => {
    const { replicas, minInSyncReplicas, isAssumed } = findComparedTopic(other.producer);
    const powerLoss =
      replicas === 1
        ? ' It also loses power.'
        : minInSyncReplicas === 1
          ? ' If a side has acks=all, the last in-sync replica also loses power.'
          : '';
    return `The leader is killed before its responses arrive, and is later cut off from the other brokers.${powerLoss} Highwater’s own producer writes 200 records per second for each side. The topic ${isAssumed ? 'is assumed to have' : 'is like yours, with'} ${plural(replicas, 'replica')} and min.insync.replicas=${minInSyncReplicas}.`;
  });

  const measurements = $derived(sides.map((side) => findMeasurement(side, speed.view?.results ?? [])));
  const measured = $derived(measurements.filter((each) => each !== undefined));
  const starts = $derived([...new Set(measured.map(({ startWallMs }) => startWallMs))]);
  const noiseWarning = $derived(speed.isRunning ? null : noisyMachineWarning(measured));
  const progress = $derived.by(() => {
    const { current, rounds } = speed.view ?? {};
    if (!current) return 'Preparing the cluster…';
    const title = [...sides, ...presets].find(({ name }) => name === current.preset)?.title ?? 'a producer’s settings';
    return `Measuring ${title}: ${current.phase === 'warm-up' ? 'warming up' : `round ${current.round} of ${rounds}`}`;
  });
</script>

<Card label="Comparison">
  <header>
    <h2>
      {selected.title} beside
      <Menu items={alternatives} heading="Compare with" align="start">
        {#snippet trigger({ props })}
          <button type="button" {...props}>
            {other.title}
            <ChevronDown size={16} />
          </button>
        {/snippet}
      </Menu>
    </h2>
    {#if !isExternal}
      <MeasureButton label={measured.length === 2 ? 'Measure again' : 'Measure speed'} {sides} {speed} />
    {/if}
  </header>
  <table class="plain-table">
    <thead>
      <tr>
        <th scope="col">
          If a leader fails
          <Chip tip={conditions}>
            {simulation.producers ? 'simulated' : simulation.refusal ? 'unknown' : 'simulating'}
          </Chip>
        </th>
        <th scope="col">{selected.title}</th>
        <th scope="col">{other.producer ? `Settings like ${other.title}’s` : other.title}</th>
      </tr>
    </thead>
    <tbody>
      {#each effects as { id, label, tip } (id)}
        <ComparisonRow
          label={id === 'lost' && roundedSent > 0 ? `${label}, of about ${formatCount(roundedSent)}` : label}
          {tip}
          values={outcomes.map((outcome) => outcome?.[id] ?? null)}
          format={formatCount}
          {scale}
          tone={id === 'lost' ? 'lost' : 'degraded'}
        />
      {/each}
      <ComparisonRow
        label="Longest pause"
        tip="The longest wait for an acknowledgement, which the delivery timeout must outlast"
        values={sides.map(
          (side, index) => simulation.measures?.[`writesUnavailableMs.${nameInDrill(side, index)}`] ?? null,
        )}
        format={formatDuration}
      />
    </tbody>
    <tbody>
      <tr>
        <th scope="rowgroup" colspan="3">
          Speed on this machine
          {#if measured[0]}
            <Chip
              tip="Measured at {starts
                .map((each) => formatTime(each))
                .join(' and ')}, with Highwater’s own producer and records of {plural(
                measured[0].recordBytes,
                'byte',
              )}."
            >
              {starts.length > 1 ? 'measured separately' : 'measured'}
            </Chip>
          {/if}
          {#if noiseWarning}<Chip tone="degraded" tip={noiseWarning}>too busy to compare</Chip>{/if}
        </th>
      </tr>
      {#each measured.length > 0 ? mainMetricRows : [] as { id, label, tip, value, text } (id)}
        <ComparisonRow {label} {tip} values={measurements.map((each) => (each ? value(each) : null))} format={text} />
      {/each}
    </tbody>
  </table>
  {#if speed.isRunning}
    <p role="status">{progress}</p>
  {:else if isExternal}
    <p>A measurement writes at full speed, so it needs a local cluster.</p>
  {:else if measured.length < 2}
    <p>Measuring both takes about {speed.estimateSeconds(2)} s on a temporary cluster.</p>
  {/if}
  {#each unshownRisks as { title, summary }, index (index)}
    <p class="warning">These failures did not show the risk of {title}. {summary}</p>
  {/each}
  {#if other.producer?.verdict.condition}
    <p class="warning">The simulated producer behaves like Java’s. {other.producer.verdict.condition}</p>
  {/if}
  {#if simulation.refusal}<RefusalBox refusal={simulation.refusal} />{/if}
  {#if speed.refusal}<RefusalBox refusal={speed.refusal} />{/if}
  {#if speed.view?.problem}
    <RefusalBox refusal={{ code: 'NOT_MEASURED', message: speed.view.problem, advice: null }} />
  {/if}
  {#if speed.view?.userImpact}<UserImpactNote impact={speed.view.userImpact} />{/if}
  <footer>
    <p role="status">
      {#if simulation.producers}
        <a href={router.href('drills', ['what-if'], { drill: source, seed: String(simulation.seed) })}>
          Watch the {outcomes.some((each) => each?.lost) ? 'loss' : 'failures'}
        </a>
      {:else if simulation.refusal === null}
        {speed.isRunning ? 'The simulation follows the measurement.' : 'Simulating the failures…'}
      {/if}
    </p>
    {#if other.producer}
      <p>
        <span data-tip="The brokers see acks and idempotence. The other settings are defaults.">
          Settings that brokers cannot see are assumed.
        </span>
        <a href={router.href('producers', ['check'])}>Paste yours</a>
      </p>
    {/if}
  </footer>
</Card>

<style>
  header,
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 4px 8px;
  }
  footer {
    margin-top: auto;
  }
  h2 {
    flex: 1;
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  button {
    display: inline-flex;
    align-items: center;
    gap: 4px;
    font: inherit;
    text-align: left;
  }
  button :global(svg) {
    flex: none;
  }
  button:hover {
    color: var(--accent-text);
  }
  table {
    width: 100%;
    table-layout: fixed;
  }
  th {
    padding: 4px 4px 4px 0;
    border-color: var(--line-strong);
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-3);
    overflow-wrap: anywhere;
  }
  thead th:first-child {
    width: 176px;
  }
  tbody th {
    padding-top: 10px;
  }
  p {
    font-size: var(--size-table);
    color: var(--text-3);
  }
  .warning {
    color: var(--degraded-text);
  }
</style>
