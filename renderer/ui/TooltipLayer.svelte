<!--
  The page's single tooltip. It shows an element's `data-tip` or the full text of a truncated element. It also explains
  Kafka terms under the pointer or in the focused control's label. It is hidden from screen readers, so controls must
  not rely on it for their accessible names.
-->
<script lang="ts">
  import type { GlossaryLookup, TermExplanation } from './explainer.ts';

  const { explainer }: { explainer: GlossaryLookup } = $props();
  const showAfterMs = 350;
  const margin = 8;
  /** Limits the tooltip's length for long text, such as a message value. */
  const charactersMax = 600;
  let text = $state<string | null>(null);
  let target: Element | null = null;
  /** The element under the pointer whose text may be truncated. */
  let truncatable: Element | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let explanation = $state.raw<TermExplanation | null>(null);
  let explanationTimer: ReturnType<typeof setTimeout> | undefined;
  /**
   * Whether the last input was Tab or an arrow key. Only then does focusing a control show the glossary tooltip for its
   * label.
   */
  let isNavigating = false;
  let box = $state<HTMLElement>();
  let left = $state(0);
  let top = $state(0);
  /** Updates the open tooltip when its element changes, for example when a lag value is refreshed. */
  const observer = new MutationObserver(() => (text = target && tipOf(target)));

  function updateTarget(event: Event): void {
    const at = event.target instanceof Element ? event.target : null;
    const under = at?.closest('.truncate, .whole-words') ?? null;
    const next = at?.closest('[data-tip]') ?? under;
    if (next === target && under === truncatable) return;
    hide();
    if (next === null || (event.type === 'focusin' && !next.matches(':focus-visible'))) return;
    target = next;
    truncatable = under;
    timer = setTimeout(() => {
      text = tipOf(next);
      observer.observe(next, { attributeFilter: ['data-tip'], characterData: true, childList: true, subtree: true });
    }, showAfterMs);
  }

  /** Explains the Kafka term under the pointer. The glossary lookup is delayed until the pointer stops moving. */
  function onpointermove({ target: element, clientX: x, clientY: y, buttons }: PointerEvent): void {
    const at = explanation?.box;
    if (at && x >= at.left && x <= at.right && y >= at.top && y <= at.bottom) return;
    explainLater(() => (element instanceof Element && buttons === 0 ? explainer.atPoint(element, x, y) : null));
  }

  function onfocusin(event: FocusEvent): void {
    updateTarget(event);
    const control = event.target;
    if (isNavigating && control instanceof Element) explainLater(() => explainer.forControl(control));
  }

  function explainLater(find: () => TermExplanation | null): void {
    clearTimeout(explanationTimer);
    explanation = null;
    explanationTimer = setTimeout(() => (explanation = find()), showAfterMs);
  }

  function onInput(event: Event): void {
    isNavigating = event instanceof KeyboardEvent && /^(Tab|Arrow)/.test(event.key);
    hide();
  }

  const textOf = (element: Element): string => element.textContent.replace(/\s+/g, ' ').trim();
  /** A `.whole-words` element is one line high and hides the words that wrap, so its overflow is vertical. */
  const isTruncated = (element: Element): boolean =>
    element.scrollWidth > element.clientWidth ||
    (element.matches('.whole-words') && element.scrollHeight > 1.5 * element.clientHeight);

  /**
   * Returns an element's tooltip: the full version of any truncated text, followed by its `data-tip`. Returns null if
   * that would only repeat the visible text.
   */
  function tipOf(element: Element): string | null {
    const visibleText = element.textContent.trim();
    const given = element.getAttribute('data-tip') ?? visibleText;
    const isRedundant = given === visibleText && ![element, ...element.querySelectorAll('.truncate')].some(isTruncated);
    const fullText =
      truncatable !== null && element.contains(truncatable) && isTruncated(truncatable) ? textOf(truncatable) : '';
    const tip = [given.includes(fullText) ? '' : fullText, isRedundant ? '' : given]
      .filter((each) => each !== '')
      .join('\n');
    if (tip === '') return null;
    return tip.length > charactersMax ? `${tip.slice(0, charactersMax)}…` : tip;
  }

  function hide(): void {
    clearTimeout(timer);
    clearTimeout(explanationTimer);
    explanation = null;
    observer.disconnect();
    target = null;
    truncatable = null;
    text = null;
  }

  $effect(() => {
    const word = explanation?.box;
    const at = text === null ? word : target?.getBoundingClientRect();
    if (!at || !box) return;
    const tipRect = box.getBoundingClientRect();
    const below = at.bottom + 6 + tipRect.height + margin < innerHeight;
    left = Math.max(margin, Math.min(at.left + at.width / 2 - tipRect.width / 2, innerWidth - tipRect.width - margin));
    top = below ? at.bottom + 6 : at.top - tipRect.height - 6;
  });
</script>

<svelte:document
  onpointerover={updateTarget}
  {onpointermove}
  {onfocusin}
  onfocusout={hide}
  onpointerdown={onInput}
  onkeydowncapture={onInput}
/>
<svelte:window onscrollcapture={hide} onblur={hide} />

{#if text || explanation}
  <div class="tooltip" role="tooltip" aria-hidden="true" bind:this={box} style:left="{left}px" style:top="{top}px">
    {#if text}<p>{text}</p>{/if}
    {#if explanation}
      <!-- Render the explanation as CSS generated content, so that the browser's Find in page does not match it. -->
      <div class="explanation">
        <p class="title" data-text={explanation.title}></p>
        <p data-text={explanation.text}></p>
        <p class="hint" data-text={explanation.hint}></p>
      </div>
    {/if}
  </div>
{/if}

<style>
  .tooltip {
    position: fixed;
    z-index: 100;
    /*
     * Size the tooltip to its content. Otherwise a `left` value from the previous tooltip could squeeze it against the
     * window's right edge while it is measured.
     */
    width: max-content;
    max-width: 320px;
    padding: 6px 8px;
    border-radius: var(--radius-control);
    background: var(--surface-3);
    box-shadow: var(--shadow);
    font-size: var(--size-table);
    line-height: 16px;
    overflow-wrap: anywhere;
    pointer-events: none;
  }
  p {
    white-space: pre-line;
  }
  p + .explanation {
    margin-top: 6px;
    padding-top: 6px;
    border-top: 1px solid var(--line-strong);
  }
  [data-text]::before {
    content: attr(data-text);
  }
  .title {
    font-weight: 600;
  }
  .hint {
    margin-top: 4px;
    font-size: var(--size-caption);
    color: var(--text-2);
  }
</style>
