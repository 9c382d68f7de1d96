<!-- The steps that a run has performed, without finished waits unless it has nothing else. Skipping or changing a step starts a what-if. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import { isWaitStep, type DrillStepRecord } from '../../../../main/contract/drill-views.ts';
  import { formatFaultDuration } from '../../../../main/core/faults/fault-kinds.ts';
  import {
    listActions,
    listReplacements,
    positionOf,
    type WhatIfChange,
  } from '../../../../main/drills/common/what-if/what-ifs.ts';
  import Button from '../../../ui/Button.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';

  type Props = {
    steps: readonly DrillStepRecord[];
    /** The drill file, from which the other ways to fail a broker are derived. */
    source?: string;
    atMs: number;
    /** The place in the file of the step that the latest what-if changed, and the way to take that change back. */
    changed?: { readonly position: number | null; restore(): void } | undefined;
    onseek?: (atMs: number) => void;
    onwhatif?: ((change: WhatIfChange) => void) | undefined;
  };
  const { steps, source = '', atMs, changed, onseek, onwhatif }: Props = $props();

  const glyphs = {
    fault: { shape: 'cross', tone: 'lost' },
    repair: { shape: 'disc', tone: 'ok' },
    load: { shape: 'diamond', tone: 'accent' },
    wait: { shape: 'clock', tone: 'accent' },
    hold: { shape: 'clock', tone: 'accent' },
  } as const;
  const rows = $derived.by(() => {
    const actions = new Map(listActions(steps).map((action) => [action.index, action]));
    return steps.flatMap((step) => {
      const action = actions.get(step.index);
      if (action === undefined && step.outcome === 'done' && actions.size > 0) return [];
      const { text, detail } = action ?? step;
      return { step, text, detail, state: action?.state ?? (step.outcome === 'failed' ? 'impossible' : 'done') };
    });
  });
  const current = $derived(
    rows.findLast(({ step, state }) => state !== 'skipped' && state !== 'unneeded' && Math.floor(step.startMs) <= atMs)
      ?.step,
  );

  function listChanges(step: DrillStepRecord): MenuItem[] {
    const { index } = step;
    const item = (label: string, to: WhatIfChange): MenuItem => ({ kind: 'action', label, run: () => onwhatif?.(to) });
    return [
      ...[200, 1000, 5000].map((byMs) => item(`${formatFaultDuration(byMs)} later`, { kind: 'delay', index, byMs })),
      ...listReplacements(source, step).map(({ verb, label }) => item(label, { kind: 'replace', index, verb })),
    ];
  }

  /** Returns the role of the step's broker if only one broker can have it, such as "the leader of orders-0". */
  function findRole({ roles = [] }: DrillStepRecord): string {
    const role = roles.length === 1 ? (roles[0]?.[0] ?? '') : '';
    return /^the (leader|active|group|transaction) /.test(role) ? role : '';
  }
</script>

<ol aria-label="Course of the run">
  {#each rows as { step, text, detail, state } (step.index)}
    {const isChanged = $derived(!step.isCleanUp && positionOf(step) === changed?.position)}
    {const isLeftOut = $derived(state === 'skipped' || state === 'unneeded')}
    {const hasNoEffect = $derived(step.hasNoEffect === true)}
    {const note = $derived(isLeftOut ? '' : state === 'done' && !hasNoEffect ? findRole(step) : detail)}
    <li aria-current={step === current ? 'step' : undefined} class={{ changed: isChanged }}>
      {#if isLeftOut || hasNoEffect}
        <StateGlyph shape="ring" tone="muted" />
      {:else if step.isFreeze}
        <StateGlyph shape="snow" tone="frozen" />
      {:else}
        <StateGlyph {...glyphs[step.kind]} />
      {/if}
      <span class="what">
        {#if onseek}
          <button
            type="button"
            data-tip={note === detail || isLeftOut ? undefined : detail || undefined}
            onclick={() => onseek(Math.floor(step.startMs))}
          >
            {#if isLeftOut}<del>{text}</del>{:else}{text}{/if}
          </button>
        {:else}
          {text}
        {/if}
        {#if note}<small class={{ missed: state === 'impossible' }}>{note}</small>{/if}
      </span>
      {#if isChanged}
        <span class="restore">
          <Button look="link" size="small" aria-label="Restore: {text}" onclick={() => changed?.restore()}>
            Restore
          </Button>
        </span>
      {:else}
        <small class="time">
          {state === 'unneeded'
            ? 'not needed'
            : state === 'skipped'
              ? 'skipped'
              : `${(step.startMs / 1000).toFixed(1)} s`}
        </small>
        {#if onwhatif && !isWaitStep(step) && (state === 'done' || state === 'impossible')}
          <span class="tools">
            <Button
              size="small"
              aria-label="Skip: {text}"
              onclick={() => onwhatif({ kind: 'skip', index: step.index })}
            >
              Skip
            </Button>
            <Menu items={listChanges(step)}>
              {#snippet trigger({ props })}
                <Button size="small" {...props} aria-label="Change: {text}" tip="Change this step">
                  <Pencil size={12} />
                </Button>
              {/snippet}
            </Menu>
          </span>
        {/if}
      {/if}
    </li>
  {/each}
</ol>

<style>
  li {
    position: relative;
    display: flex;
    align-items: flex-start;
    gap: 10px;
    padding: 7px 8px;
    border-radius: var(--radius-control);
    line-height: 18px;
  }
  li > :global(svg) {
    flex: none;
    margin-top: 3px;
  }
  li:hover {
    background: var(--surface-2);
  }
  li[aria-current] {
    background: var(--accent-soft);
  }
  .changed {
    outline: 1px dashed var(--degraded);
    outline-offset: -1px;
  }
  .what {
    display: grid;
    flex: 1;
    justify-items: start;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .what button {
    margin: -3px 0;
    padding: 3px 0;
    text-align: left;
  }
  del,
  small {
    color: var(--text-2);
  }
  small {
    font-size: var(--size-table);
  }
  .missed {
    color: var(--degraded-text);
  }
  .time {
    flex: none;
  }
  .restore {
    margin: -3px -4px;
  }
  .tools {
    position: absolute;
    inset: 4px 4px auto auto;
    display: flex;
    gap: 2px;
  }
  li:not(:hover, :focus-within, :has(:global([aria-expanded='true']))) .tools {
    opacity: 0;
  }
</style>
