<!-- A text of a lesson, with its terms and settings emphasized. -->
<script lang="ts">
  import { splitLessonText } from '../../../main/learn/common/course/lesson.ts';

  const { text }: { text: string } = $props();
  /** A longer setting may not fit on one line of the panel, so it can wrap after a dot. */
  const lineLengthMax = 30;
  const splitSetting = (name: string): string[] => (name.length > lineLengthMax ? name.split(/(?<=\.)/) : [name]);
</script>

{#each splitLessonText(text) as part, index (index)}
  {#if part.kind === 'term'}
    <b data-term>
      {part.text}
    </b>
  {:else if part.kind === 'code'}
    <code>
      {#each splitSetting(part.text) as piece, at (at)}
        {#if at > 0}<wbr />{/if}{piece}
      {/each}
    </code>
  {:else}
    {part.text}
  {/if}
{/each}

<style>
  b {
    font-weight: 650;
  }
  code {
    font-family: var(--font-mono);
    font-size: 0.92em;
    overflow-wrap: anywhere;
  }
</style>
