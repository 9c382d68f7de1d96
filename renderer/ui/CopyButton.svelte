<!-- Copies text to the clipboard and briefly shows the result, which is also announced to screen readers. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Copy from '@lucide/svelte/icons/copy';
  import X from '@lucide/svelte/icons/x';
  import Button from './Button.svelte';
  import IconButton from './IconButton.svelte';

  type Props = {
    text: string;
    label: string;
    copiedLabel?: string;
    /** Shows the label on a button with this look, instead of only an icon. */
    look?: 'primary' | 'plain';
  };
  const { text, label, copiedLabel = 'Copied', look }: Props = $props();
  const shownForMs = 1_500;
  let outcome = $state<'copied' | 'refused' | null>(null);
  const outcomeText = $derived(
    outcome === null ? '' : outcome === 'copied' ? copiedLabel : 'The browser refused to copy it',
  );

  async function copy(): Promise<void> {
    // The browser may deny clipboard access, for example when the page is not focused.
    outcome = await navigator.clipboard.writeText(text).then(
      () => 'copied' as const,
      () => 'refused' as const,
    );
    setTimeout(() => (outcome = null), shownForMs);
  }
</script>

{#if look}
  <Button {look} onclick={copy}>{outcomeText || label}</Button>
{:else}
  <IconButton {label} tip={outcomeText || label} onclick={copy}>
    {#if outcome === 'copied'}
      <Check size={14} color="var(--ok-text)" />
    {:else if outcome === 'refused'}
      <X size={14} color="var(--lost-text)" />
    {:else}
      <Copy size={14} />
    {/if}
  </IconButton>
{/if}
<span class="visually-hidden" aria-live="polite">{outcomeText}</span>
