<!-- The shell commands that apply a fix, with a button that copies them. -->
<script lang="ts">
  import { getModel } from '../../state/context.ts';
  import CopyButton from '../../ui/CopyButton.svelte';
  import { buildFixScript } from './fix-steps.ts';

  const { commands }: { commands: readonly string[] } = $props();
  const model = getModel();
  const shownLinesMax = 50;
  const shownCharactersPerLineMax = 400;

  const script = $derived(buildFixScript(commands, model.current.facts.bootstrap));
  const shownScript = $derived(
    script
      .split('\n', shownLinesMax)
      .map((line) => (line.length > shownCharactersPerLineMax ? `${line.slice(0, shownCharactersPerLineMax)}…` : line))
      .join('\n'),
  );
</script>

<div class="commands">
  <!-- A scrollable region must be focusable, so that it can be scrolled with the keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <pre class="mono" tabindex="0" role="region" aria-label="Commands" data-no-terms>{shownScript}</pre>
  <CopyButton text={script} label="Copy the commands" />
</div>
{#if shownScript !== script}
  <p class="caption">The commands are shortened here. The copy button copies them in full.</p>
{/if}

<style>
  .commands {
    display: flex;
    align-items: start;
    gap: 4px;
  }
  pre {
    flex: 1;
    min-width: 0;
    max-height: var(--commands-height, 120px);
    margin: 0;
    padding: 8px;
    overflow: auto;
    font-size: var(--size-table);
    line-height: 17px;
    background: var(--surface-0);
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
  }
</style>
