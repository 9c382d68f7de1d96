<!-- A text of a lesson, with its terms and settings emphasized. -->
<script lang="ts">
  import { splitLessonText } from '../../../main/course/lesson.ts';

  const { text }: { text: string } = $props();
  /** A longer setting gets smaller letters, so that it fits on one line of the panel. */
  const lineLengthMax = 30;
</script>

{#each splitLessonText(text) as part, index (index)}{#if part.kind === 'term'}<b data-term>{part.text}</b
    >{:else if part.kind === 'code'}<code class:long={part.text.length > lineLengthMax}>{part.text}</code
    >{:else}{part.text}{/if}{/each}

<style>
  b {
    font-weight: 650;
  }
  code {
    font-family: var(--font-mono);
    font-size: 0.92em;
    overflow-wrap: anywhere;
  }
  .long {
    font-size: var(--size-caption);
    letter-spacing: -0.02em;
  }
</style>
