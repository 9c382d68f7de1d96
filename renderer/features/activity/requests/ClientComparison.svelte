<!--
  Compares two clients during the same fault: their metrics, their requests on a shared timeline and their recovery
  steps.
-->
<script lang="ts">
  import type { ClientView, RequestView } from '../../../../main/contract/request-views.ts';
  import { formatFaultSentenceFragment, eventStyleOf } from '../../../../main/results/timeline/journal-sentences.ts';
  import { eventTimeMs } from '../../../state/bursts.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { formatTimeOfDayWithMillis, formatCount, formatDuration, unknownValueText } from '../../../text/format.ts';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import {
    type ClientRequestAnalysis,
    analyzeClientRequests,
    outageStepsShownMax,
    findOutage,
  } from './client-behavior.ts';

  type Props = {
    clients: readonly ClientView[];
    requests: readonly RequestView[];
    /** The two compared clients, each identified by its `ClientView.key`. */
    chosen: readonly [string, string];
    onchoose: (chosen: readonly [string, string]) => void;
    onclose: () => void;
  };
  const { clients, requests, chosen, onchoose, onclose }: Props = $props();
  const { cluster } = getPage();
  const model = getModel();

  const offeredFaultsMax = 8;
  /** After both clients recover, extend the time axis by this fraction of the recovery time. */
  const trailingFraction = 0.15;
  const spanMsMin = 1000;
  const pushMs = 200;
  const reportDelayMs = 800;
  /** Durations shorter than this are not shown in the list of steps. */
  const durationShownFromMs = 100;

  const requestsByClient = $derived(chosen.map((key) => requests.filter(({ client }) => client === key)));
  const firstMs = $derived(Math.min(...requestsByClient.map(([first]) => first?.wallMs ?? Infinity)));
  /**
   * The most recent faults, newest first. Faults that precede all recorded requests of the two clients are left out.
   */
  const faults = $derived(
    model.current.events
      .filter((event) => {
        const { family, tone, weight } = eventStyleOf(event.entry);
        const isFault = (tone === 'bad' && weight > 0) || event.entry.kind === 'process.stopping';
        return (family === 'fault' || family === 'process') && isFault && eventTimeMs(event) >= firstMs;
      })
      .slice(-offeredFaultsMax)
      .reverse(),
  );
  /**
   * The id of the fault at which the comparison starts. Null means the newest fault. `all` means that the comparison
   * starts at the first recorded request.
   */
  let startFaultId = $state<string | null>(null);
  const startFault = $derived(
    faults.find(({ id }) => id === startFaultId) ?? (startFaultId === 'all' ? null : (faults[0] ?? null)),
  );
  /**
   * The latest time that is analyzed. It lags the current time, because brokers report requests with a delay. It
   * advances in steps of `pushMs`, because every change causes all requests to be analyzed again.
   */
  const nowMs = $derived(Math.floor((cluster.engineNowMs - reportDelayMs) / pushMs) * pushMs);
  const fromMs = $derived(startFault !== null ? eventTimeMs(startFault) : Math.min(firstMs, nowMs - spanMsMin));
  const outages = $derived(requestsByClient.map((each) => findOutage(each, fromMs, nowMs)));
  /**
   * The displayed time range. If a fault is selected, the range ends shortly after the two compared clients have
   * recovered from it.
   */
  const span = $derived.by(() => {
    const ends = outages.map((outage) => (outage === null ? fromMs : (outage.toMs ?? nowMs)));
    const tookMs = startFault === null ? nowMs - fromMs : (Math.max(...ends) - fromMs) * (1 + trailingFraction);
    return { fromMs, toMs: Math.max(fromMs + spanMsMin, Math.min(nowMs, fromMs + tookMs)) };
  });
  const behaviors = $derived(
    requestsByClient.map((each, index) => analyzeClientRequests(each, span, outages[index] ?? null)),
  );

  const nameOf = (key: string): string => {
    const client = clients.find((each) => each.key === key);
    return client === undefined
      ? key
      : `${client.clientId ?? unknownValueText}${client.software ? ` (${client.software})` : ''}`;
  };
  type Metric = {
    readonly label: string;
    readonly tip: string;
    readonly text: (behavior: ClientRequestAnalysis) => string;
  };
  const metrics: readonly Metric[] = [
    {
      label: 'Longest without success',
      tip: 'Between two successful responses of the client’s main requests, also when it was idle',
      text: ({ gap }) => (gap === null ? unknownValueText : `${formatDuration(gap.ms)} (${gap.api})`),
    },
    {
      label: 'Time with stale metadata',
      tip: 'From an error or a lost connection to the next correct metadata. Dead brokers can’t report it.',
      text: ({ staleMs }) => (staleMs === null ? unknownValueText : formatDuration(staleMs)),
    },
    {
      label: 'Failed requests',
      tip: 'Requests that returned an error, got no response or were refused',
      text: ({ failed, requests: all }) => `${formatCount(failed)} of ${formatCount(all)}`,
    },
    {
      label: 'Most attempts per request',
      tip: 'Including the first attempt',
      text: ({ attemptsMax }) => formatCount(attemptsMax),
    },
    {
      label: 'Retry delay',
      tip: 'From the end of a failed attempt to the next one: back-off and leader discovery',
      text: ({ pauseMs }) => {
        if (pauseMs === null) return unknownValueText;
        const { median, max } = pauseMs;
        return median === max ? formatDuration(max) : `${formatDuration(median)}, at most ${formatDuration(max)}`;
      },
    },
    {
      label: 'Errors',
      tip: 'Error codes returned by the brokers',
      text: ({ errors }) =>
        errors.length === 0 ? 'none' : errors.map(([name, count]) => `${name} ×${formatCount(count)}`).join(', '),
    },
  ];
  const choose = (index: number, key: string): void => onchoose(index === 0 ? [key, chosen[1]] : [chosen[0], key]);
