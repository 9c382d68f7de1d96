<!--
  Shows warnings that apply to all connectors: the last poll failed, a Connect worker is unhealthy, or the workers use
  a different Kafka cluster.
-->
<script lang="ts">
  import type { ConnectOverview } from '../../../main/contract/connect-views.ts';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { getModel } from '../../state/context.ts';
  import FormWarning from '../../ui/FormWarning.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { findKafkaClusterOfWorkers } from './connector-figures.ts';

  type Props = {
    connect: Omit<ConnectOverview, 'connectors'> | null;
    refusal: ErrorResponse | null;
    onretry: () => void;
  };
  const { connect, refusal, onretry }: Props = $props();
  const model = getModel();
  const failingWorkers = $derived(refusal ? [] : (connect?.workers.filter(({ problem }) => problem !== null) ?? []));
  const isOtherCluster = $derived(findKafkaClusterOfWorkers(model.current, connect) === null);
</script>

{#if refusal || failingWorkers.length > 0 || isOtherCluster}
  <div>
    {#if refusal}<RefusalBox {refusal} {onretry} />{/if}
    {#each failingWorkers as worker, index (index)}
      <FormWarning>Worker <span class="mono">{worker.url}</span> is {worker.health}: {worker.problem}</FormWarning>
    {/each}
    {#if isOtherCluster}
      <FormWarning>
        These workers use another Kafka cluster (<span class="mono">{connect?.kafkaClusterId}</span>), so their topics,
        lag and dead letters are not linked.
      </FormWarning>
    {/if}
  </div>
{/if}

<style>
  div {
    display: grid;
    gap: 6px;
    flex: none;
    padding: 8px 16px;
    background: var(--surface-1);
    overflow-wrap: anywhere;
  }
</style>
