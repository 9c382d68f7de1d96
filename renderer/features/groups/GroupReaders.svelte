<!-- The consumers that read without membership: those of one group, or all that match the list's filter. -->
<script lang="ts">
  import { describeReader } from '../../../main/cluster/common/reader-words.ts';
  import { getModel, getPage } from '../../state/context.ts';

  /** `filter` is in lower case. */
  const { groupId, filter = '' }: { groupId?: string; filter?: string } = $props();
  const { router } = getPage();
  const model = getModel();
  const facts = $derived(model.current.facts);
  const readers = $derived(
    (facts.readers ?? []).filter((each) =>
      groupId === undefined
        ? (each.groupId ?? each.clientIds.join()).toLowerCase().includes(filter)
        : each.groupId === groupId,
    ),
  );
</script>

{#if readers.length > 0}
  <ul aria-label="Readers without membership">
    {#each readers as reader (JSON.stringify([reader.groupId, reader.clientIds]))}
      <li>
        {#if groupId === undefined && reader.groupId !== null}
          <a href={router.href('groups', [reader.groupId])}>
            {reader.groupId}
          </a>
        {/if}
        {describeReader(reader, facts.monotonicMs)}
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    flex: none;
    max-height: 20vh;
    overflow: auto;
    padding: 6px 16px;
    border-bottom: 1px solid var(--line);
    color: var(--text-2);
    font-size: var(--size-table);
    line-height: 24px;
    overflow-wrap: anywhere;
  }
  a {
    margin-right: 4px;
    color: var(--text-1);
    font-weight: 550;
  }
</style>
