<!-- A success or failure result, shown as a glyph, a one-word verdict and a sentence. -->
<script lang="ts">
  import StateGlyph from './StateGlyph.svelte';

  type Props = { isWell: boolean; word: string; text: string };
  const { isWell, word, text }: Props = $props();
</script>

<p class={isWell ? 'ok' : 'lost'}>
  <StateGlyph shape={isWell ? 'disc' : 'cross'} tone={isWell ? 'ok' : 'lost'} />
  <strong>{word}</strong>
  <span>{text}</span>
</p>

<style>
  p {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 8px 16px;
    font-size: var(--size-headline);
    line-height: 20px;
  }
  .ok {
    background: var(--ok-soft);
  }
  .lost {
    background: var(--lost-soft);
  }
  strong {
    font-weight: 600;
  }
</style>
