<!--
  A field in which the user types a key. It shows the key's hash, and the partitions and consumers that receive the
  key, both in the current setup and with the proposed fix for key skew.
-->
<script lang="ts">
  import type { KeySkewLabSetup, KeySkewLabTuning } from '../../../../main/contract/lab-views.ts';
  import { findPartitionsForKey, computeRangeAssignment } from '../../../../main/learn/common/models/key-load.ts';
  import { type HashedKey, hashKey } from '../../../../main/learn/common/models/key-stream.ts';
  import { formatPartitionRanges } from '../../../../main/results/timeline/partitions-text.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatList, plural } from '../../../text/format.ts';
  import Field from '../../../ui/Field.svelte';
  import { labConsumerName } from './flow-picture.ts';

  type Props = { setup: KeySkewLabSetup; keys: readonly HashedKey[]; cured: KeySkewLabTuning };
  const { setup, keys, cured }: Props = $props();
  const { router } = getPage();
  const key = $derived(router.query('key'));

  function partitionAndConsumerText(layout: KeySkewLabTuning): string {
    const partitions = findPartitionsForKey(setup, keys, layout, key);
    if (partitions.length === 0) return 'any partition';
    const owners = computeRangeAssignment(layout);
    const members = [...new Set(partitions.map((partition) => labConsumerName(owners[partition] ?? 0)))];
    const consumersText = members.length > 2 ? plural(members.length, 'consumer') : formatList(members);
    return `partition${partitions.length === 1 ? '' : 's'} ${formatPartitionRanges(partitions)}, ${consumersText}`;
  }
</script>

<div class="lookup" role="group" aria-label="Key lookup">
  <Field label="Type a key" inline>
    {#snippet control(props)}
      <input
        {...props}
        class="mono"
        value={key}
        placeholder="shoes"
        spellcheck="false"
        oninput={(event) => router.setQuery({ key: event.currentTarget.value })}
      />
    {/snippet}
  </Field>
  <output>
    {#if key === ''}
      <span class="quiet">shows its hash, partition and assigned consumer</span>
    {:else}
      <span
        class="mono"
        data-tip="The hash of the key’s UTF-8 bytes, without the sign bit. The partition is this hash modulo the partition count.&#10;The Java, Node (kafkajs) and Go (franz-go) clients hash keys this way. Clients based on librdkafka (Python, .NET, kcat) do so only with partitioner=murmur2_random."
      >
        murmur2 {hashKey(key) & 0x7fffffff}, Java client
      </span>
      <span>mod {setup.layout.partitions} → {partitionAndConsumerText(setup.layout)}</span>
      <span class="quiet">with the fix: {partitionAndConsumerText(cured)}</span>
    {/if}
  </output>
</div>

<style>
  .lookup {
    display: flex;
    align-items: center;
    gap: 12px;
    flex: none;
    min-height: 40px;
    padding: 4px 16px;
    background: var(--surface-2);
    border-top: 1px solid var(--line);
  }
  output {
    display: flex;
    flex-wrap: wrap;
    gap: 0 12px;
    min-width: 0;
  }
  .quiet {
    color: var(--text-3);
  }
</style>
