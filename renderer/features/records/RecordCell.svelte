<!-- The key or value cell of a message row. The value cell also shows badges for headers and transaction state. -->
<script lang="ts">
  import type { RecordView } from '../../../main/contract/endpoints/records.ts';
  import { formatHeaderName } from '../../../main/core/text/header-name.ts';
  import { getPage } from '../../state/context.ts';
  import { plural } from '../../text/format.ts';
  import Badge from '../../ui/Badge.svelte';
  import ColoredText from '../../ui/ColoredText.svelte';
  import { omitFields } from './browsing/field-columns.ts';
  import { cellText, decodeHeaderValue, excerptAtMatch, type KeyOrValue } from './record-parts.ts';

  type Props = {
    message: RecordView;
    part: KeyOrValue;
    keepsEnd?: boolean;
    /** The value leaves out the fields that these columns show. */
    shownColumns?: readonly string[];
  };
  const { message, part, keepsEnd = false, shownColumns = [] }: Props = $props();
  const { router } = getPage();
  const search = $derived(router.query('text').normalize());
  const shown = $derived(message.decoded[part]);
  /** A search shows its match in the whole value, because it may span several fields. */
  const otherFields = $derived(shown === null || search !== '' ? null : omitFields(shown, shownColumns));
  /** True if the record matches the search in a place that neither its key cell nor its value cell shows. */
  const isMatchElsewhere = $derived(
    search !== '' &&
      [message.decoded.key, message.decoded.value].every(
        (decoded) => decoded === null || excerptAtMatch(cellText(decoded, search), search) === null,
      ),
  );
  const headerLines = $derived(
    message.headers.map(({ key, value }) => `${formatHeaderName(key)}: ${decodeHeaderValue(value) ?? 'null'}`),
  );
</script>

{#if part === 'value' && message.control !== null}
  <Badge tone="frozen" tip="Written by a coordinator, not by a producer">{message.control}</Badge>
{:else}
  {#if part === 'value'}
    {#if isMatchElsewhere}
      {const excerpt = $derived(headerLines.map((line) => excerptAtMatch(line, search)).find((each) => each !== null))}
      {#if excerpt === undefined}
        <Badge tip="The match is in a part or a spelling that this row does not show">open to see the match</Badge>
      {:else}
        <span class="header mono truncate" data-tip="The match is in a header">
          <ColoredText text={excerpt} {search} />
        </span>
      {/if}
    {:else if message.headers.length > 0 && search === ''}
      <Badge tip={message.headers.map((header) => formatHeaderName(header.key)).join(', ')}>
        {plural(message.headers.length, 'header')}
      </Badge>
    {/if}
    {#if message.transaction === 'aborted'}
      <Badge tone="lost" tip="Its transaction was aborted: read_committed consumers never see it">aborted</Badge>
    {:else if message.transaction === 'open'}
      <Badge tone="degraded" tip="Its transaction is still open, or its outcome is unknown">open</Badge>
    {:else if message.transaction === 'committed'}
      <Badge tip="Written in a transaction that was committed">txn</Badge>
    {/if}
  {/if}
  {#if shown === null && part === 'value'}
    <Badge tip="A null value: compaction removes its key">tombstone</Badge>
  {:else if shown === null || shown.text === ''}
    <span class="null">
      {shown === null ? 'null' : 'empty'}
    </span>
  {:else}
    {#if shown.problem !== null}
      <Badge tone="degraded" tip={shown.problem}>not decoded</Badge>
    {:else if shown.guess !== null}
      <span class="null" data-tip="A guess: {shown.guess}">guess</span>
    {:else if shown.kind === 'hex'}
      <span class="null" data-tip="Binary data, shown as hex">hex</span>
    {/if}<span
      class={[
        'mono truncate',
        { 'keep-end': keepsEnd && excerptAtMatch(shown.text, search) === null, partial: otherFields !== null },
      ]}
      data-tip={otherFields === null ? undefined : cellText(shown)}
    >
      <bdi dir="ltr">
        <ColoredText text={cellText(otherFields === null ? shown : { ...shown, text: otherFields }, search)} {search} />
      </bdi>
    </span>
  {/if}
{/if}

<style>
  .header {
    flex: none;
    max-width: 100%;
  }
  .partial {
    flex: 1;
    min-height: 1lh;
  }
  .null {
    color: var(--text-2);
    font-style: italic;
  }
</style>
