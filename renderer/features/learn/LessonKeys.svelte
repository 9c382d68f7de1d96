<!-- The key skew lab's picture with only the controls that a lesson needs. -->
<script lang="ts">
  import type { KeyFact, KeyPicture } from '../../../main/learn/common/course/lesson.ts';
  import { computeBrokerLoads } from '../../../main/learn/common/models/broker-load.ts';
  import {
    computeKeyLoadDistribution,
    findPartitionsForKey,
    findRepartitionedKeys,
  } from '../../../main/learn/common/models/key-load.ts';
  import { hashKey, listKeysByTraffic } from '../../../main/learn/common/models/key-stream.ts';
  import { formatCount } from '../../text/format.ts';
  import Field from '../../ui/Field.svelte';
  import { observeSize } from '../../ui/observe-size.ts';
  import Segmented from '../../ui/Segmented.svelte';
  import { buildPredictedFlowDiagram } from './labs/flow-picture.ts';
  import KeyFlow from './labs/KeyFlow.svelte';
  import { describeBrokerLoad } from './labs/lab-sentences.ts';

  const { picture, onfact }: { picture: KeyPicture; onfact: (fact: KeyFact) => void } = $props();
  const { setup, controls } = $derived(picture);
  const counts = [
    { name: 'partitions', label: 'Partitions', values: ['12', '16', '24'] },
    { name: 'members', label: 'Consumers', values: ['4', '6', '12'] },
  ] as const;
  const headingHeight = 48;
  let key = $state('');
  let layout = $derived(setup.layout);
  let height = $state(0);
  const keys = $derived(listKeysByTraffic(setup.stream));
  const load = $derived(computeKeyLoadDistribution(setup, keys, layout));
  const most = $derived(Math.max(...computeKeyLoadDistribution(setup, keys).partitions.map(({ share }) => share)));
  const marked = $derived(key === '' ? [] : findPartitionsForKey(setup, keys, layout, key));
  const moved = $derived(findRepartitionedKeys(keys, setup.layout.partitions, layout.partitions).count);

  $effect(() => onfact({ key, layout }));
</script>

<div class="controls">
  {#if controls.includes('key')}
    <Field label="Key" inline>
      {#snippet control(props)}<input {...props} class="mono" spellcheck="false" bind:value={key} />{/snippet}
    </Field>
  {/if}
  {#each counts.filter(({ name }) => controls.includes(name)) as { name, label, values } (name)}
    <div class="count">
      {label}
      <Segmented
        {label}
        value={String(layout[name])}
        choices={values.map((value) => ({ value, label: value }))}
        onchange={(value: string) => (layout = { ...layout, [name]: Number(value) })}
      />
    </div>
  {/each}
  {#if controls.includes('keying')}
    <Segmented
      label="Record key"
      value={layout.keying.kind}
      choices={[
        { value: 'plain', label: 'Plain key' },
        { value: 'composite', label: 'Composite key' },
      ]}
      onchange={(kind) =>
        (layout = { ...layout, keying: kind === 'composite' ? { kind, suffixes: layout.partitions } : { kind } })
      }
    />
  {/if}
</div>
<output>
  {#if setup.brokers}
    {describeBrokerLoad(setup, computeBrokerLoads(setup, load))}
  {:else if key === ''}
    Type a key to see its hash and its partition.
  {:else}
    “{key}” → hash {hashKey(key) & 0x7fffffff} → modulo {layout.partitions} → <b>partition {marked[0]}</b>
  {/if}
  {#if moved > 0}<span>{formatCount(moved)} of {formatCount(keys.length)} keys now go to another partition.</span>{/if}
</output>
<div class="diagram" {@attach observeSize((box) => (height = box.height))}>
  <KeyFlow
    label="Keys and partitions"
    load={buildPredictedFlowDiagram(setup, load)}
    skew={load.skew}
    recordBytes={setup.recordBytes}
    {most}
    room={height - headingHeight}
    marked={new Set(marked)}
  />
</div>

<style>
  .controls {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 8px 24px;
    padding: 12px 16px;
    border-bottom: 1px solid var(--line);
  }
  .count {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  output {
    flex: none;
    min-height: 64px;
    padding: 14px 16px 6px;
    font-size: var(--size-heading);
    line-height: 22px;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
    color: var(--accent-text);
  }
  span {
    display: block;
    font-size: var(--size-body);
    color: var(--text-2);
  }
  .diagram {
    flex: 1;
    min-height: 0;
    container-type: size;
  }
</style>
