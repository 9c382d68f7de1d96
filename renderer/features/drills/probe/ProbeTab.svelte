<!--
  The "Your program" page, which tests the user's program under injected faults. It shows the form or the running test,
  and earlier results.
-->
<script lang="ts">
  import type { ProbeSummary } from '../../../../main/contract/probe-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatDateTimeWithoutMillis } from '../../../text/date-time.ts';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { chooseProbeGlyph } from './probe-words.ts';
  import ProbeForm from './ProbeForm.svelte';
  import ProbeLive from './ProbeLive.svelte';

  const { probes, router } = getPage();
  /**
   * The id of the probe (fault injection test) that was running while this tab was open. When the probe ends, its
   * report opens automatically. If `failure` is set, there is no report to open.
   */
  let watchedProbeId = $state<string | null>(null);
  $effect(() => {
    const { current } = probes;
    if (current === null) return;
    if (!current.isOver) watchedProbeId = current.probeId;
    else if (watchedProbeId === current.probeId && current.failure === null)
      router.go('drills', ['probe', current.probeId]);
  });
</script>

{#snippet kept(probe: ProbeSummary)}
  <li>
    <a href={router.href('drills', ['probe', probe.probeId])}>
      <StateGlyph {...chooseProbeGlyph(probe.outcome, probe.hasWarnings === true)} />
      <code class="truncate">{probe.service ?? probe.command.join(' ')}</code>
      <span class="truncate">{probe.summary}</span>
      <time>{formatDateTimeWithoutMillis(probe.startedWallMs)}</time>
    </a>
  </li>
{/snippet}

<div class="tab">
  {#if probes.current?.isOver === false}
    <ProbeLive probe={probes.current} />
  {:else}
    <section>
      <h2>Find the faults that break your program</h2>
      <p>
        Highwater runs your program against a cluster and injects faults at each of its requests: lost responses, dead
        brokers, a killed process. Then it counts lost and duplicated records, and suggests a fix.
      </p>
    </section>
    {#if probes.current?.failure}
      <pre role="alert">{probes.current.failure}</pre>
    {/if}
    <ProbeForm />
  {/if}
  {#if probes.kept && probes.kept.length > 0}
    <section>
      <h2>Earlier probes</h2>
      <ul>
        {#each probes.kept as probe (probe.probeId)}{@render kept(probe)}{/each}
      </ul>
    </section>
  {/if}
</div>

<style>
  .tab {
    display: grid;
    grid-template-columns: minmax(0, 960px);
    justify-content: center;
    align-content: start;
    gap: 20px;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 20px 24px;
    font-size: var(--size-body);
    line-height: 20px;
    background: var(--surface-1);
  }
  h2 {
    font-size: var(--size-heading);
    font-weight: 600;
  }
  p {
    max-width: 72ch;
  }
  pre {
    padding: 8px 12px;
    border-left: 3px solid var(--lost);
    background: var(--surface-2);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  a {
    display: grid;
    grid-template-columns: auto minmax(120px, 1fr) minmax(160px, 2fr) auto;
    align-items: center;
    gap: 10px;
    padding: 6px 4px;
    border-bottom: 1px solid var(--line);
    color: inherit;
    font-size: var(--size-table);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-2);
  }
  time,
  a span {
    color: var(--text-2);
  }
</style>
