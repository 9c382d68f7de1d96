<!-- Asks before records are written with timestamps that are already past the topic's retention. -->
<script lang="ts">
  import type { EngineTransport } from '../../../main/contract/contract.ts';
  import type { TopicEndpointOutputs } from '../../../main/contract/endpoints/topics.ts';
  import { getPage } from '../../state/context.ts';
  import { RequestState } from '../../state/loaded.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import FormWarning from '../../ui/FormWarning.svelte';
  import { retentionWarningText } from './retention-warning.ts';

  type Props = {
    topic: string;
    /** The oldest timestamp of the records to write, or null if they have no timestamps of their own. */
    oldestTimestamp: number | null;
    /** The connection to the topic's cluster, if that is not the displayed cluster. */
    other?: Pick<EngineTransport, 'request'> | null;
    /** True once records are being written, when it is too late to choose. */
    isStarted: boolean;
    /** Must give all records the current time. */
    onreplace: () => void;
    /** True while nothing may be written, because the user has yet to choose, or the retention is being read. */
    needsChoice: boolean;
  };
  let { topic, oldestTimestamp, other = null, isStarted, onreplace, needsChoice = $bindable() }: Props = $props();
  const { cluster } = getPage();
  const topicConfigs = new RequestState<TopicEndpointOutputs['topic.configs']>();
  const hasTimestamps = $derived(oldestTimestamp !== null);
  $effect(() => {
    if (hasTimestamps)
      void topicConfigs.load((other ?? cluster.bridge).request('topic.configs', { topic }), { forget: true });
  });

  const warning = $derived.by(() => {
    if (oldestTimestamp === null) return null;
    if (topicConfigs.refusal)
      return `The topic’s retention is unknown, so old records may be deleted soon: ${topicConfigs.refusal.message}`;
    return topicConfigs.value && retentionWarningText(topicConfigs.value.configs, oldestTimestamp, Date.now());
  });

  /** A choice counts only for these records and this topic. */
  const subject = $derived(`${topic} ${oldestTimestamp}`);
  let keptSubject = $state<string | null>(null);
  const isTemporary = $derived(other === null && cluster.model?.facts.ephemeral === true);
  const mayAsk = $derived(hasTimestamps && !isStarted && !isTemporary && keptSubject !== subject);
  const asks = $derived(mayAsk && warning !== null && topicConfigs.refusal === null);
  $effect(() => {
    needsChoice = asks || (mayAsk && topicConfigs.loading);
    return () => (needsChoice = false);
  });
</script>

{#if warning !== null}
  <FormWarning>
    {warning}
    {#if asks}
      <Button size="small" onclick={onreplace}>Use the current time</Button>
      <Button size="small" onclick={() => (keptSubject = subject)}>Keep the old timestamps</Button>
    {/if}
  </FormWarning>
{/if}
