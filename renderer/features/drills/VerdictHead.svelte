<!--
  The summary of a verdict: the result and its reason, record counts, the user's predictions and the phases of the
  longest outage. The detailed evidence is shown below the timeline.
-->
<script lang="ts">
  import type { DrillVerdict } from '../../../main/contract/drill-views.ts';
  import { formatCount, formatDuration, unknown } from '../../text/format.ts';
  import { shortenedTimeoutsText } from '../../../main/rehearsal/timeline/measure-words.ts';
  import Outcome from '../../ui/Outcome.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import Tiles, { type MetricTile } from '../../ui/Tiles.svelte';
  import { findLongestElectionOutage } from './election-phases.ts';

  const { verdict }: { verdict: DrillVerdict } = $props();

  const measure = (name: string): number | null => verdict.measures[name] ?? null;
  const count = (name: string, label: string, tip: string): MetricTile => {
    const value = measure(name);
    return { label, value: formatCount(value), tip, tone: value !== null && value > 0 ? 'lost' : undefined };
  };
  const duration = (name: string): string => {
    const value = measure(name);
    return value === null ? unknown : formatDuration(value);
  };
  const ofProducers = (): readonly MetricTile[] => [
    {
      label: 'Acknowledged',
      value: formatCount(measure('acknowledged')),
      tip: 'Records that were acknowledged to producers',
    },
    ...((measure('failed') ?? 0) > 0 ? [count('failed', 'Failed', 'Reported as failed to the producer')] : []),
    count('lost', 'Lost', 'Acknowledged but missing when all logs were read back'),
    count('duplicated', 'Duplicated', 'In the log more than once'),
    count('reordered', 'Reordered', 'In a different order than sent'),
    {
      label: 'Longest wait',
      value: duration('writesUnavailableMs'),
      tip: 'Longest time in which records of a producer were not acknowledged, after the fault',
    },
  ];
  const ofPrograms = (): readonly MetricTile[] => [
    {
      label: 'Handled',
      value: formatCount(measure('handled')),
      tip: 'Records for which the program wrote a result, excluding those from before it was first seen working',
    },
    count('recordsLost', 'Lost', 'Records without a result'),
    count('recordsTwice', 'Handled twice', 'Records with more than one result'),
    count('standstills', 'Stalled', 'Times that the program stopped processing until it was restarted'),
  ];
  const hasPrograms = $derived(verdict.measures['handled'] !== undefined);
  const tiles = $derived<readonly MetricTile[]>([
    ...(hasPrograms ? ofPrograms() : []),
    ...(hasPrograms && verdict.producers.length === 0 ? [] : ofProducers()),
    ...(verdict.groups.length === 0
      ? []
      : [
          {
            label: 'Backlog unread for',
            value: duration('readsUnavailableMs'),
            tip: 'Longest time after the fault in which a partition had new records and its group read none',
          },
          {
            label: 'Highest lag',
            value: formatCount(measure('maxLag')),
            tip: `Records that a group had not read yet, after the fault${measure('drainMs') === null ? '' : `; drained in ${duration('drainMs')}`}. Kafka’s tools count from the last commit, which comes later`,
          },
        ]),
    ...(measure('isrRecoveryMs') === null
      ? []
      : [
          {
            label: 'ISR complete after',
            value: duration('isrRecoveryMs'),
            tip: 'From the first replica that left an ISR until all had returned',
          },
        ]),
  ]);
  const outage = $derived(findLongestElectionOutage(verdict));
  /** Show the drill's lesson only if the drill passed. An incident has its own report instead. */
  const lesson = $derived(verdict.passed && !verdict.incident ? verdict.teaches : undefined);
  const timeouts = $derived(shortenedTimeoutsText(verdict.shortTimeouts));
</script>

