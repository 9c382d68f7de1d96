<!-- The actions of a finished run, and the ways to change it. In a simulation, changing an action starts a branch. -->
<script lang="ts">
  import type { DrillRunRecord } from '../../../main/contract/drill-views.ts';
  import { formatFaultDuration } from '../../../main/core/fault-kinds.ts';
  import { listActions, listReplacements, type BranchChange } from '../../../main/what-if/branches.ts';
  import { listDrillSettings, type DrillSetting } from '../../../main/what-if/drill-variants.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import Button from '../../ui/Button.svelte';
  import { getFallbackErrorReporter } from '../../ui/late-refusal.ts';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';
  import ChangeOneThing, { type ChangeOffer } from './ChangeOneThing.svelte';

  type Props = {
    run: DrillRunRecord;
    atMs: number;
    change: ChangeOffer | undefined;
    onseek: (atMs: number) => void;
    onbranch?: ((change: BranchChange) => void) | undefined;
  };
  const { run, atMs, change, onseek, onbranch }: Props = $props();
  const report = getFallbackErrorReporter();

  const actions = $derived(listActions(run.steps));
  const current = $derived(actions.findLast(({ startMs }) => Math.floor(startMs) <= atMs));
  const offered = $derived(change && !run.verdict?.incident ? listDrillSettings(run.source) : []);
  const remedy = $derived(offered.find(({ kind }) => kind === 'remedy'));
  const settings = $derived(offered.filter((each) => each !== remedy));
  let isChanging = $state(false);

  async function tryRemedy(setting: DrillSetting): Promise<void> {
    try {
      await change?.onrun(setting, setting.of, undefined);
    } catch (error) {
      report('The drill did not start', toDisplayableError(error));
    }
  }

  function listChanges(index: number): MenuItem[] {
    const item = (label: string, to: BranchChange): MenuItem => ({ kind: 'action', label, run: () => onbranch?.(to) });
    const replacements = run.steps.flatMap((step) => (step.index === index ? listReplacements(run.source, step) : []));
    return [
      ...[200, 1000, 5000].map((byMs) => item(`${formatFaultDuration(byMs)} later`, { kind: 'delay', index, byMs })),
      ...replacements.map(({ verb, label }) => item(label, { kind: 'replace', index, verb })),
    ];
  }
</script>

<aside aria-label="Course of the drill">
  <header>
    <h2>Steps</h2>
    {#if settings.length > 0}<Button size="small" onclick={() => (isChanging = true)}>Change one thing…</Button>{/if}
  </header>
  {#if remedy}
    <p>
      <Button look="primary" disabled={change?.isBusy} onclick={() => void tryRemedy(remedy)}>Try the fix</Button>
      Run the drill again with {remedy.of}.
    </p>
  {/if}
  <ol aria-label="Course of the run">
    {#each actions as { index, startMs, text, state, detail } (index)}
      <li aria-current={index === current?.index ? 'step' : undefined}>
        <time>{(startMs / 1000).toFixed(1)} s</time>
        <span class="what">
          <button type="button" onclick={() => onseek(Math.floor(startMs))}>
            {#if state === 'skipped'}<del>{text}</del>{:else}{text}{/if}
          </button>
          {#if detail}<small class:missed={state === 'impossible'}>{detail}</small>{/if}
          {#if onbranch && (state === 'done' || state === 'impossible')}
            <span>
              <Button size="small" aria-label="Skip: {text}" onclick={() => onbranch({ kind: 'skip', index })}
                >Skip</Button
              >
              <Menu items={listChanges(index)}>
                {#snippet trigger({ props })}<Button size="small" {...props} aria-label="Alter: {text}">Alter</Button
                  >{/snippet}
              </Menu>
            </span>
          {/if}
        </span>
      </li>
    {/each}
  </ol>
  {#if onbranch}<p>To add a step, move to any moment and click a broker or a link.</p>{/if}
</aside>
{#if isChanging && change}<ChangeOneThing {...change} {settings} onclose={() => (isChanging = false)} />{/if}

<style>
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
  p {
    display: grid;
    gap: 4px;
    padding: 8px 12px;
  }
  aside {
    contain: size;
    overflow: auto;
    border-left: 1px solid var(--line);
    font-size: var(--size-table);
    line-height: 16px;
  }
  li {
    display: flex;
    align-items: baseline;
    gap: 4px;
    padding: 4px 8px;
    font-weight: 550;
  }
  li[aria-current] {
    background: var(--surface-2);
    box-shadow: inset 2px 0 var(--accent);
  }
  p,
  del,
  small,
  time {
    color: var(--text-2);
    font-size: inherit;
    font-weight: 400;
  }
  time {
    flex: none;
    width: 36px;
    margin-right: 4px;
    text-align: right;
    white-space: nowrap;
  }
  .what {
    display: grid;
    flex: 1;
    gap: 2px;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .what button {
    text-align: left;
  }
  .what button:hover {
    text-decoration: underline;
  }
  .missed {
    color: var(--degraded-text);
  }
</style>