</script>

<section aria-label="Comparison of two clients">
  <Toolbar label="Comparison options">
    {#each chosen as key, index (index)}
      <label>
        <span aria-hidden="true">{index === 0 ? 'Compare' : 'with'}</span>
        <select
          aria-label={index === 0 ? 'First client' : 'Second client'}
          value={key}
          onchange={(event) => choose(index, event.currentTarget.value)}
        >
          {#each clients as client (client.key)}<option value={client.key}>{nameOf(client.key)}</option>{/each}
        </select>
      </label>
    {/each}
    <label>
      <span aria-hidden="true">since</span>
      <select
        aria-label="Since"
        value={startFault?.id ?? 'all'}
        onchange={(event) => (startFaultId = event.currentTarget.value)}
      >
        {#each faults as event (event.id)}
          <option value={event.id}>
            {formatFaultSentenceFragment(event)}, {formatTimeOfDayWithMillis(eventTimeMs(event))}
          </option>
        {/each}
        <option value="all">the first request</option>
      </select>
    </label>
    <span class="space"></span>
    <CloseButton label="Close the comparison" onclick={onclose} />
  </Toolbar>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0" role="region" aria-label="Client activity">
    <table class="plain-table">
      <thead>
        <tr>
          <td></td>
          {#each chosen as key, index (index)}<th scope="col">{nameOf(key)}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each metrics as { label, tip, text } (label)}
          <tr>
            <th scope="row" data-tip={tip}>{label}</th>
            {#each behaviors as behavior, index (index)}<td>{text(behavior)}</td>{/each}
          </tr>
        {/each}
      </tbody>
    </table>
    <div class="axis" aria-hidden="true">
      <span>{startFault === null ? formatTimeOfDayWithMillis(span.fromMs) : '0'}</span><span>
        {formatDuration((span.toMs - span.fromMs) / 2)}
      </span><span>{formatDuration(span.toMs - span.fromMs)}</span>
    </div>
    {#each behaviors as behavior, index (index)}
      <div class="lanes" role="group" aria-label="Requests of {nameOf(chosen[index] ?? '')}">
        <h2 class="truncate">{nameOf(chosen[index] ?? '')}</h2>
        {#each behavior.lanes as lane (lane.name)}
          <span class="name">{lane.name}</span>
          <span class="lane" aria-hidden="true">
            {#each lane.marks as mark (mark.from)}
              <i class={mark.state} style:left="{mark.from * 100}%" style:width="{(mark.to - mark.from) * 100}%"></i>
            {/each}
          </span>
        {/each}
      </div>
    {/each}
    <div class="steps">
      {#each behaviors as behavior, index (index)}
        <div>
          <h2 class="truncate">Activity of {nameOf(chosen[index] ?? '')}</h2>
          <ol aria-label="Steps of {nameOf(chosen[index] ?? '')}">
            {#each behavior.steps.slice(0, outageStepsShownMax) as step (step)}
              <li>
                <span class="at">+{formatDuration(Math.max(0, step.atMs - span.fromMs))}</span>
                <span>{step.api} to broker {step.brokerId}{step.count > 1 ? ` ×${formatCount(step.count)}` : ''}</span>
                <span class="truncate">
                  <span class={{ lost: step.isFailed }}>{step.outcome}</span>{step.tookMs >= durationShownFromMs
                    ? ` after ${formatDuration(step.tookMs)}`
                    : ''}
                </span>
              </li>
            {:else}
              <li class="caption calm">No errors.</li>
            {/each}
          </ol>
          {#if behavior.steps.length > outageStepsShownMax}
            <p class="caption">The first {outageStepsShownMax} of {formatCount(behavior.steps.length)} steps.</p>
          {/if}
        </div>
      {/each}
    </div>
    <p class="caption">As seen by the brokers. Attempts to reach a dead or cut-off broker are missing.</p>
  </div>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .space {
    flex: 1;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-width: 0;
    font-size: var(--size-table);
  }
  select {
    max-width: 260px;
  }
  .body {
    display: grid;
    gap: 8px;
    align-content: start;
    flex: 1;
    min-height: 0;
    padding: 8px 16px 16px;
    overflow: auto;
    font-size: var(--size-table);
  }
  .body:focus-visible {
    outline-offset: -2px;
  }
  table {
    table-layout: fixed;
    width: 100%;
  }
  th,
  td {
    overflow-wrap: anywhere;
  }
  thead td,
  tbody th {
    width: 190px;
  }
  h2 {
    font-size: var(--size-table);
    line-height: 18px;
    font-weight: 600;
  }
  .axis {
    display: flex;
    justify-content: space-between;
    margin-left: 80px;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .lanes {
    display: grid;
    grid-template-columns: 72px minmax(0, 1fr);
    gap: 2px 8px;
    align-items: center;
  }
  .lanes h2 {
    grid-column: 1 / -1;
  }
  .name {
    color: var(--text-2);
  }
  .lane {
    position: relative;
    height: 14px;
    background: var(--surface-2);
  }
  i {
    position: absolute;
    inset-block: 3px;
    min-width: 1px;
    background: var(--accent);
  }
  /* Draw failures taller than successes, so that color is not the only difference. */
  i.failed {
    inset-block: 0;
    min-width: 3px;
    background: var(--lost);
  }
  i.open {
    background: repeating-linear-gradient(135deg, var(--accent) 0 2px, transparent 2px 5px);
  }
  .steps {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 16px;
  }
  li {
    display: grid;
    grid-template-columns: 64px minmax(0, 1fr) minmax(0, 1fr);
    gap: 8px;
    padding: 2px 0;
  }
  .calm {
    display: block;
  }
  .at {
    color: var(--text-3);
    text-align: right;
  }
  .lost {
    color: var(--lost-text);
    font-weight: 550;
  }
</style>
