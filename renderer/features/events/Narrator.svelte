<!-- A banner with the cluster's current state and the latest significant event. -->
<script lang="ts">
  import { getModel, getPage } from '../../state/context.ts';
  import { eventTimeMs } from '../../state/bursts.ts';
  import { buildClusterStatusSummary } from './headline.ts';
  import { describeLatestEvent } from './narrator.ts';
  import { formatTimestamp } from '../../text/date-time.ts';
  import { formatAge } from '../../text/format.ts';
  import { eventFamilyOf } from '../../../main/rehearsal/timeline/journal-sentences.ts';
  import Button from '../../ui/Button.svelte';

  const { cluster, screen } = getPage();
  const model = getModel();
  const headline = $derived(buildClusterStatusSummary(model.current, cluster.extrapolatedMs));
  const narration = $derived(describeLatestEvent(model.current.events));
  const ageMs = $derived(narration === null ? 0 : cluster.engineNowMs - eventTimeMs(narration.event));
</script>

<div class="narrator {headline.tone}">
  <span class="mark" aria-hidden="true"></span>
  <strong aria-hidden="true">{headline.sentence}</strong>
  <span class="visually-hidden" role="status">{headline.screenReaderText ?? headline.sentence}</span>
  {#if narration}
    <p aria-live="polite">{narration.sentence}</p>
    <span class="caption age" data-tip={formatTimestamp(narration.event.wallMs)}>{formatAge(ageMs)}</span>
    <Button
      look="quiet"
      size="small"
      onclick={() => screen.revealEvent(narration.event.id, eventFamilyOf(narration.event))}>Show in events</Button
    >
  {/if}
</div>

<style>
  .narrator {
    --tone: var(--line-strong);
    display: flex;
    align-items: center;
    gap: 10px;
    min-height: 36px;
    flex: none;
    padding: 0 8px 0 0;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
  .bad {
    --tone: var(--lost);
  }
  .warn {
    --tone: var(--degraded);
  }
  .good {
    --tone: var(--ok);
  }
  .mark {
    width: 3px;
    align-self: stretch;
    background: var(--tone);
  }
  strong {
    flex: 0 1 auto;
    min-width: 0;
    font-size: var(--size-headline);
    line-height: 17px;
    font-weight: 500;
  }
  p {
    flex: 1 1 0;
    min-width: 20%;
    padding: 2px 0;
    line-height: 15px;
    overflow-wrap: anywhere;
    font-size: var(--size-table);
    color: var(--text-2);
    text-align: right;
  }
  .age {
    white-space: nowrap;
  }
</style>
