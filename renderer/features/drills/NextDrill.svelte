<!--
  Suggests what to do after a drill (a scripted failure scenario) has finished: the next drill in the tutorial or, if
  there is none, a troubleshooting exercise.
-->
<script lang="ts">
  import type { DrillRunRecord, DrillSummary } from '../../../main/contract/drill-views.ts';
  import { suggestNextDrill } from '../../../main/course/next-step.ts';
  import { getPage } from '../../state/context.ts';

  const { run, library }: { run: DrillRunRecord; library: readonly DrillSummary[] } = $props();
  const { router } = getPage();

  const next = $derived(suggestNextDrill(run));
</script>

<section aria-label="Next">
  {#if next.kind === 'drill'}
    {@const { name, lesson } = next}
    <p>Next · {lesson}</p>
    <a href={router.href('drills', [name])}>{library.find((each) => each.name === name)?.title ?? name}</a>
  {:else}
    <p>{next.text}</p>
    <a href={router.href('drills', ['on-call'])}>Choose an incident</a>
  {/if}
</section>

<style>
  section {
    flex: none;
    padding: 10px 16px 8px;
    border-top: 1px solid var(--line);
  }
  p {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  a {
    display: block;
    padding-block: 4px;
    font-weight: 550;
    color: var(--accent-text);
  }
</style>
