<!-- The head and the futures of a simulated drill, or of one that the user chooses among several. -->
<script lang="ts">
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import { writeBranchFile, type Future, type PresetChoice } from '../../../main/what-if/branches.ts';
  import { simulationNote } from '../../../main/wording/measure-words.ts';
  import type { PlayableDrill } from '../../../main/what-if/playable-page.ts';
  import Button from '../../ui/Button.svelte';
  import PageHead, { type Breadcrumb } from '../../ui/PageHead.svelte';
  import { saveFile } from '../../ui/save-file.ts';
  import type { Futures } from './futures.svelte.ts';
  import WhatIf from './WhatIf.svelte';

  type Props = {
    futures: Futures;
    drills: readonly PlayableDrill[];
    crumbs?: readonly Breadcrumb[];
    presets?: readonly PresetChoice[] | null;
    /** More actions for the future on the stage, and a note below its outcome. */
    buttons?: Snippet<[Future]>;
    note?: Snippet<[Future]>;
  };
  const { futures, drills, crumbs = [], presets = null, buttons, note }: Props = $props();

  let drill = $derived(drills.find(isOpen) ?? drills[0]);
  const shown = $derived(futures.shownPath.at(-1));
  const open = (): void => void (drill && futures.open(drill));
  $effect(() => {
    if (drill && !isOpen(drill)) untrack(open);
  });
  onDestroy(() => futures.close());

  /** The futures can outlive this component, so that the user finds them again after a visit to another screen. */
  function isOpen({ source, seed }: PlayableDrill): boolean {
    const run = untrack(() => futures.path[0]?.run);
    return run?.source === source && run.seed === seed;
  }
</script>

<PageHead title={drill?.title ?? ''} {crumbs}>
  {#snippet facts()}<span data-tip={simulationNote}>Simulated</span><span>seed {drill?.seed}</span>{/snippet}
  {#snippet actions()}
    {#if drills.length > 1}
      <select aria-label="Drill" bind:value={drill}>
        {#each drills as each (each)}<option value={each}>{each.title}</option>{/each}
      </select>
    {/if}
    {#if shown}
      {@render buttons?.(shown)}
      <Button
        tip="A drill file that expects this outcome, for the library or for CI"
        onclick={() =>
          saveFile(`${shown.run.drill}${shown.fork ? '-branch' : ''}.yaml`, 'text/yaml', writeBranchFile(shown))}
        >Save as a file</Button
      >
    {/if}
  {/snippet}
</PageHead>
<WhatIf {futures} {presets} onretry={open}
  >{#if shown}{@render note?.(shown)}{/if}</WhatIf
>

<style>
  select {
    max-width: 200px;
  }
</style>
