<!--
  The detailed results of a drill run, such as per-client counts, election timings, expectations and lost records.
-->
<script lang="ts">
  import type { DrillVerdict } from '../../../../main/contract/drill-views.ts';
  import { formatCount } from '../../../text/format.ts';
  import {
    extractCopierMeasures,
    formatMeasureLabel,
    sumRecordCounts,
  } from '../../../../main/results/words/measure-words.ts';
  import { classifyElection } from '../../../../main/results/episodes/episode-words.ts';
  import { measureElection } from '../../../../main/results/timeline/election-durations.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { formatCheckedValue, formatPauseLength } from '../../../../main/results/words/claim-figures.ts';

  type Props = { verdict: DrillVerdict; onseek?: (atMs: number) => void };
  const { verdict, onseek }: Props = $props();

  const lostShownMax = 20;
  const violationsShownMax = 10;

  /** Numeric column headers and their tooltips. */
  const producerHeaders = {
    Acknowledged: 'Records that were acknowledged to the producer',
    Failed: 'Records that the producer reported as failed',
    Lost: 'Acknowledged, and missing when the logs were read back',
    Duplicated: 'Additional copies of a record in the log',
    'Out of send order': 'Records stored in a partition after a record that was sent later',
    'Paused or slow for': 'Longest time that a partition’s records waited for a response or failed, after the fault',
    p99: 'From send to acknowledgement, 99th percentile',
  };
  const groupHeaders = {
    Read: 'Records delivered to the members, including repeated deliveries',
    'Read again': 'Records that the group had already received',
    'Highest lag': 'Records that the group had not read yet, after the fault',
    'Drained in': 'Time from the peak lag until almost no lag was left',
    'Reads paused for': 'Longest time that a partition was offline, or had new records and the group read none',
    Rebalances: 'Rebalances after the first disruption',
    Moved: 'Partitions that moved to another member',
    'Unassigned for': 'Longest time that a partition had no member',
  };
  const copierHeaders = {
    Copies: 'Records in its output, read with read_committed',
    'Not copied': 'Input records that are missing from the output',
    'Extra copies': 'Additional copies of the same record',
    'Processed again': 'Records whose side effect outside Kafka happened more than once',
    Fenced: 'Processes that were fenced because another one had taken over',
    Paused: 'Longest time in which it waited for a partition and copied nothing from it',
  };
  const electionHeaders = {
    Epoch: 'Leader epoch, or the quorum epoch for a controller election',
    Noticed: 'From the fault until the broker was fenced, or a voter detected the loss of the active controller',
    Repair: 'No leader could be elected until a broker or a link was repaired',
    Vote: 'Until a new active controller was elected',
    Metadata: 'Until the new leader acted on the decision',
    'Next write':
      'Until a producer got its first response from the new leader, including any time in which it sent nothing',
    Refused: 'The new leader rejected writes with NOT_ENOUGH_REPLICAS',
    Total: 'From the fault to the first acknowledgement',
  };

  const copiers = $derived(extractCopierMeasures(verdict.measures));
  const ms = (value: number | null): string => (value === null ? '—' : `${formatCount(Math.round(value))} ms`);
</script>

