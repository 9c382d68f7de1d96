<!-- Renders the toast notifications. Warnings and errors have no timeout. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import type { Notices } from '../../state/notices.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  const { notices }: { notices: Notices } = $props();

  const glyphs = {
    done: { shape: 'disc', tone: 'ok' },
    fault: { shape: 'cross', tone: 'lost' },
    warning: { shape: 'triangle', tone: 'degraded' },
    refused: { shape: 'triangle', tone: 'lost' },
  } as const;

  let section = $state<HTMLElement>();

  /** Lets notices time out again, unless the pointer or the keyboard focus is still inside the list. */
  function handleLeave({ relatedTarget }: MouseEvent | FocusEvent): void {
    const isInside = relatedTarget instanceof Node && section?.contains(relatedTarget) === true;
    notices.hold(isInside || section?.matches(':hover, :has(:focus-visible)') === true);
  }

  /**
   * Hovering over a notice suspends automatic dismissal. Removing that notice fires no `pointerleave` event, so resume
   * automatic dismissal here.
   */
  function dismiss(id: number): void {
    notices.dismiss(id);
    notices.hold(false);
  }
</script>

<section
  bind:this={section}
  class="notices"
  aria-label="Notices"
  aria-live="polite"
  onpointerover={() => notices.hold(true)}
  onpointerleave={handleLeave}
  onfocusin={() => notices.hold(true)}
  onfocusout={handleLeave}
>
  {#each notices.list as notice (notice.id)}
    <div class="notice {notice.tone}" role={notice.tone === 'refused' ? 'alert' : undefined}>
      <StateGlyph {...glyphs[notice.tone]} />
      <div class="text">
        <p>{notice.title}</p>
        {#each notice.detail ? notice.detail.split('\n') : [] as line, index (index)}
          <p class="detail">{line}</p>
        {/each}
      </div>
      {#if notice.action}
        {const action = $derived(notice.action)}
        <Button
          size="small"
          onclick={() => {
            dismiss(notice.id);
            action.run();
          }}
        >
          {action.label}
        </Button>
      {/if}
      <IconButton label="Dismiss" onclick={() => dismiss(notice.id)}><X size={14} /></IconButton>
    </div>
  {/each}
</section>

<style>
  .notices {
    position: fixed;
    z-index: 40;
    left: calc(var(--rail-width) + 12px);
    bottom: 38px;
    /* Keep the notices above the running jobs, and above any element with the anchor name `--below-notices`. */
    bottom: calc(anchor(--below-notices top, anchor(--running-jobs top, 30px)) + 8px);
    display: grid;
    gap: 8px;
    justify-items: start;
    max-width: 440px;
    pointer-events: none;
  }
  .notice {
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 6px 6px 6px 12px;
    border-radius: var(--radius-panel);
    background: var(--surface-2);
    box-shadow: var(--shadow);
    pointer-events: auto;
  }
  .refused {
    align-items: flex-start;
    padding: 10px 6px 10px 12px;
  }
  .refused > :global(svg) {
    margin-top: 4px;
  }
  .text {
    flex: 1;
    font-weight: 500;
  }
  .detail {
    font-weight: 400;
    color: var(--text-2);
  }
  .detail + .detail {
    margin-top: 6px;
  }
</style>
