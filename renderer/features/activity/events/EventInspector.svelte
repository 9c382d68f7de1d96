<!-- Details of one event: its description, its chain of causes, its effects and its raw fields. -->
<script lang="ts">
  import type { JournalEvent } from '../../../../main/contract/views.ts';
  import { formatDateTime } from '../../../text/date-time.ts';
  import { formatCount, formatDuration } from '../../../text/format.ts';
  import { eventStyleOf, describeJournalEvent } from '../../../../main/results/timeline/journal-sentences.ts';
  import { eventTimeMs } from '../../../state/bursts.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import KeyValueList from '../../../ui/KeyValueList.svelte';
  import { traceEventCauses } from './event-filter.ts';

  type Props = {
    event: JournalEvent;
    events: readonly JournalEvent[];
    /** The events that share a row of the list with `event`, including itself. */
    grouped: readonly JournalEvent[];
    onjump: (id: string) => void;
    onclose: () => void;
  };
  const { event, events, grouped, onjump, onclose }: Props = $props();

  const effectsMax = 50;
  const chain = $derived(traceEventCauses(event, events));
  const rootEvent = $derived(chain.at(-1) ?? event);
  const effects = $derived(events.filter((other) => other.cause === event.id));
  const fields = $derived(
    Object.entries(event.entry)
      .filter(([name]) => name !== 'kind')
      .map(([key, value]) => ({
        key,
        value: typeof value === 'string' ? value : JSON.stringify(value),
        mono: true,
      })),
  );
</script>

<aside aria-label="Selected event">
  <PanelHead title={eventStyleOf(event.entry).label}>
    {#snippet facts()}<span class="caption mono truncate">id {event.id}</span>{/snippet}
    {#snippet actions()}
      <CopyButton text={JSON.stringify(event, null, 2)} label="Copy as JSON" />
      <CloseButton label="Close details" onclick={onclose} />
    {/snippet}
  </PanelHead>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0" role="region" aria-label="Event details">
    <p class="sentence">{describeJournalEvent(event)}</p>
    <section>
      <h3>Cause</h3>
      {#if chain.length === 1}
        <p class="caption">
          {event.cause === null ? 'No recorded cause.' : `Caused by ${event.cause}`}
        </p>
      {:else}
        <ol>
          {#each chain.slice(1) as cause (cause.id)}
            <li>
              <button type="button" onclick={() => onjump(cause.id)}>
                <span>{describeJournalEvent(cause)}</span>
                <small>
                  {formatDuration(Math.max(0, eventTimeMs(event) - eventTimeMs(cause)))} before · recorded by
                  {cause.source}
                </small>
              </button>
            </li>
          {/each}
          {#if rootEvent.cause !== null}<li class="caption">Caused by {rootEvent.cause}</li>{/if}
        </ol>
      {/if}
    </section>
    {#if effects.length > 0}
      <section>
        <h3>Effects</h3>
        <ol>
          {#each effects.slice(0, effectsMax) as effect (effect.id)}
            <li>
              <button type="button" onclick={() => onjump(effect.id)}>
                <span>{describeJournalEvent(effect)}</span>
                <small>
                  {formatDuration(Math.max(0, eventTimeMs(effect) - eventTimeMs(event)))} after · recorded by
                  {effect.source}
                </small>
              </button>
            </li>
          {/each}
        </ol>
        {#if effects.length > effectsMax}
          <p class="caption">The first {effectsMax} of {formatCount(effects.length)}.</p>
        {/if}
      </section>
    {/if}
    <section>
      <h3>Fields</h3>
      <KeyValueList
        entries={[
          { key: 'kind', value: event.entry.kind, mono: true },
          ...fields,
          { key: 'source', value: event.source, mono: true },
          { key: 'wall clock', value: formatDateTime(event.wallMs) },
          { key: 'monotonic', value: `${event.monotonicMs.toFixed(1)} ms` },
        ]}
      />
    </section>
    {#if grouped.length > 1}
      <section>
        <h3>{formatCount(grouped.length)} events in this row</h3>
        <ol>
          {#each grouped as other (other.id)}
            <li>
              <button type="button" aria-current={other === event} onclick={() => onjump(other.id)}>
                {describeJournalEvent(other)}
              </button>
            </li>
          {/each}
        </ol>
      </section>
    {/if}
  </div>
</aside>

<style>
  aside {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .body {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 12px;
    display: grid;
    gap: 16px;
    align-content: start;
  }
  .body:focus-visible {
    outline-offset: -2px;
  }
  .sentence {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 500;
  }
  h3 {
    margin-bottom: 4px;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 600;
    color: var(--text-3);
  }
  li button {
    display: grid;
    width: calc(100% + 16px);
    margin: 0 -8px;
    padding: 4px 8px;
    border-radius: var(--radius-control);
    text-align: left;
    font-size: var(--size-table);
    line-height: 16px;
  }
  li button:hover {
    background: var(--surface-2);
  }
  small {
    font-size: var(--size-caption);
    color: var(--text-3);
  }
</style>