<section aria-label="Verdict" data-testid="verdict">
  <!-- Omit the outcome for an incident, because the incident report already shows it. -->
  {#if !verdict.incident}
    <Outcome isWell={verdict.passed} word={verdict.passed ? 'Passed' : 'Failed'} text={verdict.summary} />
  {/if}
  <Tiles label="Client results compared with the logs" {tiles} />
  {#if lesson !== undefined || timeouts !== null}
    <div class="lesson">
      {#if lesson !== undefined}<p><strong>{lesson}</strong></p>{/if}
      {#if timeouts !== null}<p class="because">{timeouts}</p>{/if}
    </div>
  {/if}
  {#if verdict.questions.length > 0 || outage !== null}<div class="why">
      {#if verdict.questions.length > 0}
        <dl>
          {#each verdict.questions as question (question.ask)}
            {@const isRight = question.predicted === question.actual}
            <div>
              <dt>{question.ask}</dt>
              <dd>
                {#if question.predicted !== null}
                  <StateGlyph shape={isRight ? 'disc' : 'half'} tone={isRight ? 'ok' : 'degraded'} size={10} />
                  {isRight ? 'Correct:' : `You predicted “${question.predicted}”. Actual:`}
                {/if}
                <strong>{question.actual}</strong> <span class="because">({question.because})</span>
              </dd>
            </div>
          {/each}
        </dl>
      {/if}
      {#if outage !== null}
        <figure>
          <figcaption>
            {outage.title}: {formatDuration(outage.ms)}
          </figcaption>
          <div class="bar" aria-hidden="true">
            {#each outage.phases as phase, index (phase.name)}
              <i class="p{index}" style:width="{(phase.ms / outage.ms) * 100}%"></i>
            {/each}
          </div>
          <ul>
            {#each outage.phases as phase, index (phase.name)}
              <li data-tip={phase.meaning}>
                <i class="p{index}" aria-hidden="true"></i><b>{phase.name}</b>
                {formatDuration(phase.ms)}
                {#if phase.setting !== null}<span class="mono because">{phase.setting}</span>{/if}
              </li>
            {/each}
          </ul>
        </figure>
      {/if}
    </div>{/if}
</section>

<style>
  .lesson {
    padding: 8px 16px;
    font-size: var(--size-table);
    line-height: 18px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .why {
    display: flex;
    flex-wrap: wrap;
    gap: 12px 32px;
    padding: 10px 16px;
    font-size: var(--size-table);
    line-height: 16px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  dl {
    display: grid;
    gap: 6px;
    flex: 1 1 380px;
    margin: 0;
  }
  dt {
    color: var(--text-2);
  }
  dd {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px;
    margin: 0;
  }
  strong,
  b {
    font-weight: 600;
  }
  .because {
    color: var(--text-2);
  }
  figure {
    flex: 1 1 380px;
    min-width: 0;
    margin: 0;
  }
  figcaption {
    margin-bottom: 4px;
    color: var(--text-2);
  }
  .bar {
    display: flex;
    height: 12px;
    margin-bottom: 6px;
  }
  /*
   * The width of each phase's bar is proportional to its duration. Keep the minimum width small, so that short phases
   * are not exaggerated.
   */
  .bar i {
    min-width: 1px;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 16px;
  }
  li {
    white-space: nowrap;
  }
  li i {
    display: inline-block;
    width: 10px;
    height: 10px;
    margin-right: 6px;
    vertical-align: -1px;
  }
  .p0 {
    background: var(--lost-soft);
    box-shadow: inset 0 -2px var(--lost);
  }
  .p1 {
    background: var(--frozen-soft);
    box-shadow: inset 0 -2px var(--frozen);
  }
  .p2 {
    background: var(--accent-soft);
    box-shadow: inset 0 -2px var(--accent);
  }
  .p3 {
    background: var(--ok-soft);
    box-shadow: inset 0 -2px var(--ok);
  }
  .p4 {
    background: var(--degraded-soft);
    box-shadow: inset 0 -2px var(--degraded);
  }
  .p6 {
    background: var(--surface-2);
    box-shadow: inset 0 -2px var(--line-strong);
  }
  .p5 {
    background: var(--surface-3);
    box-shadow: inset 0 -2px var(--text-3);
  }
</style>
