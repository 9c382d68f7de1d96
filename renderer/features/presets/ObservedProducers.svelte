<!-- The producers that the brokers have seen, weakest first, with their verdicts and the losses that they really had. -->
<script lang="ts">
  import type { ObservedProducer } from '../../../main/contract/observed-producers.ts';
  import { listResults } from '../../../main/contract/stored-results.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import type { PolledRequestState } from '../../state/polled.svelte.ts';
  import { searchTabId } from '../../state/topic-search.svelte.ts';
  import { plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import Card from '../../ui/Card.svelte';
  import Chip from '../../ui/Chip.svelte';
  import PollNotice from '../../ui/PollNotice.svelte';
  import { formatAcks, formatClientId } from '../producers/producer-writes.ts';
  import { findLatestLoss, labelLoss } from './producer-losses.ts';

  type Props = {
    observed: PolledRequestState<readonly ObservedProducer[]> | null;
    selected: ObservedProducer | undefined;
    onselect: (producer: ObservedProducer) => void;
  };
  const { observed, selected, onselect }: Props = $props();
  const { router } = getPage();
  const model = getModel();

  const foldedRowsMax = 4;
  const tones = { loses: 'lost', unknown: 'plain', duplicates: 'degraded', keeps: 'ok' } as const;
  let showsAll = $state(false);
  const producers = $derived(observed?.value ?? []);
  const rows = $derived(producers.filter((each, index) => showsAll || index < foldedRowsMax || each === selected));
  const results = $derived(listResults(model.current.facts));
  const isIdShared = ({ key, clientId, topic }: ObservedProducer): boolean =>
    producers.some((each) => each.key !== key && each.clientId === clientId && each.topic === topic);
</script>

{#snippet paste()}<a href={router.href('producers', ['check'])}>paste its configuration</a>{/snippet}

<Card label="Your producers">
  {#if observed}<PollNotice polled={observed} />{/if}
  {#if observed === null}
    <p>
      {model.current.facts.external ? 'A connected cluster does not report its' : 'These brokers do not report their'}
      producers. To get a verdict on your producer, {@render paste()}.
    </p>
  {:else if producers.length > 0}
    <table class="plain-table">
      <thead>
        <tr>
          <th scope="col">Your producers</th>
          <th scope="col">Topic</th>
          <th scope="col">Seen by the brokers</th>
          <th scope="col" colspan="2">If a leader fails</th>
        </tr>
      </thead>
      <tbody>
        {#each rows as producer (producer.key)}
          {@const { key, topic, verdict } = producer}
          {@const loss = findLatestLoss(producer, results)}
          {@const isUncertain = observed.isOutdated || (verdict.outcome === 'keeps' && verdict.condition !== null)}
          <tr>
            <th scope="row">
              <label data-tip={producer.software}>
                <input
                  type="radio"
                  name="producer"
                  checked={producer === selected}
                  onclick={() => onselect(producer)}
                />
                <span
                  >{formatClientId(producer.clientId)}
                  {#if !producer.isConnected}<small>disconnected</small>{/if}</span
                >
              </label>
            </th>
            <td class="topic">
              {topic}
              <small
                >{producer.replicas === 1
                  ? '1 replica'
                  : `minimum ISR ${producer.minInSyncReplicas ?? 'unknown'}`}</small
              >
            </td>
            <td class="seen">
              <span class="mono">acks={formatAcks(producer.acks)}</span>, {producer.isIdempotent
                ? 'idempotent'
                : 'not idempotent'}
            </td>
            <td>
              <div class="verdict">
                <Chip tone={isUncertain ? 'plain' : tones[verdict.outcome]} tip={verdict.reason}>{verdict.label}</Chip>
                {#if loss}
                  <a href={router.href('cluster', [], { result: String(loss.startWallMs) })}
                    >{labelLoss(loss, verdict.outcome, isIdShared(producer))}</a
                  >
                {/if}
              </div>
              {#if verdict.condition}<p class="condition">{verdict.condition}</p>{/if}
            </td>
            <td class="end">
              <a href={router.href('topics', [topic], { tab: searchTabId, producer: key })}>Find what breaks it</a>
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if producers.length > foldedRowsMax}
      <div>
        <Button size="small" look="quiet" aria-expanded={showsAll} onclick={() => (showsAll = !showsAll)}>
          {showsAll ? 'Show only the weakest' : `Show all ${plural(producers.length, 'producer')}`}
        </Button>
      </div>
    {/if}
  {:else if observed.value}
    <p>Your producer appears here with a verdict when it writes to this cluster. You can also {@render paste()}.</p>
  {:else if observed.refusal === null}
    <p>Loading your producers…</p>
  {/if}
</Card>

<style>
  p {
    color: var(--text-2);
  }
  table {
    margin: -6px 0;
    font-size: var(--size-body);
  }
  tbody :is(th, td) {
    padding-block: 7px;
  }
  tr > :first-child {
    padding-left: 0;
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
    color: var(--text-3);
    white-space: nowrap;
  }
  .verdict {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 8px;
  }
  .condition {
    max-width: 60ch;
    margin-top: 4px;
    font-size: var(--size-table);
    color: var(--degraded-text);
    white-space: normal;
  }
  td a:not(:hover) {
    text-decoration: none;
  }
  .end {
    padding-right: 0;
  }
  @media (min-width: 960px) {
    .seen,
    .end {
      white-space: nowrap;
    }
  }
</style>
