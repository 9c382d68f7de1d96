<!--
  A simulated replay in which the user can act at any moment. An action starts a branch, which is shown beside the run
  from which it parted. It uses no page context, so that a playable page can include it.
-->
<script lang="ts">
  import Undo from '@lucide/svelte/icons/undo-2';
  import { untrack, type Snippet } from 'svelte';
  import { isWaitStep } from '../../../main/contract/drill-views.ts';
  import {
    describeTrade,
    explainNoAction,
    type BranchChange,
    type PresetChoice,
  } from '../../../main/what-if/branches.ts';
  import { listDrillSettings } from '../../../main/what-if/drill-variants.ts';
  import type { ClusterModel } from '../../state/cluster-model.ts';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import ChangeOneThing from '../drills/ChangeOneThing.svelte';
  import Replay from '../stage/Replay.svelte';
  import type { StageLink } from '../stage/stage-state.ts';
  import { linkName } from '../stage/stage-text.ts';
  import { buildBranchMenu } from './branch-menu.ts';
  import FutureOutcome from './FutureOutcome.svelte';
  import type { Futures } from './futures.svelte.ts';
  import FutureSteps from './FutureSteps.svelte';

  type Props = {
    futures: Futures;
    /** The user's presets. Without them, the built-in ones are offered. */
    presets?: readonly PresetChoice[] | null;
    /** Simulates the drill again after the user has canceled that. */
    onretry: () => void;
    /** Shown below the outcomes. */
    children?: Snippet;
  };
  const { futures, presets, onretry, children }: Props = $props();
  const uid = $props.id();

  const original = $derived(futures.path[0]);
  const latest = $derived(futures.path.at(-1));
  const parent = $derived(futures.path.at(-2));
  const shown = $derived(futures.shownPath.at(-1));
  const fork = $derived(
    parent && latest?.fork
      ? { atMs: latest.fork.atMs, lengthMs: Math.max(parent.run.elapsedMs, latest.run.elapsedMs) }
      : undefined,
  );

  /** The replay opens this long before the first action, or at the fork of a branch. */
  const leadMs = 200;
  let atMs = $derived.by(() => {
    const steps = latest?.run.steps ?? [];
    const [first, firstAction] = [steps[0]?.startMs ?? 0, steps.find((step) => !isWaitStep(step))?.startMs ?? 0];
    return Math.ceil(latest?.fork?.atMs || Math.max(first, firstAction - leadMs));
  });

  let isChanging = $state(false);
  let isMenuOpen = $state(false);
  let menu = $state.raw<{ heading: string; items: readonly MenuItem[]; anchor: HTMLElement } | null>(null);
  const branch = (change: BranchChange): void => void futures.branch(change);

  function openMenu(target: number | StageLink, anchor: HTMLElement, model: ClusterModel): void {
    const momentMs = untrack(() => atMs);
    const obstacle = explainNoAction(shown?.run.steps ?? [], momentMs);
    const items = buildBranchMenu(target, model, (step) => branch({ kind: 'act', atMs: momentMs, step }));
    menu = {
      heading: `${typeof target === 'object' ? linkName(target) : `Broker ${target}`}, at ${(momentMs / 1000).toFixed(2)} s`,
      items: items.map((item) => (obstacle !== null && item.kind === 'action' ? { ...item, blocked: obstacle } : item)),
      anchor,
    };
    isMenuOpen = true;
  }
</script>

