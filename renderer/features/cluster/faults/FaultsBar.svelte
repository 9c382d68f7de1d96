<!--
  The one place of the Cluster screen that lists what is broken on purpose, with the buttons that repair it. Faults that
  do not fit beside the screen's tabs move into a menu.
-->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import X from '@lucide/svelte/icons/x';
  import { innerWidth } from 'svelte/reactivity/window';
  import { describeActiveFault } from '../../../../main/core/faults/fault-text.ts';
  import { describeSplit, isLinkCut } from '../../../../main/results/episodes/episode-words.ts';
  import { brokerActionDisabledReason, brokerActionTexts } from '../../../state/actions.ts';
  import { listClusterNodes } from '../../../state/cluster-model.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { plural } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import { nodeNamerOf } from '../../../../main/core/nodes.ts';

  /** With `hasBrokerButtons`, the stage offers the repair of a single broker. */
  const { hasBrokerButtons }: { hasBrokerButtons: boolean } = $props();

  /** The width of the sidebar, the title, the tabs and the buttons, and the estimated widths of a letter and of a chip's frame. */
  const widths = { taken: 850, letter: 6.4, frame: 50 };

  const { actions } = getPage();
  const model = getModel();
  const active = $derived(model.current.facts.faults);
  const nameNodes = $derived(nodeNamerOf(model.current.facts));
  const faults = $derived.by(() => {
    // The cut of a rack consists of many faults, which are shown as one.
    const all = active.map(({ fault }) => fault);
    const split = all.length > 0 && all.every(isLinkCut) ? describeSplit(all, nameNodes) : null;
    if (split !== null) return [{ text: `${split.inside} ↔ ${split.outside} cut`, heal: healAll }];
    return active.map((each) => ({
      text: describeActiveFault(each, nameNodes),
      heal: () => void actions.clearFault(each.id),
    }));
  });
  const repairs = $derived(
    (['start', 'resume'] as const).flatMap((verb) => {
      const nodes = listClusterNodes(model.current).filter((each) => !brokerActionDisabledReason(verb, each));
      if (nodes.length < (hasBrokerButtons ? 2 : 1) || model.current.facts.state === 'stopping') return [];
      const ids = nodes.map(({ id }) => id);
      const subject = ids.length > 3 ? plural(ids.length, 'broker') : nameNodes(ids);
      return [{ verb, ids, text: `${brokerActionTexts[verb].label} ${subject}` }];
    }),
  );
  const fits = $derived(
    [...faults, ...repairs].reduce((sum, { text }) => sum + text.length * widths.letter + widths.frame, widths.taken) <=
      (innerWidth.current ?? 0),
  );

  function healAll(): void {
    void actions.clearFaults();
  }
</script>

{#if faults.length + repairs.length > 0}
  <section aria-label="Active faults">
    {#if faults.length > 0 && fits}
      <ul>
        {#each faults as { text, heal }, index (index)}
          <li class="fault">
            <StateGlyph shape="triangle" tone="lost" size={10} />{text}
            {#if faults.length > 1}
              <IconButton label="Heal {text}" onclick={heal}><X size={12} /></IconButton>
            {/if}
          </li>
        {/each}
      </ul>
    {:else if faults.length > 0}
      <Menu items={faults.map(({ text, heal }) => ({ kind: 'action', label: text, hint: 'heal', run: heal }))}>
        {#snippet trigger({ props })}
          <button type="button" {...props} class="fault">
            <StateGlyph shape="triangle" tone="lost" size={10} />{plural(faults.length, 'fault')}<ChevronDown
              size={12}
            />
          </button>
        {/snippet}
      </Menu>
    {/if}
    {#if faults.length > 0}
      <Button size="small" onclick={healAll}>{faults.length === 1 ? 'Heal' : 'Heal all faults'}</Button>
    {/if}
    {#each repairs as { verb, ids, text } (verb)}
      <Button size="small" onclick={() => ids.forEach((id) => void actions.broker(verb, id))}>{text}</Button>
    {/each}
  </section>
{/if}

<style>
  section,
  ul,
  .fault {
    display: flex;
    align-items: center;
    gap: 6px;
    white-space: nowrap;
  }
  .fault {
    height: 24px;
    padding: 0 8px;
    border-radius: var(--radius-control);
    background: var(--lost-soft);
    color: var(--lost-text);
    font-size: var(--size-table);
    font-weight: 500;
  }
  .fault:has(:global(button)) {
    gap: 4px;
    padding-right: 0;
  }
</style>
