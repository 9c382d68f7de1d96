<!-- The actions that follow one message to other topics, save it, skip it, or return it from a dead-letter topic. -->
<script lang="ts">
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import { getPage } from '../../state/context.ts';
  import { findStalledGroup, isDown, queryForSkip } from '../../state/skip-record.ts';
  import Button from '../../ui/Button.svelte';
  import { readOrigin } from '../../../main/records/common/dead-letter-origin.ts';
  import SendBackDialog from './dead-letters/SendBackDialog.svelte';
  import type { RecordContent } from './saved/saved-records.ts';
  import SaveRecordDialog from './saved/SaveRecordDialog.svelte';
  import { showRelatedRecords } from './search/show-related.ts';

  const { topic, message }: { topic: string; message: RecordView } = $props();
  const page = getPage();
  const origin = $derived(readOrigin(message));
  const position = $derived({ topic, partition: message.partition, offset: message.offset });
  const stalled = $derived(findStalledGroup(page.cluster.model?.groups ?? [], page.router.route.query, position));
  let isSaving = $state(false);
  let isSendingBack = $state(false);

  async function loadContent(): Promise<RecordContent> {
    const { partition, offset, isWhole } = message;
    const { key, value, headers } = isWhole
      ? message
      : await page.cluster.bridge.request('messages.one', { topic, partition, offset });
    // A keyed message keeps its partition, because its producer may hash keys differently from Highwater.
    return { topic, partition: key === null ? null : partition, key, value, headers: [...headers] };
  }
</script>

<div class="actions">
  {#if stalled !== null}
    <Button
      size="small"
      tip="Previews a reset that moves {stalled.groupId} past this record"
      onclick={() => page.router.go('groups', [stalled.groupId], queryForSkip(position))}
    >
      Skip this record…
    </Button>
  {/if}
  <Button
    size="small"
    tip="Searches all topics for the same key, trace id or correlation id"
    onclick={() => void showRelatedRecords(page, { ...message, topic }, 'all')}
  >
    Related records
  </Button>
  <Button size="small" tip="Keeps the record, to send it again from the palette" onclick={() => (isSaving = true)}>
    Save by name…
  </Button>
  {#if origin !== null && origin.topic !== topic}
    <Button size="small" tip="Returns this dead letter to {origin.topic}" onclick={() => (isSendingBack = true)}>
      Send back…
    </Button>
  {/if}
  {#if stalled !== null && !isDown(stalled)}
    <p class="caption">To skip this record, first stop the consumers of {stalled.groupId}.</p>
  {/if}
</div>
<SaveRecordDialog bind:open={isSaving} load={loadContent} />
{#if isSendingBack}<SendBackDialog {topic} messages={[message]} onclose={() => (isSendingBack = false)} />{/if}

<style>
  .actions {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: 6px;
    padding: 0 8px 4px 16px;
  }
  p {
    flex-basis: 100%;
    overflow-wrap: anywhere;
  }
</style>
