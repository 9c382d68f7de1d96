<!-- The start position and filters of the message list, which are stored in the URL. -->
<script lang="ts" module>
  export type StartPositionKind = 'last' | 'oldest' | 'offset' | 'time' | 'live' | 'latest';
</script>

<script lang="ts">
  import { onDestroy, type Snippet } from 'svelte';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import { getPage } from '../../state/context.ts';
  import { formatForDateTimeInput } from '../../text/date-time.ts';
  import { parseDateTimeInput, timeZoneLabel } from '../../text/time-zone.ts';
  import Button from '../../ui/Button.svelte';
  import Menu from '../../ui/Menu.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import type { MessageFeed } from './message-feed.svelte.ts';

  type Props = {
    feed: MessageFeed;
    begin: StartPositionKind;
    offset: number;
    timeMs: number;
    lastCount: number;
    /** A filter expression that came from a link and that the user has not confirmed yet, or '' if there is none. */
    linked: string;
    committed: boolean;
    control: boolean;
    /** The key and value decoder selectors. */
    children: Snippet;
  };
  const { feed, begin, offset, timeMs, lastCount, linked, committed, control, children }: Props = $props();
  const { cluster, router, preferences } = getPage();

  const appliedExpression = $derived(router.query('where'));
  /**
   * The text in the filter expression field. The user can edit it, and it is reset whenever the URL's `where` parameter
   * changes.
   */
  let expressionInput = $derived(appliedExpression);
  let expressionProblem = $state<string | null>(null);
  let isDestroyed = false;
  onDestroy(() => (isDestroyed = true));

  async function useExpression(): Promise<void> {
    const expression = expressionInput;
    const { problem } = await cluster.bridge.request('messages.checkExpression', { expression });
    // Ignore the response if the user has edited the expression or left the screen in the meantime.
    if (isDestroyed || expressionInput !== expression) return;
    expressionProblem = problem;
    if (problem !== null) return;
    router.setQuery({ where: expression.trim() });
    if (expression.trim() !== '') preferences.rememberFilter(expression.trim());
  }

  /** Removes the search text and the filter expression, including one that was typed but not applied. */
  export function clear(): void {
    expressionInput = '';
    expressionProblem = null;
    router.setQuery({ text: null, where: null, back: null, count: null });
  }
</script>

<Toolbar label="Start position">
  <Segmented
    label="Start position"
    value={begin}
    choices={[
      { value: 'last', label: 'Newest', tip: `The last ${lastCount}` },
      { value: 'oldest', label: 'Oldest' },
      { value: 'offset', label: 'Offset' },
      { value: 'time', label: 'Time' },
      { value: 'live', label: 'Live', tip: 'Follows the end of the log' },
      { value: 'latest', label: 'Per key', tip: 'The latest value of each key, as compaction would leave it' },
    ]}
    onchange={(value) => router.setQuery({ from: value === 'last' ? null : value, message: null })}
  />
  {#if begin === 'offset'}
    <input
      type="number"
      min="0"
      aria-label="Start offset"
      value={offset}
      onchange={(event) => router.setQuery({ offset: event.currentTarget.value })}
    />
  {:else if begin === 'time'}
    <input
      type="datetime-local"
      step="1"
      aria-label="Start time, in {timeZoneLabel()}"
      value={formatForDateTimeInput(timeMs)}
      onchange={({ currentTarget: { value } }) =>
        router.setQuery({ time: value === '' ? null : new Date(parseDateTimeInput(value)).toISOString() })}
    />
  {:else if begin === 'live'}
    <Button size="small" onclick={() => feed.togglePause()}
      >{#if feed.paused}<Play size={13} /> Resume{:else}<Pause size={13} /> Pause{/if}</Button
    >
  {/if}
  <SearchBox
    label="Text in key, value, headers"
    value={router.query('text')}
    width={210}
    oninput={(value) => router.setQuery({ text: value })}
  />
  <form
    onsubmit={(event) => {
      event.preventDefault();
      void useExpression();
    }}
  >
    <input
      class="mono where"
      type="text"
      spellcheck="false"
      autocomplete="off"
      list="message-filters"
      aria-label="Filter expression"
      aria-invalid={expressionProblem !== null}
      placeholder="value.amount > 100"
      data-tip="Press Enter to apply. Example: value.amount > 100 and key startsWith &quot;eu&quot;&#10;Fields: key, value, headers, offset, partition, timestamp, size&#10;Operators: and or not contains startsWith endsWith matches in exists(…) length(…) lower(…)"
      bind:value={expressionInput}
      onblur={() => {
        if (expressionInput !== appliedExpression) void useExpression();
      }}
    />
    <datalist id="message-filters">
      {#each preferences.messageFilters as used (used)}<option value={used}></option>{/each}
    </datalist>
  </form>
  {@render children()}
  <!-- This menu is hidden in the "Per key" view, which always uses read_committed and skips control records. -->
  {#if begin !== 'latest'}<Menu
      heading="Isolation and control records"
      items={[
        {
          kind: 'check',
          label: 'Only committed transactions',
          checked: committed,
          toggle: () => router.setQuery({ isolation: committed ? null : 'committed' }),
        },
        {
          kind: 'check',
          label: 'Control records',
          checked: control,
          toggle: () => router.setQuery({ control: control ? null : 'shown' }),
        },
      ]}
    >
      {#snippet trigger({ props })}
        <button {...props} type="button" class="plain"
          >{committed ? 'Only committed' : 'With uncommitted'}{control ? ' + control' : ''}</button
        >
      {/snippet}
    </Menu>{/if}
</Toolbar>
{#if linked !== ''}
  <p class="linked" role="status">
    This link has a filter expression: <code>{linked}</code>
    <Button size="small" onclick={() => void useExpression()}>Apply filter</Button>
    <Button size="small" onclick={() => router.setQuery({ where: null })}>Remove</Button>
  </p>
{/if}
{#if expressionProblem}<p class="problem" role="alert">Invalid expression: {expressionProblem}.</p>{/if}

<style>
  form {
    display: flex;
    flex: 1;
    /* Wide enough for the placeholder and the browser's drop-down arrow. In a narrower window, the toolbar wraps. */
    min-width: 184px;
  }
  .where {
    flex: 1;
    min-width: 0;
    padding: 0 8px;
  }
  input[type='number'] {
    width: 110px;
  }
  .plain {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    height: 24px;
    padding: 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    background: var(--surface-2);
    font-size: var(--size-table);
    font-weight: 500;
    white-space: nowrap;
  }
  .plain:hover {
    background: var(--surface-3);
  }
  .linked {
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    margin: 0;
    padding: 4px 16px;
    background: var(--surface-2);
    font-size: var(--size-table);
  }
  .linked code {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .problem {
    flex: none;
    padding: 4px 16px;
    background: var(--lost-soft);
    color: var(--lost-text);
    font-size: var(--size-table);
  }
</style>
