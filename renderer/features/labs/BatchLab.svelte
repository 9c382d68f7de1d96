<!-- The picture of batches in a lesson: a starting setup, and below it the same setup with the learner's changes. -->
<script lang="ts">
  import {
    defaultBatchSetup,
    type BatchControl,
    type BatchFact,
    type BatchSetup,
  } from '../../../main/contract/batch-views.ts';
  import { batchControls, formatSetting } from './batch-words.ts';
  import BatchControls from './BatchControls.svelte';
  import BatchPicture from './BatchPicture.svelte';

  type Props = {
    controls: readonly BatchControl[];
    start?: Partial<BatchSetup> | undefined;
    onfact?: ((fact: BatchFact) => void) | undefined;
  };
  const { controls, start, onfact }: Props = $props();
  const before = $derived({ ...defaultBatchSetup, ...start });
  let changed = $derived(before);
  const settings = $derived(
    (Object.keys(batchControls) as BatchControl[])
      .filter(
        (each) => ['lingerMs', 'batchSize', ...controls].includes(each) || before[each] !== defaultBatchSetup[each],
      )
      .map((each) => formatSetting(each, before))
      .join(' · '),
  );
</script>

{#snippet changes()}<BatchControls {controls} setup={changed} onchange={(setup) => (changed = setup)} />{/snippet}

<BatchPicture
  sides={[
    { title: 'Before', setup: before, settings },
    { title: 'Your change', setup: changed, settings: '', controls: changes },
  ]}
  {onfact}
/>
