<!-- The live output of a declared service. Only the visible lines are rendered, and it holds still while scrolled up. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { serviceOutputLinesMax } from '../../../../main/contract/declared-services.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import { formatCount } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import { observeSize } from '../../../ui/observe-size.ts';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import { visibleRowWindow } from '../../../ui/window-of-rows.ts';
  import { OutputTail } from './output-tail.svelte.ts';

  const { name, showsInstances }: { name: string; showsInstances: boolean } = $props();
  const { cluster } = getPage();
  const rowHeight = 20;
  const tail = untrack(() => new OutputTail(cluster.bridge, name));

  let filter = $state('');
  let visibility = $state(document.visibilityState);
  /** The scroll position that the user has chosen, or null while the view follows the end. */
  let heldTop = $state<number | null>(null);
  let viewHeight = $state(0);
  const isConnected = $derived(cluster.connection.phase === 'connected');
  const isLive = $derived(heldTop === null && visibility === 'visible' && !cluster.paused && isConnected);
  $effect(() => (isLive ? untrack(() => tail.follow()) : undefined));

  const lines = $derived.by(() => {
    const [all, text] = [tail.lines ?? [], filter.toLowerCase()];
    return text === '' ? all : all.filter((line) => line.text.toLowerCase().includes(text));
  });
  const top = $derived(heldTop ?? Math.max(0, lines.length * rowHeight - viewHeight));
  const { first, end } = $derived(visibleRowWindow(top, viewHeight, rowHeight, lines.length));

  /** A restarted service soon pushes its stack trace out of view. */
  const exitIndex = $derived(lines.findLastIndex(({ kind }) => kind === 'problem'));
  const isExitAbove = $derived(exitIndex >= 0 && (exitIndex + 1) * rowHeight <= top);
  let scroller = $state<HTMLElement>();

  function showExit(): void {
    heldTop = Math.max(0, (exitIndex + 1) * rowHeight - viewHeight);
    scroller?.scrollTo({ top: heldTop });
  }

  function keepAtEnd(view: HTMLElement): void {
    void [lines, viewHeight];
    if (heldTop === null) view.scrollTop = view.scrollHeight;
  }

  function onscroll({ currentTarget: view }: { readonly currentTarget: HTMLElement }): void {
    heldTop = view.scrollHeight - view.scrollTop - view.clientHeight < rowHeight ? null : view.scrollTop;
  }
</script>

<svelte:document bind:visibilityState={visibility} />

<div class="frame">
  <header>
    <h3>Output</h3>
    <span>
      {(tail.lines?.length ?? 0) >= serviceOutputLinesMax ? `The last ${formatCount(serviceOutputLinesMax)} lines` : ''}
    </span>
    {#if isExitAbove}<Button size="small" onclick={showExit}>Show the last exit</Button>{/if}
    {#if heldTop !== null}<Button size="small" onclick={() => (heldTop = null)}>Follow the output</Button>{/if}
    <SearchBox
      value={filter}
      label="Filter the output"
      main={false}
      width={180}
      oninput={(text) => ([filter, heldTop] = [text, null])}
    />
    <CopyButton text={lines.map(({ text }) => text).join('\n')} label="Copy the output" />
  </header>
  {#if tail.refusal}<RefusalBox refusal={tail.refusal} />{/if}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    bind:this={scroller}
    class="view"
    role="region"
    aria-label="Output of {name}"
    tabindex="0"
    data-no-terms
    {onscroll}
    {@attach observeSize(({ height }) => (viewHeight = height))}
    {@attach keepAtEnd}
  >
    {#if lines.length > 0}
      <div class="lines mono" style:height="{lines.length * rowHeight}px" style:padding-top="{first * rowHeight}px">
        {#each lines.slice(first, end) as { sequence, wallMs, instance, kind, text } (sequence)}
          <div class={kind}><time>{formatTime(wallMs)}{showsInstances ? ` #${instance}` : ''}</time>{text}</div>
        {/each}
      </div>
    {:else if tail.lines !== null}
      <p>{tail.lines.length > 0 ? `No line contains “${filter}”.` : `The output of ${name} appears here.`}</p>
    {/if}
  </div>
</div>

<style>
  .frame {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: 6px;
    background: var(--surface-0);
  }
  header {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px;
    padding: 4px 4px 4px 12px;
  }
  h3 {
    font-size: var(--size-body);
    font-weight: 600;
  }
  header > span:first-of-type {
    flex: 1;
    font-size: var(--size-caption);
    color: var(--text-2);
  }
  .view {
    flex: 1;
    min-height: 0;
    overflow: auto;
    overflow-anchor: none;
    outline-offset: -2px;
  }
  .lines {
    box-sizing: border-box;
    width: max-content;
    padding-inline: 12px;
    font-size: var(--size-table);
    line-height: 20px;
    white-space: pre;
    user-select: text;
  }
  .lines > div {
    height: 20px;
  }
  time {
    margin-right: 14px;
    color: var(--text-3);
    user-select: none;
  }
  p,
  .note {
    color: var(--text-2);
  }
  p {
    padding: 2px 12px;
  }
  .problem {
    color: var(--degraded-text);
  }
</style>
