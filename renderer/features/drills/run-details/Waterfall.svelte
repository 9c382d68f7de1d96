<!--
  A waterfall chart with one row for each outage that a client had on a partition. A row shows the phases from the
  fault (or the first error, if the fault is unknown) until the client recovers or the run ends.
-->
<script lang="ts">
  import {
    type ClientObservedOutage,
    type OutagePhase,
    totalPhaseDurationMs,
    splitOutageIntoPhases,
    outagePhaseLabels,
  } from '../../../../main/results/timeline/waterfall.ts';
  import { formatDuration, unknownValueText } from '../../../text/format.ts';

  type Props = { outages: readonly ClientObservedOutage[]; lengthMs: number; onseek: (atMs: number) => void };
  const { outages, lengthMs, onseek }: Props = $props();

  /** Maximum number of rows. A caption reports any that are omitted. */
  const rowsMax = 60;
  const rows = $derived(
    outages.slice(0, rowsMax).map((outage) => ({ outage, phases: splitOutageIntoPhases(outage, lengthMs) })),
  );
  const longestMs = $derived(Math.max(1, ...rows.map(({ phases }) => totalPhaseDurationMs(phases))));
  const seconds = (atMs: number): string => `${(atMs / 1000).toFixed(2)} s`;
  const accessibleLabel = (phases: readonly OutagePhase[]): string =>
    phases
      .map(({ name, fromMs, toMs }) => `${outagePhaseLabels[name]} for ${formatDuration(toMs - fromMs)}`)
      .join(', ');
</script>

{#if rows.length > 0}
  <section>
    <h2>Client recovery</h2>
    <p class="legend" aria-hidden="true">
      {#each Object.entries(outagePhaseLabels) as [name, words] (name)}
        <span><i class={name}></i>{words}</span>
      {/each}
    </p>
    <div class="scroll">
      <table>
        <thead>
          <tr>
            <th scope="col">Client</th>
            <th scope="col">Partition</th>
            <th scope="col">First error</th>
            <th scope="col" class="end">Errors</th>
            <th scope="col" class="end">Metadata</th>
            <th scope="col" class="wide">From the fault or first error to recovery</th>
            <th scope="col" class="end">Duration</th>
            <th scope="col">Waited for</th>
          </tr>
        </thead>
        <tbody>
          {#each rows as { outage, phases } (`${outage.client} ${outage.partition} ${outage.errorAtMs}`)}
            {const begin = $derived(phases[0]?.fromMs ?? 0)}
            <tr>
              <th scope="row">{outage.client}</th>
              <td>{outage.partition}</td>
              <td>
                <button type="button" class="link" data-tip={outage.error} onclick={() => onseek(outage.errorAtMs)}>
                  {seconds(outage.errorAtMs)}
                </button>
              </td>
              <td class="end">{outage.errors}</td>
              <td class="end" data-tip="Metadata responses received during the outage; {outage.leaderText}">
                {outage.refreshes}
              </td>
              <td class="wide">
                <span class="bars" role="img" aria-label={accessibleLabel(phases)}>
                  {#each phases as phase (phase.name)}
                    <i
                      class={phase.name}
                      style:left="{((phase.fromMs - begin) / longestMs) * 100}%"
                      style:width="{Math.max(0.4, ((phase.toMs - phase.fromMs) / longestMs) * 100)}%"
                      data-tip="{outagePhaseLabels[phase.name]}: {formatDuration(
                        phase.toMs - phase.fromMs,
                      )}&#10;{seconds(phase.fromMs)} to {seconds(phase.toMs)}"
                    ></i>
                  {/each}
                </span>
              </td>
              <td class="end">
                {outage.recoveredAtMs === null ? 'never' : formatDuration(totalPhaseDurationMs(phases))}
              </td>
              <td>
                {#if outage.election}
                  {const { decidedAtMs, epoch, leader } = $derived(outage.election)}
                  <button type="button" class="link" onclick={() => onseek(decidedAtMs)}>
                    election of broker {leader}, epoch {epoch}
                  </button>
                {:else}
                  {unknownValueText}
                {/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
    {#if outages.length > rowsMax}<p class="caption">The first {rowsMax} of {outages.length}.</p>{/if}
  </section>
{/if}

<style>
  section {
    padding: 8px 16px 12px;
    border-top: 1px solid var(--line);
  }
  h2 {
    font-size: var(--size-table);
    line-height: 24px;
    font-weight: 600;
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 16px;
    padding-bottom: 4px;
    font-size: var(--size-caption);
    color: var(--text-2);
  }
  .legend i {
    display: inline-block;
    width: 14px;
    height: 10px;
    margin-right: 6px;
    vertical-align: -1px;
  }
  .scroll {
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--size-table);
  }
  th,
  td {
    height: 26px;
    padding: 0 12px 0 0;
    border-bottom: 1px solid var(--line);
    text-align: left;
    font-weight: 400;
    white-space: nowrap;
  }
  thead th {
    font-size: var(--size-caption);
    font-weight: 500;
    color: var(--text-3);
  }
  .end {
    text-align: right;
  }
  .wide {
    width: 50%;
    min-width: 220px;
  }
  .bars {
    position: relative;
    display: block;
    height: 14px;
  }
  .bars i {
    position: absolute;
    inset-block: 0;
  }
  /* Some phases have a dashed border or a striped fill, so that they differ in more than color. */
  i {
    box-sizing: border-box;
    border: 1px solid transparent;
    border-radius: 2px;
  }
  .unnoticed {
    border-color: var(--text-3);
    background: var(--surface-3);
  }
  .deciding {
    border-color: var(--lost);
    background: repeating-linear-gradient(135deg, var(--lost-soft) 0 4px, transparent 4px 8px);
  }
  .learning {
    border-color: var(--degraded);
    border-style: dashed;
  }
  .unanswered {
    border-color: var(--degraded);
    background: var(--degraded-soft);
  }
  .refused {
    border-color: var(--lost);
    background: var(--lost-soft);
  }
  .writing {
    background: var(--degraded);
  }
  .link {
    color: var(--accent-text);
    text-align: left;
  }
  .link:hover {
    text-decoration: underline;
  }
  .caption {
    padding-top: 6px;
  }
</style>
