<!-- The user's producers with their verdicts: those with a real loss first, and then the weakest. -->
<script lang="ts">
  import { outcomeTones } from '../../../state/status-styles.ts';
  import Card from '../../../ui/Card.svelte';
  import Chip from '../../../ui/Chip.svelte';
  import { formatAcks, formatWriter } from '../../topics/active-producers/producer-totals.ts';
  import { writeCaseHeadline } from './case-words.ts';
  import type { ProducerCase } from './producer-cases.ts';

  type Props = {
    cases: readonly ProducerCase[];
    selected: ProducerCase | undefined;
    isOutdated: boolean;
    onselect: (chosen: ProducerCase) => void;
  };
  const { cases, selected, isOutdated, onselect }: Props = $props();
</script>

<Card label="Your producers">
  <table class="plain-table">
    <thead>
      <tr>
        <th scope="col">Producer</th>
        <th scope="col">Topic</th>
        <th scope="col">Library</th>
        <th scope="col">Seen by the brokers</th>
        <th scope="col">If a leader fails</th>
      </tr>
    </thead>
    <tbody>
      {#each cases as row (row.producer.key)}
        {const { topic, libraryTitle, acks, isIdempotent, isConnected, runCount, verdict } = $derived(row.producer)}
        {const isProven = $derived(row.loss !== null && writeCaseHeadline(row).tone === 'ok')}
        <tr class={{ selected: row === selected }}>
          <th scope="row">
            <label>
              <input type="radio" name="producer" checked={row === selected} onclick={() => onselect(row)} />
              <span>
                {formatWriter(row.producer)}
                {#if runCount > 1}
                  <small>{runCount} short runs</small>
                {:else if !isConnected}
                  <small>
                    {row.producer.hasExited ? 'exited' : 'disconnected'}
                  </small>
                {/if}
              </span>
            </label>
          </th>
          <td class="topic">{topic}</td>
          <td class="library">{libraryTitle ?? 'unknown'}</td>
          <td class="seen mono">acks={formatAcks(acks)}{isIdempotent ? ', idempotent' : ''}</td>
          <td class="verdict">
            <Chip
              tone={isOutdated ? 'plain' : outcomeTones[verdict.outcome]}
              tip="{verdict.reason} {verdict.condition ?? ''}"
            >
              {isProven ? 'Fixed and proven' : verdict.label}
            </Chip>
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
</Card>

<style>
  table {
    margin: -6px 0;
    font-size: var(--size-body);
  }
  tbody :is(th, td) {
    padding-block: 6px;
  }
  tbody tr {
    position: relative;
  }
  .selected {
    background: var(--accent-soft);
  }
  /* The label covers its row, so that a click anywhere selects the producer. */
  label::after {
    content: '';
    position: absolute;
    inset: 0;
  }
  tbody tr:last-child > * {
    border-bottom: 0;
  }
  label {
    display: flex;
    align-items: center;
    gap: 8px;
    font-weight: 600;
    cursor: pointer;
  }
  input {
    flex: none;
    margin: 0;
  }
  label,
  .topic {
    overflow-wrap: anywhere;
  }
  small {
    font-size: var(--size-table);
    font-weight: 400;
    color: var(--text-2);
    white-space: nowrap;
  }
  .library {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .verdict > :global(*),
  input {
    position: relative;
    z-index: 1;
  }
  @media (min-width: 1300px) {
    .seen {
      white-space: nowrap;
    }
  }
</style>
