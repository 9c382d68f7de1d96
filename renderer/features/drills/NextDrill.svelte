<!--
  Suggests what to do after a drill (a scripted failure scenario) has finished: the next drill in the tutorial or, if
  there is none, a troubleshooting exercise.
-->
<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import type { DrillRunRecord, DrillSummary } from '../../../main/contract/drill-views.ts';
  import { suggestNextDrill } from '../../../main/course/next-step.ts';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';

  const { run, library }: { run: DrillRunRecord; library: readonly DrillSummary[] } = $props();
  const { router } = getPage();

  const next = $derived(suggestNextDrill(run));
</script>

<section class="panel-surface" aria-label="Next">
  <h2>Next</h2>
  {#if next.kind === 'drill'}
    {@const { name, lesson } = next}
    <p><b>{library.find((each) => each.name === name)?.title ?? name}</b> <span>{lesson}</span></p>
    <Button onclick={() => router.go('drills', [name])}>Open the next drill <ArrowRight size={14} /></Button>
  {:else}
    <p><b>{next.text}</b></p>
    <Button onclick={() => router.go('drills', ['on-call'])}>Choose an incident <ArrowRight size={14} /></Button>
  {/if}
</section>

<style>
  section {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 12px 16px;
  }
  h2 {
    font-size: var(--size-body);
    font-weight: 400;
    color: var(--text-2);
  }
  p {
    flex: 1;
    min-width: 0;
  }
  b {
    font-size: var(--size-heading);
    font-weight: 600;
  }
  span {
    margin-left: 8px;
    color: var(--text-2);
  }
</style>