<div class="what-if">
  {#if futures.refusal}<RefusalBox refusal={futures.refusal} />{/if}
  {#if original && latest && shown}
    <section class="outcomes" aria-label="Outcomes">
      <div class="trade">
        <p role="status">
          {#if futures.isSimulating}Simulating the branch…
          {:else if parent}{describeTrade(parent, latest)}
          {:else}<FutureOutcome verdict={original.run.verdict} original={original.run.verdict} />{/if}
        </p>
        {#if futures.isSimulating}<Button size="small" onclick={() => futures.cancel()}>Cancel</Button>
        {:else if parent}<Button size="small" onclick={() => futures.goBack()}><Undo size={12} />Undo the branch</Button
          >{/if}
      </div>
      {#if parent}
        <div class="futures" role="radiogroup" aria-label="Future on the stage">
          {#each [parent, latest] as future, index (index)}
            <label>
              <input
                type="radio"
                name={uid}
                checked={future === shown}
                onchange={() => (futures.showsParent = future === parent)}
              />
              <span>
                <b>{future === original ? 'Original' : future === latest ? 'This branch' : 'Previous branch'}</b>
                <FutureOutcome verdict={future.run.verdict} original={original.run.verdict} />
              </span>
            </label>
          {/each}
        </div>
      {:else}
        <p class="hint">
          What if it had gone differently? Move to any moment and click a broker or a link, or skip or delay a step.
        </p>
      {/if}
      {@render children?.()}
    </section>
    <div class="panes">
      <div class="replay">
        <Replay run={shown.run} {atMs} {fork} onseek={(toMs) => (atMs = toMs)} ontarget={openMenu} />
      </div>
      <aside aria-label="Steps of the drill">
        <header>
          <h2>Steps</h2>
          <Button size="small" onclick={() => (isChanging = true)}>Change one thing…</Button>
        </header>
        <FutureSteps steps={shown.run.steps} {atMs} onseek={(toMs) => (atMs = toMs)} onbranch={branch} />
      </aside>
    </div>
    {#if isChanging}
      <ChangeOneThing
        settings={listDrillSettings(shown.run.source)}
        presets={presets ?? shown.presets}
        note="The simulation starts again from the beginning, with the same seed."
        onrun={(setting, value, definition) => {
          isChanging = false;
          branch({ kind: 'setting', setting, value, definition });
        }}
        onclose={() => (isChanging = false)}
      />
    {/if}
  {:else if futures.isSimulating}
    <EmptyState title="Simulating the drill…">
      The brokers’ own code runs on a virtual clock. No cluster is affected.
      {#snippet actions()}<Button onclick={() => futures.cancel()}>Cancel</Button>{/snippet}
    </EmptyState>
  {:else if futures.refusal === null}
    <EmptyState title="The simulation was canceled">
      {#snippet actions()}<Button look="primary" onclick={onretry}>Simulate again</Button>{/snippet}
    </EmptyState>
  {/if}
</div>
{#if menu}
  {@const { heading, items, anchor } = menu}
  <Menu {heading} {items} {anchor} bind:open={isMenuOpen} onclosed={() => anchor.focus()} />
{/if}

<style>
  .what-if {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    background: var(--surface-1);
  }
  .outcomes {
    display: grid;
    gap: 6px;
    padding: 10px 16px;
    border-bottom: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .trade {
    display: flex;
    align-items: flex-start;
    justify-content: space-between;
    gap: 16px;
    font-size: var(--size-headline);
    line-height: 22px;
    font-weight: 600;
  }
  .trade :global(button) {
    flex: none;
  }
  .hint {
    color: var(--text-2);
  }
  .futures {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    gap: 8px;
  }
  label {
    display: flex;
    align-items: flex-start;
    gap: 8px;
    padding: 6px 10px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-panel);
    font-size: var(--size-table);
    line-height: 16px;
  }
  label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  input {
    margin: 2px 0 0;
  }
  b {
    display: block;
    font-weight: 600;
  }
  .panes {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr) clamp(290px, 24vw, 380px);
    min-height: 0;
  }
  .replay,
  aside {
    overflow: auto;
  }
  aside {
    border-left: 1px solid var(--line);
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    height: 40px;
    padding: 0 8px 0 12px;
    border-bottom: 1px solid var(--line);
    background: var(--surface-2);
  }
  h2 {
    font-size: var(--size-table);
    font-weight: 600;
  }
</style>