{#snippet firstOf(shown: number, total: number)}
  {#if total > shown}<span class="because">first {shown} of {formatCount(total)}</span>{/if}
{/snippet}

{#snippet heads(tips: Readonly<Record<string, string>>)}
  {#each Object.entries(tips) as [head, tip] (head)}<th scope="col" class="end" data-tip={tip}>{head}</th>{/each}
{/snippet}

<section class="evidence" aria-label="Evidence">
  {#if verdict.producers.length > 0}
    <h2>Producers</h2>
    <table>
      <thead>
        <tr>
          <th scope="col">Producer</th>
          <th scope="col">acks</th>
          {@render heads(producerHeaders)}
        </tr>
      </thead>
      <tbody>
        {#each verdict.producers as each (each.producer)}
          {const counts = $derived(sumRecordCounts([each], verdict.measures))}
          <tr>
            <th scope="row">{each.producer} <span class="because">{each.preset}</span></th>
            <td>{each.acks}</td>
            <td class="end">{formatCount(each.acknowledged)}</td>
            <td class="end">{formatCount(each.failed)}</td>
            <td class={['end', { bad: each.lost > 0 }]}>{formatCount(counts.lost)}</td>
            <td class={['end', { degraded: each.duplicated > 0 }]}>{formatCount(counts.duplicated)}</td>
            <td class={['end', { degraded: each.reordered > 0 }]}>{formatCount(counts.reordered)}</td>
            <td class="end">{formatPauseLength(verdict, `writesUnavailableMs.${each.producer}`)}</td>
            <td class="end">{ms(each.latencyP99Ms)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}

  {#if verdict.groups.length > 0}
    <h2>Groups</h2>
    <table>
      <thead>
        <tr>
          <th scope="col">Group</th>
          {@render heads(groupHeaders)}
        </tr>
      </thead>
      <tbody>
        {#each verdict.groups as each (each.group)}
          <tr>
            <th scope="row">{each.group} <span class="because">{each.assignor}</span></th>
            <td class="end">{formatCount(each.consumed)}</td>
            <td class="end">{formatCount(each.deliveredAgain)}</td>
            <td class="end">{formatCount(each.maxLag)}</td>
            <td class="end">{ms(each.drainMs)}</td>
            <td class="end">{formatPauseLength(verdict, `readsUnavailableMs.${each.group}`)}</td>
            <td class="end">{each.rebalances}</td>
            <td class="end">{each.partitionsMoved}</td>
            <td class="end">{ms(each.unownedMs)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}

  {#if copiers.length > 0}
    <h2>Copy programs</h2>
    <table>
      <thead>
        <tr>
          <th scope="col">Program</th>
          {@render heads(copierHeaders)}
        </tr>
      </thead>
      <tbody>
        {#each copiers as each (each.client)}
          <tr>
            <th scope="row">{each.client}</th>
            <td class="end">{formatCount(each.copies)}</td>
            <td class={['end', { bad: (each.copiesLost ?? 0) > 0 }]}>{formatCount(each.copiesLost)}</td>
            <td class={['end', { degraded: (each.copiesDuplicated ?? 0) > 0 }]}>
              {formatCount(each.copiesDuplicated)}
            </td>
            <td class={['end', { degraded: (each.workedAgain ?? 0) > 0 }]}>{formatCount(each.workedAgain)}</td>
            <td class="end">{formatCount(each.fenced)}</td>
            <td class="end">{formatPauseLength(verdict, `copiesUnavailableMs.${each.client}`)}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}

  {#if verdict.elections.length > 0}
    <h2>Election timing</h2>
    <table>
      <thead>
        <tr>
          <th scope="col">Partition or quorum</th>
          <th scope="col">Leader</th>
          {@render heads(electionHeaders)}
          <th scope="col" class="end">Elected at</th>
        </tr>
      </thead>
      <tbody>
        {#each verdict.elections as each (`${each.of}-${each.epoch}`)}
          {const phases = $derived(measureElection(each))}
          {const kind = $derived(classifyElection(each, verdict.episodes))}
          <tr>
            <th scope="row">{each.of}</th>
            <td>{each.of === 'quorum' ? 'Node' : 'Broker'} {each.leader}{kind === 'clean' ? '' : `, ${kind}`}</td>
            <td class="end">{each.epoch}</td>
            <td class="end">{ms(phases.detectionMs)}</td>
            <td class="end">{ms(phases.repairMs)}</td>
            <td class="end">{ms(phases.voteMs)}</td>
            <td class="end">{ms(phases.metadataMs)}</td>
            <td class="end">{ms(phases.discoveryMs)}</td>
            <td class="end">{ms(phases.refusedMs)}</td>
            <td class="end">{ms(each.totalMs)}</td>
            <td class="end">
              {#if onseek}
                <button type="button" class="link" onclick={() => onseek(each.decidedAtMs)}>
                  {(each.decidedAtMs / 1000).toFixed(1)} s
                </button>
              {:else}
                {(each.decidedAtMs / 1000).toFixed(1)} s
              {/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}

  <h2>Expectations</h2>
  <ul class="expectations">
    {#each verdict.expectations as each (each.measure)}
      <li>
        <StateGlyph shape={each.passed ? 'disc' : 'cross'} tone={each.passed ? 'muted' : 'lost'} />
        <span>{formatMeasureLabel(each.measure)}</span>
        <strong>{formatCheckedValue(verdict, each.measure, each.actual)}</strong>
        <span class="because">{each.passed ? 'as expected:' : 'expected'} {each.expected}</span>
      </li>
    {/each}
  </ul>

  {#if verdict.lostRecords.length > 0}
    {const lost = $derived(verdict.producers.reduce((sum, producer) => sum + (producer.lost ?? 0), 0))}
    <h2>Lost records {@render firstOf(lostShownMax, lost)}</h2>
    <ul class="lost-list">
      {#each verdict.lostRecords.slice(0, lostShownMax) as each (`${each.producer}-${each.number}`)}
        <li>
          {each.producer} #{each.number}, {each.topic}-{each.partition} offset {each.offset ?? '?'}, acknowledged at
          {#if onseek}
            <button type="button" class="link" onclick={() => onseek(each.acknowledgedAtMs)}>
              {(each.acknowledgedAtMs / 1000).toFixed(2)} s
            </button>
          {:else}
            {(each.acknowledgedAtMs / 1000).toFixed(2)} s
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
  {#if verdict.violations.length > 0}
    <h2>Violated guarantees {@render firstOf(violationsShownMax, verdict.measures['violations'] ?? 0)}</h2>
    <ul class="lost-list">
      {#each verdict.violations.slice(0, violationsShownMax) as violation, index (index)}<li>{violation}</li>{/each}
    </ul>
  {/if}
</section>

<style>
  .evidence {
    padding: 0 16px 16px;
    font-size: var(--size-table);
    line-height: 16px;
  }
  h2 {
    margin-top: 12px;
    font-size: var(--size-table);
    line-height: 20px;
    font-weight: 600;
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 4px 10px 4px 0;
    text-align: left;
    border-bottom: 1px solid var(--line);
    white-space: nowrap;
  }
  thead th {
    font-size: var(--size-caption);
    font-weight: 500;
    color: var(--text-2);
  }
  tbody th {
    font-weight: 500;
  }
  .end {
    text-align: right;
  }
  .bad {
    color: var(--lost-text);
    font-weight: 600;
  }
  .degraded {
    color: var(--degraded-text);
    font-weight: 600;
  }
  .because {
    color: var(--text-2);
    font-weight: 400;
  }
  .expectations li {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 2px 0;
  }
  .lost-list li {
    padding: 1px 0;
    color: var(--text-2);
  }
  .link {
    color: var(--accent-text);
    text-decoration: underline;
    border-radius: 2px;
  }
</style>
