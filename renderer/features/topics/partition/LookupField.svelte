<!-- The field in which the user enters an offset or a time. It also shows a lookup that was started elsewhere. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { LogLookup } from '../../../../main/contract/log-picture.ts';
  import { formatDateTime, isToday } from '../../../text/date-time.ts';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import { formatRecordTime, parseTypedLookup } from './lookup-words.ts';

  const { lookup, onlookup }: { lookup: LogLookup | null; onlookup: (lookup: LogLookup | null) => void } = $props();
  let invalidText = $state<string | null>(null);
  let text = $derived.by(() => {
    // Invalid text clears the lookup, and stays in the field so that it can be corrected.
    if (lookup === null) return untrack(() => invalidText) ?? '';
    if ('offset' in lookup) return `${lookup.offset}`;
    return isToday(lookup.timestamp) ? formatRecordTime(lookup.timestamp) : formatDateTime(lookup.timestamp);
  });
  $effect(() => {
    if (lookup !== null) invalidText = null;
  });

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    const parsed = parseTypedLookup(text, Date.now());
    invalidText = parsed ? null : text;
    onlookup(parsed);
  }

  function edit(value: string): void {
    text = value;
    invalidText = null;
    if (value === '') onlookup(null);
  }
</script>

<form onsubmit={submit}>
  <SearchBox label="Find an offset or a time" value={text} minWidth={210} width={210} oninput={edit} />
</form>
{#if invalidText === text}
  <span role="alert">Enter an offset such as 624, or a time such as 09:14:26 or 2026-03-05 09:14.</span>
{/if}

<style>
  span {
    font-size: var(--size-table);
    color: var(--lost-text);
  }
</style>
