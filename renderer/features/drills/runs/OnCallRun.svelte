<!--
  The screen on which the user handles a simulated incident. It shows the clients' metrics and logs, with forms for
  submitting a diagnosis and requesting repairs. It omits the injected fault, which the user has to find.
-->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { DrillProgress } from '../../../../main/contract/drill-views.ts';
  import {
    incidentCauses,
    formatCauseOrRepair,
    type OnCallView,
    incidentRepairs,
  } from '../../../../main/contract/incident-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatDuration } from '../../../text/format.ts';
  import { formatMinutesAndSeconds, formatLogRepeatCount } from '../on-call/incident-words.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import BellRing from '@lucide/svelte/icons/bell-ring';
  import RunCharts from '../run-details/RunCharts.svelte';
  import ChoiceForm from '../on-call/ChoiceForm.svelte';
  import CloseIncidentDialog from '../on-call/CloseIncidentDialog.svelte';
  import { axisLengthMs } from '../../stage/timeline/time-axis.ts';

  const { run, onCall }: { run: DrillProgress; onCall: OnCallView } = $props();
  const { actions, router } = getPage();

  const chartWindowMs = 180_000;
  const linesMax = 60;
  const isOver = $derived(onCall.isClosed || run.state === 'settling');
  const isBusy = $derived(onCall.isClosed || run.state !== 'running');
  /** Changes twice per second. The charts are redrawn when it changes, instead of on every update from the engine. */
  const redrawTick = $derived(Math.floor(run.elapsedMs / 500));
  /** The charts show a sliding window of the last `chartWindowMs`. */
  const charts = $derived.by(() => {
    void redrawTick;
    const { elapsedMs, samples } = untrack(() => run);
    const fromMs = Math.max(0, elapsedMs - chartWindowMs);
    return { samples: samples.filter(({ atMs }) => atMs >= fromMs), fromMs, toMs: axisLengthMs(elapsedMs) };
  });
  const hasGroups = $derived(Object.keys(charts.samples.at(-1)?.groups ?? {}).length > 0);
  const clientLogLines = $derived(
    run.marks
      .filter(({ client }) => client !== 'on call')
      .slice(-linesMax)
      .reverse(),
  );
  const log = $derived(
    [
      ...(onCall.noticedAtMs === null ? [] : [{ atMs: onCall.noticedAtMs, text: 'Notice the problem' }]),
      ...onCall.diagnoses.map(({ atMs, cause, place: target }) => ({
        atMs,
        text: formatCauseOrRepair(incidentCauses[cause], [target]),
      })),
      ...onCall.repairs.map(({ atMs, repair, place: target, refusal }) => {
        const text = formatCauseOrRepair(incidentRepairs[repair], [target]);
        return { atMs, text: refusal === null ? text : `${text}. Failed: ${refusal}` };
      }),
    ].sort((a, b) => a.atMs - b.atMs),
  );
  const diagnosis = $derived(onCall.diagnoses.at(-1));
  const headline = $derived.by(() => {
    // The clean-up stops the clients, which must not bring back the alert.
    if (isOver) return 'The incident is closed.';
    if (onCall.alert === undefined) return 'Your shift has begun, and the alert will fire soon.';
    return onCall.alert.hasCleared ? 'The alert has cleared.' : `Alert: ${onCall.alert.text}`;
  });
  let showsHint = $state(false);
  let repairing = $state(false);
  let isConfirmingClose = $state(false);

  $effect(() => {
    if (run.isOver) router.go('drills', ['runs', run.runId]);
  });

  async function repair(kind: keyof typeof incidentRepairs, target: string): Promise<void> {
    repairing = true;
    await actions.requestRepair(kind, target);
    repairing = false;
  }
</script>

