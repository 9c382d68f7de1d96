<!-- Lists the first few reasons for which messages of a send were not written. -->
<script lang="ts">
  import type { PerRecordProduceResult } from '../../../main/contract/endpoints/messages.ts';
  import { groupBy } from '../../../main/core/group-by.ts';
  import { plural } from '../../text/format.ts';

  const { results }: { results: readonly PerRecordProduceResult[] } = $props();
  const reasonsMax = 3;
  const unwrittenByReason = $derived.by(() => {
    const reasons = results.flatMap((result) => ('code' in result ? [`${result.code}: ${result.message}`] : []));
    return [...groupBy(reasons, (reason) => reason)].slice(0, reasonsMax);
  });
</script>

{#each unwrittenByReason as [reason, { length }] (reason)}
  <p role="alert" {@attach (node) => node.scrollIntoView({ block: 'center' })}>
    {reason} ({plural(length, 'record')})
  </p>
{/each}

<style>
  p {
    color: var(--lost-text);
    font-size: var(--size-table);
    overflow-wrap: anywhere;
  }
</style>
