<!-- The question of a step. Every answer is explained, and a wrong one can be followed by another. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import X from '@lucide/svelte/icons/x';
  import { tick } from 'svelte';
  import type { Answer, CourseStep } from '../../../main/learn/common/course/lesson.ts';
  import LessonText from './LessonText.svelte';

  const { step, onright }: { step: CourseStep; onright: () => void } = $props();
  const id = $props.id();
  let tried = $state.raw<readonly Answer[]>([]);
  let feedback = $state<HTMLElement>();
  const chosen = $derived(tried.at(-1));

  async function choose(answer: Answer): Promise<void> {
    tried = [...tried.filter((each) => each !== answer), answer];
    if (answer.isRight) onright();
    await tick();
    feedback?.scrollIntoView({ block: 'nearest' });
  }
</script>

<div role="group" aria-labelledby={id}>
  <h3 {id}><LessonText text={step.question} /></h3>
  {#each step.answers as answer (answer.text)}
    {const isTried = $derived(tried.includes(answer))}
    <button
      type="button"
      data-no-terms
      class={{ right: isTried && answer.isRight, wrong: isTried && !answer.isRight }}
      aria-pressed={answer === chosen}
      onclick={() => choose(answer)}
    >
      <span>{answer.text}</span>
      {#if isTried && answer.isRight}<Check size={14} />{:else if isTried}<X size={14} />{/if}
    </button>
  {/each}
  <p role="status" bind:this={feedback}>
    {#if chosen}
      <strong>{chosen.isRight ? 'Right.' : 'Not quite.'}</strong> <LessonText text={chosen.explanation} />
    {/if}
  </p>
</div>

<style>
  div {
    display: grid;
    gap: 8px;
  }
  h3 {
    font-size: inherit;
    font-weight: 600;
  }
  button {
    display: grid;
    grid-template-columns: 1fr 14px;
    align-items: center;
    gap: 4px;
    padding: 6px 8px 6px 11px;
    border: 1px solid transparent;
    border-radius: var(--radius-control);
    background: var(--fill);
    font-size: var(--size-body);
    line-height: 18px;
    font-weight: 550;
    text-align: left;
    cursor: pointer;
  }
  button:hover {
    background: var(--fill-hover);
  }
  button[aria-pressed='true'] {
    border-color: currentColor;
  }
  button.right {
    background: var(--ok-soft);
    color: var(--ok-text);
  }
  button.wrong {
    background: var(--lost-soft);
    color: var(--lost-text);
  }
  p {
    font-size: var(--size-body);
    line-height: 19px;
    color: var(--text-2);
  }
  strong {
    font-weight: 600;
    color: var(--text-1);
  }
</style>
