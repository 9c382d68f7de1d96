<!-- Lists the steps of a move in their order, with the engine's warnings, or the reasons why the move cannot run. -->
<script lang="ts">
  import FormWarning from '../../ui/FormWarning.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import type { MoveReview } from './move-review.svelte.ts';

  const { review }: { review: MoveReview } = $props();
  const { value, refusal } = $derived(review.preview);
</script>

{#if refusal}
  <RefusalBox {refusal} onretry={review.reload} />
{:else if value === null}
  <p class="note">Checking the effect on the cluster…</p>
{:else if value.obstacles.length > 0}
  <RefusalBox
    refusal={{ code: 'CANNOT_START', message: value.obstacles.join(' '), advice: null }}
    onretry={review.reload}
  />
{:else}
  <ul class="consequences" aria-label="Steps" aria-busy={!review.isCurrent}>
    {#each value.steps as step (step)}<li>{step}</li>{:else}<li>The cluster has finished all the steps.</li>{/each}
  </ul>
  {#if value.warnings.length > 0}<FormWarning>{value.warnings.join(' ')}</FormWarning>{/if}
{/if}
