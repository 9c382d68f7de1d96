<!-- The head and the runs of a simulated drill, or of one that the user chooses among several. -->
<script lang="ts">
  import { onDestroy, tick, untrack, type ComponentProps, type Snippet } from 'svelte';
  import {
    describeSideEffects,
    describeTrade,
    findChangedConsumer,
    explainNoAction,
    writeWhatIfFile,
    type WhatIfChange,
    type SuggestedChange,
    type SimulatedRun,
    type PresetChoice,
  } from '../../../main/drills/common/what-if/what-ifs.ts';
  import { simulationNote } from '../../../main/results/words/measure-words.ts';
  import type { PlayableDrill } from '../../../main/drills/common/what-if/playable-page.ts';
  import { suggestChanges } from '../../../main/drills/common/what-if/suggest-changes.ts';
  import Button from '../../ui/Button.svelte';
  import Chip from '../../ui/Chip.svelte';
  import PageHead, { type Breadcrumb } from '../../ui/PageHead.svelte';
  import { saveFile } from '../../ui/save-file.ts';
  import type { WhatIfRuns } from './what-if-runs.svelte.ts';
  import type { ClusterModel } from '../../state/cluster-model.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Menu, { type MenuItem } from '../../ui/Menu.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import type { StageLink } from '../stage/model/stage-state.ts';
  import { linkName } from '../stage/drawing/stage-text.ts';
  import { blockMenu } from '../../ui/menu-items.ts';
  import { buildWhatIfMenu } from './what-if-menu.ts';
  import RunView from '../drills/runs/RunView.svelte';

  type Props = {
    whatIfRuns: WhatIfRuns;
    drills: readonly PlayableDrill[];
    crumbs?: readonly Breadcrumb[];
    presets?: readonly PresetChoice[] | null;
    /** More actions for the run on the stage, and a note below its outcome. */
    buttons?: Snippet<[SimulatedRun]>;
    note?: Snippet<[SimulatedRun]>;
    exports?: readonly MenuItem[];
    tools?: ComponentProps<typeof RunView>['tools'];
    /** The headline of the original run. A what-if has its own. */
    lead?: ComponentProps<typeof RunView>['lead'];
    /** The what-ifs that were offered on the run on real brokers from which this simulation was opened. */
    offered?: readonly SuggestedChange[] | undefined;
    onedit?: ((simulatedRun: SimulatedRun) => void) | undefined;
    onwhatifadded?: () => void;
    /** Called once the drill and all of its changes have been simulated. */
    onopened?: () => void;
  };
  const {
    whatIfRuns,
    drills,
    crumbs = [],
    presets = null,
    buttons,
    note: remark,
    exports = [],
    tools,
    lead = null,
    offered,
    onedit,
    onwhatifadded,
    onopened,
  }: Props = $props();

  let drill = $derived(drills.find(isOpen) ?? drills[0]);
  const shown = $derived(whatIfRuns.shownPath.at(-1));
  const open = (): void => void (drill && whatIfRuns.open(drill).then(onopened));
  $effect(() => {
    if (drill && !isOpen(drill)) untrack(open);
  });
  onDestroy(() => whatIfRuns.close());

  /** The runs can outlive this component, so that the user finds them again after a visit to another screen. */
  function isOpen({ source, seed, changes }: PlayableDrill): boolean {
    const session = untrack(() => whatIfRuns.session);
    const hasChanges = changes.length === 0 || JSON.stringify(changes) === JSON.stringify(session?.changes);
    return session?.source === source && session.seed === seed && hasChanges;
  }

  const latest = $derived(whatIfRuns.path.at(-1));
  const parent = $derived(whatIfRuns.path.at(-2));
  const fork = $derived(
    parent && latest?.fork
      ? { atMs: latest.fork.atMs, lengthMs: Math.max(parent.run.elapsedMs, latest.run.elapsedMs) }
      : undefined,
  );
  const comparison = $derived.by(() => {
    if (!parent || !latest) return null;
    // Beside a live failure, "Original" could mean either that failure or its simulation.
    const isOfLiveFailure = whatIfRuns.path[0]?.run.verdict.original !== undefined;
    const names = { first: isOfLiveFailure ? 'Simulated' : 'Original', parent: 'Previous change', latest: 'Changed' };
    const sides = whatIfRuns.path.flatMap((simulatedRun, index) => {
      const name =
        index === 0 ? names.first : simulatedRun === latest ? names.latest : simulatedRun === parent && names.parent;
      return name ? { name, run: simulatedRun.run, isShown: simulatedRun === shown } : [];
    });
    const sideEffects = describeSideEffects(parent.run.steps, latest.run.steps);
    return {
      sentence: describeTrade(parent, latest),
      sideEffects,
      sides,
      consumer: findChangedConsumer(latest.fork?.change),
    };
  });

  /** The moment and the zoom. They are reset for each new run, so that it shows its opening frame. */
  let query = $derived.by((): Record<string, string | null> => {
    void latest;
    return {};
  });

  let view = $state<RunView>();
  async function tryWhatIf(change: WhatIfChange, earlier = whatIfRuns.shownPath): Promise<void> {
    if (!(await whatIfRuns.tryWhatIf(change, earlier))) return;
    onwhatifadded?.();
    await tick();
    if (change.kind === 'act') view?.togglePlay();
  }

  const original = $derived(whatIfRuns.path[0]);
  const suggestions = $derived(offered ?? (original ? suggestChanges(original.run) : []));
  const chosen = $derived(
    suggestions.find(({ change }) => JSON.stringify(change) === JSON.stringify(whatIfRuns.path[1]?.fork?.change)),
  );
  /** The suggestions are alternatives to each other, so each starts from the original run. */
  function toggleSuggestion(suggestion: SuggestedChange): void {
    if (suggestion === chosen) whatIfRuns.goBack(1);
    else void tryWhatIf(suggestion.change, whatIfRuns.path.slice(0, 1));
  }

  function saveDrillFile(): void {
    if (shown)
      saveFile(
        `${shown.run.drill}${shown.fork ? '-what-if' : ''}.yaml`,
        'text/yaml',
        writeWhatIfFile(shown, whatIfRuns.shownPath.slice(0, -1)),
      );
  }

  let isMenuOpen = $state(false);
  let menu = $state.raw<{ heading: string; items: readonly MenuItem[]; anchor: HTMLElement } | null>(null);
  function openMenu(target: number | StageLink, anchor: HTMLElement, model: ClusterModel): void {
    const momentMs = Number(query['at']);
    const obstacle = explainNoAction(shown?.run.steps ?? [], momentMs);
    const items = buildWhatIfMenu(target, model, (step) => void tryWhatIf({ kind: 'act', atMs: momentMs, step }));
    menu = {
      heading: `${typeof target === 'object' ? linkName(target) : `Broker ${target}`}, at ${(momentMs / 1000).toFixed(2)} s`,
      items: obstacle === null ? items : blockMenu(items, obstacle),
      anchor,
    };
    isMenuOpen = true;
  }
