<!--
  The report after an incident: its cause, the time to notice, diagnose and fix it, and the signs that pointed to it.
-->
<script lang="ts">
  import {
    areClientsHealthy,
    incidentCauses,
    formatCauseOrRepair,
    type IncidentReport,
    describeIncidentOutcome,
  } from '../../../main/contract/incident-views.ts';
  import { incidentLessonText } from '../../../main/rehearsal/timeline/incident-lesson.ts';
  import { timeSinceFailureText } from './incident-words.ts';
  import Outcome from '../../ui/Outcome.svelte';
  import Tiles, { type MetricTile } from '../../ui/Tiles.svelte';

  type Props = { report: IncidentReport; onseek: (atMs: number) => void };
  const { report, onseek }: Props = $props();

  const { onCall } = $derived(report);
  const said = $derived(onCall?.diagnoses.at(-1));
  const isWell = $derived(areClientsHealthy(report) && (onCall === null || onCall.diagnosedAtMs !== null));
  const lesson = $derived(incidentLessonText(report));
  const after = (atMs: number | null | undefined): string | null => timeSinceFailureText(report, atMs ?? null);
  const tiles = $derived<readonly MetricTile[]>([
    {
      label: 'First symptom',
      value: after(report.feltAtMs) ?? 'never',
      tip: 'Time since the failure, by the clients’ own records',
    },
    ...(onCall === null
      ? []
      : [
          { label: 'Noticed', value: after(onCall.noticedAtMs) ?? 'never' },
          { label: 'Right diagnosis', value: after(onCall.diagnosedAtMs) ?? 'never' },
        ]),
    {
      label: 'Fixed',
      value: after(report.wellAtMs) ?? (areClientsHealthy(report) ? 'in time' : 'never'),
      tip: 'When the clients had fully recovered, by their own records',
    },
  ]);
</script>

<section aria-label="The incident">
  <Outcome
    {isWell}
    word={describeIncidentOutcome(report)}
    text={formatCauseOrRepair(incidentCauses[report.cause], report.at)}
  />
  <div class="told">
    <div>
      <Tiles label="Time since the failure" {tiles} />
      {#if lesson !== null}<p class="lesson">{lesson}</p>{/if}
      {#if said !== undefined && onCall?.diagnosedAtMs === null}
        <p>Your diagnosis: {formatCauseOrRepair(incidentCauses[said.cause], [said.place])}.</p>
      {/if}
      <p class="why">{report.why}</p>
      <p class="why"><b>Fix</b> {report.cure}</p>
    </div>
    <div>
      <h2>Signs of the cause</h2>
      <ul>
        {#each report.signals as signal (signal.sees)}
          <li>
            {#if signal.atMs !== null}{@const atMs = signal.atMs}
              <button type="button" onclick={() => onseek(atMs)}>after {after(atMs)}</button>
            {:else}<span class="never">not this time</span>{/if}
            <div>
              <b>{signal.sees}</b>
              <span>{signal.screen}</span>
              {#if signal.command}<span><i>Kafka’s tools</i> {signal.command}</span>{/if}
              {#if signal.metric}<span><i>Metrics</i> {signal.metric}</span>{/if}
            </div>
          </li>
        {/each}
      </ul>
    </div>
  </div>
</section>

<style>
  section {
    flex: none;
    background: var(--surface-1);
  }
  .told {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(0, 1fr);
    gap: 0 24px;
    padding: 0 16px 10px 0;
  }
  h2 {
    margin-top: 8px;
    font-size: var(--size-table);
    line-height: 16px;
    font-weight: 600;
  }
  .told p {
    margin: 6px 0 0 16px;
    max-width: 72ch;
  }
  .lesson {
    font-weight: 550;
  }
  .why {
    font-size: var(--size-table);
    line-height: 18px;
    color: var(--text-2);
  }
  li {
    display: grid;
    grid-template-columns: 88px minmax(0, 1fr);
    gap: 8px;
    margin-top: 4px;
    font-size: var(--size-table);
    line-height: 16px;
  }
  li span {
    display: block;
    color: var(--text-2);
  }
  li i {
    font-style: normal;
    color: var(--text-3);
  }
  li b {
    font-weight: 500;
  }
  button {
    justify-self: start;
    align-self: start;
    color: var(--accent-text);
    font-variant-numeric: tabular-nums;
  }
  .never {
    color: var(--text-3);
  }
</style>
