<!-- A toolbar with the search text and the filter expression, which are stored in the URL. -->
<script lang="ts">
  import { onDestroy, onMount, type Snippet } from 'svelte';
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';

  type Props = {
    label: string;
    /** Whether the search text gets the focus when the toolbar appears. */
    focusesText?: boolean;
    before?: Snippet;
    after?: Snippet;
  };
  const { label, focusesText = false, before, after }: Props = $props();
  const { cluster, router, preferences } = getPage();
  onMount(() => {
    if (focusesText) document.querySelector<HTMLElement>('main [data-search]')?.focus();
  });

  /** A filter expression that came from a link and that the user has not confirmed yet, or '' if there is none. */
  const linked = $derived(router.isChosen('where') ? '' : router.query('where'));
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

<Toolbar {label}>
  {@render before?.()}
  <SearchBox
    label="Text in key, value, headers"
    value={router.query('text')}
    width={210}
    minWidth={210}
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
      data-tip='Press Enter to apply. Example: value.amount > 100 and key startsWith "eu"&#10;Fields: key, value, headers, offset, partition, timestamp, size, totalSize&#10;Operators: and or not contains startsWith endsWith matches in exists(…) length(…) lower(…)'
      bind:value={expressionInput}
      onblur={() => {
        if (expressionInput !== appliedExpression) void useExpression();
      }}
    />
    <datalist id="message-filters">
      <!-- A suggestion that equals the applied filter would reopen the browser's list over the results. -->
      {#each
        expressionInput !== '' && expressionInput === appliedExpression ? [] : preferences.messageFilters as used (used)
      }
        <option value={used}></option>
      {/each}
    </datalist>
  </form>
  {@render after?.()}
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
