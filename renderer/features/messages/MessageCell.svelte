<!-- The key or value cell of a message row. The value cell also shows badges for headers and transaction state. -->
<script lang="ts">
  import type { MessageView } from '../../../main/contract/endpoints/messages.ts';
  import type { Decoder } from '../../../main/serde/decoders/schema-decoders.ts';
  import { shownName } from '../../../main/core/header-name.ts';
  import Badge from '../../ui/Badge.svelte';
  import { cellPreview, type Part } from './message-parts.ts';

  type Props = { message: MessageView; part: Part; decoder: Decoder };
  const { message, part, decoder }: Props = $props();
  const shown = $derived(cellPreview(message, part, decoder));
</script>

{#if part === 'value' && message.control !== null}
  <Badge tone="frozen" tip="Written by a coordinator, not by a producer">{message.control}</Badge>
{:else}
  {#if part === 'value'}
    {#if message.headers.length > 0}<Badge tip={message.headers.map((header) => shownName(header.key)).join(', ')}
        >{message.headers.length} H</Badge
      >{/if}
    {#if message.transaction === 'aborted'}<Badge
        tone="lost"
        tip="Its transaction was aborted: read_committed consumers never see it">aborted</Badge
      >{:else if message.transaction === 'open'}<Badge
        tone="degraded"
        tip="Its transaction is still open, or its outcome is unknown">open</Badge
      >{:else if message.transaction === 'committed'}<Badge tip="Written in a transaction that was committed">txn</Badge
      >{/if}
  {/if}
  {#if shown === null && part === 'value'}<Badge tip="A null value: compaction removes its key">tombstone</Badge
    >{:else if shown === null || shown.text === ''}<span class="null">{shown === null ? 'null' : 'empty'}</span
    >{:else}{#if shown.isHex}<span class="null" data-tip="Binary data">hex</span>{/if}<span class="mono truncate"
      >{shown.text}</span
    >{/if}
{/if}

<style>
  .null {
    color: var(--text-3);
    font-style: italic;
  }
</style>
