<!-- An on-call exercise, which begins with its alert. It also shows how the learner's last attempt ended. -->
<script lang="ts">
  import CircleX from '@lucide/svelte/icons/circle-x';
  import Timer from '@lucide/svelte/icons/timer';
  import TrendingUp from '@lucide/svelte/icons/trending-up';
  import type { OnCallExercise } from '../../../../main/drills/common/on-call/exercises.ts';

  type Props = {
    exercise: OnCallExercise;
    /** Null if the learner has never finished the exercise. */
    outcome: string | null;
    disabled: boolean;
    onstart: () => void;
  };
  const { exercise, outcome, disabled, onstart }: Props = $props();
  const symptoms = {
    errors: { label: 'Failed writes', icon: CircleX },
    lag: { label: 'Consumer lag', icon: TrendingUp },
    latency: { label: 'Slow writes', icon: Timer },
  };
  const symptom = $derived(symptoms[exercise.symptom]);
</script>

<button type="button" class={exercise.symptom} {disabled} onclick={onstart}>
  <span class="symptom"><symptom.icon size={14} />{symptom.label}</span>
  <b>{exercise.alert}</b>
  <span class="foot">
    <span>{outcome ?? ''}</span><span class="verb">{outcome === null ? 'Take the call' : 'Try again'}</span>
  </span>
</button>

<style>
  button {
    display: flex;
    flex-direction: column;
    gap: 8px;
    min-height: 128px;
    padding: 14px 16px;
    border: 1px solid var(--line);
    border-radius: var(--radius-panel);
    background: var(--surface-1);
    text-align: left;
  }
  button:hover:enabled {
    border-color: var(--accent);
  }
  .symptom {
    display: flex;
    align-items: center;
    gap: 6px;
    font-size: var(--size-table);
    font-weight: 600;
    color: var(--degraded-text);
  }
  .errors .symptom {
    color: var(--lost-text);
  }
  b {
    flex: 1;
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 550;
  }
  .foot {
    display: flex;
    justify-content: space-between;
    gap: 8px;
    width: 100%;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  button:enabled .verb {
    flex: none;
    color: var(--accent-text);
  }
</style>
