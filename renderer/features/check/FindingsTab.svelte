<!-- Lists the findings of a check, most severe first, beside the details of the selected finding. -->
<script lang="ts">
  import { checkNames, findingSeverities, type CheckReport } from '../../../main/contract/findings.ts';
  import { getPage } from '../../state/context.ts';
  import { plural } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import FindingDetails from './FindingDetails.svelte';
  import { severityStyles } from './check-styles.ts';

  type Props = {
    report: CheckReport;
    /**
     * Whether the cluster has changed since the check, for example its live brokers, leaders, ISRs or number of groups.
     * If so, the tab must not present the old result as current.
     */
    isOutdated: boolean;
    /** Runs the check again. Null while a check is in progress. */
    onrecheck: (() => void) | null;
  };
  const { report, isOutdated, onrecheck }: Props = $props();
  const { router } = getPage();

  const { findings, notChecked, passed } = $derived(report);
  const selected = $derived(findings.find(({ id }) => id === router.query('finding')) ?? findings[0]);
  const incompleteCount = $derived(new Set(notChecked.flatMap(({ checks }) => checks)).size);
</script>

{#snippet coverage()}
  {plural(passed.length, 'check')} passed{isOutdated ? ' before the cluster changed' : ''}.
  {#if notChecked.length > 0}
    <a href={router.href('check', [], { tab: 'not-checked' })}>
      {plural(incompleteCount, 'check')} could not be completed.
    </a>
  {/if}
{/snippet}

{#if selected === undefined && isOutdated}
  <EmptyState title="This result is out of date">
    The last check had no findings, but brokers, partitions or groups have changed since then.
    {#snippet actions()}
      <Button look="primary" disabled={onrecheck === null} onclick={() => onrecheck?.()}>Run a new check</Button>
    {/snippet}
  </EmptyState>
{:else if selected === undefined}
  <EmptyState title={notChecked.length === 0 ? 'No findings' : 'No findings in what could be checked'}>
    {@render coverage()}
  </EmptyState>
{:else}
  <div class="findings">
    <nav aria-label="Findings">
      {#if isOutdated}
        <p class="outdated"><strong>Out of date.</strong> These findings are from before the cluster changed.</p>
      {/if}
      {#each findingSeverities as level (level)}
        {const { label, shape, tone } = $derived(severityStyles[level])}
        {const ofLevel = $derived(findings.filter((finding) => finding.level === level))}
        {#if ofLevel.length > 0}
          <h2 class="caption">{label}</h2>
          <ul>
            {#each ofLevel as { id, title, check } (id)}
              <li>
                <button
                  type="button"
                  aria-current={id === selected.id}
                  data-no-terms
                  onclick={() => router.setQuery({ finding: id, list: null, q: null })}
                >
                  <StateGlyph {shape} {tone} size={10} />
                  <span class="title">{title}</span>
                  <span class="check">{checkNames[check]}</span>
                </button>
              </li>
            {/each}
          </ul>
        {/if}
      {/each}
      <p class="coverage">{@render coverage()}</p>
    </nav>
    {#key selected.id}<FindingDetails finding={selected} shape={report.shape} onapplied={() => onrecheck?.()} />{/key}
  </div>
{/if}

<style>
  .findings {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  nav {
    flex: none;
    width: clamp(240px, 32%, 400px);
    overflow-y: auto;
    background: var(--surface-1);
    border-right: 1px solid var(--line-strong);
  }
  h2 {
    padding: 12px 16px 4px;
  }
  button {
    display: grid;
    grid-template-columns: 10px minmax(0, 1fr);
    align-items: baseline;
    gap: 2px 8px;
    width: 100%;
    padding: 8px 16px;
    text-align: left;
    overflow-wrap: anywhere;
  }
  button:hover {
    background: var(--surface-3);
  }
  button:focus-visible {
    outline-offset: -2px;
  }
  button[aria-current='true'] {
    background: var(--accent-soft);
    box-shadow: inset 2px 0 var(--accent);
  }
  .title {
    font-weight: 500;
  }
  .check {
    grid-column: 2;
    font-size: var(--size-caption);
    line-height: 14px;
    color: var(--text-2);
  }
  .outdated {
    padding: 12px 16px;
    background: var(--degraded-soft);
  }
  .coverage {
    margin-top: 8px;
    padding: 12px 16px;
    font-size: var(--size-table);
    color: var(--text-2);
    border-top: 1px solid var(--line);
  }
  a {
    color: var(--accent-text);
  }
</style>
