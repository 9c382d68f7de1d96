<!--
  The on-call exercises, in which the user diagnoses and fixes a hidden fault. The user takes one of the alerts, or a
  random one.
-->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import Phone from '@lucide/svelte/icons/phone-call';
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { difficultyLabels } from './incident-words.ts';
  import { onCallExercises } from '../../../../main/drills/common/on-call/exercises.ts';
  import ExerciseCard from './ExerciseCard.svelte';
  import { readExerciseOutcome } from './exercise-progress.ts';
  import Field from '../../../ui/Field.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import { incidentLimits, type Placement } from '../../../../main/contract/placement.ts';
  import RunButton from '../../experiments/RunButton.svelte';

  const { busy }: { busy: boolean } = $props();
  const { appPreferences, cluster, router } = getPage();

  type Level = 'any' | keyof typeof difficultyLabels;
  let level = $state<Level>('any');
  let seed = $state('');
  let refusal = $state.raw<ErrorResponse | null>(null);
  const isSeedValid = $derived(seed === '' || /^\d{1,9}$/.test(seed));

  let isStarting = $state(false);
  const shownLevels = $derived(
    (['first', 'basic', 'advanced'] as const).filter((each) => level === 'any' || level === each),
  );
  const isBlocked = $derived(busy || isStarting || !isSeedValid);

  async function start(choice: Placement & { readonly name?: string }): Promise<void> {
    isStarting = true;
    refusal = null;
    try {
      await cluster.bridge.request('incident.start', {
        ...choice,
        ...(level === 'any' ? {} : { level }),
        ...(seed === '' ? {} : { seed: Number(seed) }),
      });
      if (!hasLeft) router.go('drills', ['run']);
    } catch (error) {
      refusal = toDisplayableError(error);
    } finally {
      isStarting = false;
    }
  }

  /** A slow start must not take the user away from another screen. */
  let hasLeft = false;
  onDestroy(() => (hasLeft = true));
</script>

<section aria-label="On call">
  <p>
    Take an alert, find its cause with the app’s screens, and fix it safely. Each exercise has a temporary cluster of
    its own.
  </p>
  <div class="choices">
    <Segmented
      label="Difficulty"
      value={level}
      choices={[
        { value: 'any', label: 'Any' },
        { value: 'first', label: difficultyLabels.first },
        { value: 'basic', label: difficultyLabels.basic },
        { value: 'advanced', label: difficultyLabels.advanced },
      ]}
      onchange={(next: Level) => (level = next)}
    />
    <Field label="Seed" hint="repeats the same incident" inline error={isSeedValid ? null : 'a whole number'}>
      {#snippet control(props)}<input {...props} inputmode="numeric" placeholder="random" bind:value={seed} />{/snippet}
    </Field>
    <RunButton limits={incidentLimits} disabled={isBlocked} onrun={start}>
      <Phone size={14} /> Take a random call
    </RunButton>
    {#if isStarting}<span class="note">Starting the cluster…</span>{/if}
  </div>
  {#if refusal}<RefusalBox {refusal} />{/if}
  {#if busy}
    <p class="note">A drill is running. <a href={router.href('drills', ['run'])}>Watch it</a></p>
  {/if}
  {#each shownLevels as shown (shown)}
    <h2>{difficultyLabels[shown]}</h2>
    <div class="cards">
      {#each onCallExercises.filter((each) => each.level === shown) as exercise (exercise.name)}
        <ExerciseCard
          {exercise}
          outcome={readExerciseOutcome(appPreferences, exercise.name)}
          disabled={isBlocked}
          onstart={() => void start({ onTemporaryCluster: true, name: exercise.name })}
        />
      {/each}
    </div>
  {/each}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    gap: 12px;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 2px;
    font-size: var(--size-body);
    line-height: 20px;
  }
  h2 {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  .cards {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(230px, 1fr));
    gap: var(--panel-gap);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 12px 24px;
  }
  .note {
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  .note a {
    color: var(--accent-text);
  }
</style>
