<!--
  Details of the selected burst (related events shown as one row): the events' descriptions and a link to the cause.
-->
<script lang="ts">
  import CornerLeftUp from '@lucide/svelte/icons/corner-left-up';
  import { getModel, getPage } from '../../../state/context.ts';
  import type { EventBurst } from '../../../state/bursts.ts';
  import { formatTimestamp } from '../../../text/date-time.ts';
  import { formatCount } from '../../../text/format.ts';
  import { eventFamilyOf, describeJournalEvent } from '../../../../main/results/timeline/journal-sentences.ts';
  import CloseButton from '../../../ui/CloseButton.svelte';

  const { burst }: { burst: EventBurst } = $props();
  const { screen } = getPage();
  const model = getModel();

  const sentencesShownMax = 60;
  const first = $derived(burst.events[0]);
  const cause = $derived(
    first.cause === null ? null : (model.current.events.find((event) => event.id === first.cause) ?? null),
  );
</script>

<aside class="details" aria-label="Selected event">
  <header>
    <span class="caption mono">{first.id}{burst.events.length > 1 ? ` … ${burst.events.at(-1)?.id ?? ''}` : ''}</span>
    <time class="caption">{formatTimestamp(first.wallMs)}</time>
    <CloseButton label="Close details" onclick={() => (screen.selectedEvent = null)} />
  </header>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul tabindex="0" aria-label="Descriptions">
    {#each burst.events.slice(0, sentencesShownMax) as event (event.id)}<li>{describeJournalEvent(event)}</li>{/each}
    {#if burst.events.length > sentencesShownMax}
      <li class="caption">The first {sentencesShownMax} of {formatCount(burst.events.length)}.</li>
    {/if}
  </ul>
  <footer>
    {#if cause}
      <button type="button" class="cause" onclick={() => screen.revealEvent(cause.id, eventFamilyOf(cause))}>
        <CornerLeftUp size={14} /><span class="truncate">Because: {describeJournalEvent(cause)}</span>
      </button>
    {:else if first.cause !== null}
      <span class="caption">Caused by {first.cause}</span>
    {:else if first.source === 'observer'}
      <span class="caption">Detected between two polls. Kafka does not report the cause to clients.</span>
    {:else}
      <span class="caption">No recorded cause.</span>
    {/if}
  </footer>
</aside>

<style>
  .details {
    display: flex;
    flex-direction: column;
    flex: none;
    max-height: 40%;
    border-top: 1px solid var(--line-strong);
    background: var(--surface-2);
  }
  header {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 4px 4px 0 12px;
  }
  header time {
    flex: 1;
    text-align: right;
  }
  ul {
    min-height: 0;
    overflow-y: auto;
    padding: 0 12px 4px;
    font-size: var(--size-table);
    line-height: 17px;
  }
  footer {
    flex: none;
    padding: 2px 8px 8px;
    min-width: 0;
  }
  footer .caption {
    padding: 0 4px;
  }
  .cause {
    display: flex;
    align-items: center;
    gap: 6px;
    max-width: 100%;
    height: 24px;
    padding: 0 6px 0 4px;
    border-radius: var(--radius-control);
    color: var(--accent-text);
    font-size: var(--size-table);
    font-weight: 500;
  }
  .cause:hover {
    background: var(--surface-3);
  }
</style>