<PageHead title="On call" crumbs={[{ label: 'Learn', href: router.href('learn') }]}>
  {#snippet facts()}<span>for {formatMinutesAndSeconds(run.elapsedMs)}</span>{/snippet}
  {#snippet actions()}
    <Button
      look="primary"
      disabled={isBusy}
      tip="Ends the incident, fixed or not, and shows its cause"
      onclick={() => (isConfirmingClose = true)}
    >
      Close the incident
    </Button>
  {/snippet}
</PageHead>
<CloseIncidentDialog bind:open={isConfirmingClose} {onCall} />
<div class={['alert panel-surface', { fired: !isOver && onCall.alert?.hasCleared === false }]}>
  <BellRing size={20} />
  <div role="status">
    <strong>{headline}</strong>
    <p>
      {#if isOver}
        Checking whether the clients recover. The report follows.
      {:else if run.state === 'preparing'}
        Creating the topics and starting the clients.
      {:else if onCall.noticedAtMs === null && !onCall.alert}
        Watch the clients, here or on the other screens. Something will break, if it has not yet.
      {:else if diagnosis === undefined}
        Use any screen to find the cause. All of them show the exercise’s cluster.
      {:else}
        Your diagnosis: {formatCauseOrRepair(incidentCauses[diagnosis.cause], [diagnosis.place])}. The report shows
        whether it is right.
      {/if}
    </p>
    {#if showsHint}<p>Look here first: {onCall.alert?.hint}.</p>{/if}
  </div>
  {#if onCall.alert?.hint && !showsHint}
    <Button look="quiet" onclick={() => (showsHint = true)}>Show a hint</Button>
  {/if}
  {#if onCall.noticedAtMs === null}
    <Button disabled={isBusy} onclick={() => void actions.notice()}>
      {onCall.alert ? 'Acknowledge' : 'Something is wrong'}
    </Button>
  {/if}
</div>
<div class="body">
  <div class="desk panel-surface">
    <section aria-label="Diagnosis">
      <ChoiceForm
        what="What is the cause?"
        where="Where?"
        choices={incidentCauses}
        places={onCall.places}
        button="Submit diagnosis"
        disabled={isBusy}
        onchoose={(cause, target) => actions.diagnose(cause, target)}
      />
    </section>
    <section aria-label="Repairs">
      <ChoiceForm
        what="Repair by another team"
        where="Where?"
        choices={incidentRepairs}
        places={onCall.places}
        button={repairing ? 'In progress' : 'Request repair'}
        disabled={isBusy || repairing}
        onchoose={repair}
      />
      <p class="note">Fix topics, quotas, transactions and brokers yourself on their screens.</p>
    </section>
    {#if log.length > 0}
      <section aria-label="Your reports and requests">
        <h2>Your reports and requests</h2>
        <ol>
          {#each log as { atMs, text }, index (index)}
            <li><b>{formatMinutesAndSeconds(atMs)}</b><span>{text}</span></li>
          {/each}
        </ol>
      </section>
    {/if}
  </div>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="clients panel-surface" tabindex="0" role="region" aria-label="Client activity">
    <RunCharts
      {...charts}
      isMain
      smoothedCountMin={10}
      shows={(kind) => kind === 'writes' || kind === (hasGroups ? 'lag' : 'latency')}
    />
    <section aria-label="Client log">
      <PanelHead title="Client log" meta="newest first" />
      {#if clientLogLines.length === 0}
        <EmptyState title="Nothing yet">Errors, retries and rebalances of the clients.</EmptyState>
      {:else}
        <ol class="lines">
          {#each clientLogLines as mark (`${mark.client}/${mark.atMs}/${mark.text}`)}
            <li>
              <b>{formatDuration(mark.atMs)}</b>
              <span>
                <span class={mark.kind}>{mark.client} {mark.text}</span><span class="often">
                  {formatLogRepeatCount(mark, run.elapsedMs)}
                </span>
              </span>
            </li>
          {/each}
        </ol>
      {/if}
    </section>
  </div>
</div>

<style>
  .alert {
    display: flex;
    flex: none;
    align-items: center;
    gap: 12px;
    margin-bottom: var(--panel-gap);
    padding: 14px 16px;
    color: var(--text-2);
  }
  .alert > div {
    flex: 1;
  }
  .fired > :global(svg) {
    color: var(--lost-text);
  }
  strong {
    font-size: var(--size-headline);
    line-height: 26px;
    font-weight: 600;
    color: var(--text-1);
  }
  .body {
    display: grid;
    grid-template-columns: minmax(300px, 380px) minmax(0, 1fr);
    flex: 1;
    min-height: 0;
    gap: var(--panel-gap);
  }
  .desk {
    overflow: auto;
  }
  .desk section {
    padding: 12px 16px;
    border-bottom: 1px solid var(--line);
  }
  .clients {
    overflow: auto;
    padding-top: 8px;
  }
  h2 {
    font-size: var(--size-table);
    line-height: 16px;
    font-weight: 600;
  }
  .note {
    margin-top: 8px;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  ol {
    margin-top: 4px;
    font-size: var(--size-table);
    line-height: 18px;
  }
  .lines {
    padding: 4px 16px 16px;
  }
  li {
    display: grid;
    grid-template-columns: 56px minmax(0, 1fr);
    gap: 4px;
  }
  .lines .failed,
  .lines .error,
  .lines .crashed {
    color: var(--lost-text);
  }
  .lines .recovered {
    color: var(--ok-text);
  }
  .often {
    margin-left: 8px;
    color: var(--text-3);
  }
  .clients:focus-visible {
    outline-offset: -2px;
  }
  b {
    font-weight: 500;
    color: var(--text-3);
  }
</style>
