<!--
  The form that starts an on-call exercise, in which the user diagnoses and fixes a hidden fault. It offers a
  difficulty and a random seed.
-->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone-call';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getPage } from '../../state/context.ts';
  import { difficultyLabels } from './incident-words.ts';
  import Field from '../../ui/Field.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { incidentLimits, type Placement } from '../../../main/contract/placement.ts';
  import RunButton from '../shell/RunButton.svelte';

  const { busy }: { busy: boolean } = $props();
  const { cluster, router } = getPage();

  type Level = 'any' | keyof typeof difficultyLabels;
  let level = $state<Level>('any');
  let seed = $state('');
  let refusal = $state.raw<ErrorResponse | null>(null);
  const isSeedValid = $derived(seed === '' || /^\d{1,9}$/.test(seed));

  async function start(placement: Placement): Promise<void> {
    refusal = null;
    try {
      await cluster.bridge.request('incident.start', {
        ...placement,
        ...(level === 'any' ? {} : { level }),
        ...(seed === '' ? {} : { seed: Number(seed) }),
      });
      router.go('drills', ['run']);
    } catch (error) {
      refusal = toDisplayableError(error);
    }
  }
</script>

<section aria-label="On call">
  <h2>Diagnose and fix an unknown failure</h2>
  <p>
    You have what you would have on a real night shift: failing clients and the screens of this app. Report the problem,
    find the cause, fix it. Then you see the cause, how long each part took, what was lost, and which symptoms pointed
    to the cause.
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
  </div>
  <RunButton limits={incidentLimits} disabled={busy || !isSeedValid} onrun={start}
    ><Phone size={14} /> Go on call</RunButton
  >
  {#if refusal}<RefusalBox {refusal} />{/if}
  {#if busy}<p class="note">A drill is running. <a href={router.href('drills', ['run'])}>Watch it</a></p>{/if}
  <p class="note">The incident runs on a temporary cluster, which all screens show until you close the incident.</p>
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    align-items: flex-start;
    gap: 16px;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 24px max(24px, 50% - 320px);
    font-size: var(--size-body);
    line-height: 20px;
    background: var(--surface-1);
  }
  h2 {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  p {
    max-width: 68ch;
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