</script>

<PageHead title={drill?.title ?? ''} {crumbs}>
  {#snippet facts()}<Chip tip="{simulationNote} Its seed is {drill?.seed}.">Simulated</Chip>{/snippet}
  {#snippet actions()}
    {#if drills.length > 1}
      <Menu items={drills.map((each) => ({ kind: 'action', label: each.title, run: () => (drill = each) }))}>
        {#snippet trigger({ props })}<Button {...props}>Change drill</Button>{/snippet}
      </Menu>
    {/if}
    {#if shown}
      {#if whatIfRuns.isSimulating}
        <Button onclick={() => whatIfRuns.cancel()}>Cancel simulating</Button>
      {:else if parent}
        <Button look="quiet" onclick={() => whatIfRuns.goBack()}>Undo the what-if</Button>
      {/if}
      <Menu items={[{ kind: 'action', label: 'Drill file', hint: 'YAML', run: saveDrillFile }, ...exports]}>
        {#snippet trigger({ props })}
          <Button {...props} look="quiet" disabled={whatIfRuns.isSimulating}>Export</Button>
        {/snippet}
      </Menu>
      {@render buttons?.(shown)}
    {/if}
  {/snippet}
</PageHead>
{#if whatIfRuns.refusal}<RefusalBox refusal={whatIfRuns.refusal} />{/if}
{#if shown}
  <RunView
    bind:this={view}
    run={shown.run}
    {comparison}
    isSimulating={whatIfRuns.isSimulating}
    lead={shown.fork ? null : lead}
    {fork}
    {tools}
    place={{ query: (name) => query[name] ?? '', setQuery: (changes) => (query = { ...query, ...changes }) }}
    whatIf={{
      suggestions,
      chosen,
      engines: ['simulation'],
      isBusy: whatIfRuns.isSimulating,
      presets: presets ?? shown.presets,
      onsuggestion: toggleSuggestion,
      onchange: (change) => void tryWhatIf(change),
    }}
    changed={
      shown.fork
        ? { position: shown.fork.position, restore: () => whatIfRuns.goBack(whatIfRuns.shownPath.length - 1) }
        : undefined
    }
    onedit={onedit && (() => onedit(shown))}
    onshow={whatIfRuns.show}
    ontarget={openMenu}
  >
    {#snippet note()}{@render remark?.(shown)}{/snippet}
  </RunView>
{:else if whatIfRuns.isSimulating}
  <EmptyState title="Simulating the drill…">
    The brokers’ own code runs on a virtual clock. No cluster is affected.
    {#snippet actions()}<Button onclick={() => whatIfRuns.cancel()}>Cancel</Button>{/snippet}
  </EmptyState>
{:else if whatIfRuns.refusal === null}
  <EmptyState title="The simulation was canceled">
    {#snippet actions()}<Button look="primary" onclick={open}>Simulate again</Button>{/snippet}
  </EmptyState>
{/if}
{#if menu}
  {const { heading, items, anchor } = $derived(menu)}
  <Menu {heading} {items} {anchor} bind:open={isMenuOpen} onclosed={() => anchor.focus()} />
{/if}
