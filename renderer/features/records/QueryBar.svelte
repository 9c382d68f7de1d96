<!-- The start position and filters of the message list, which are stored in the URL. -->
<script lang="ts" module>
  export type StartPositionKind = 'last' | 'oldest' | 'offset' | 'time' | 'live' | 'latest';
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import Pause from '@lucide/svelte/icons/pause';
  import Play from '@lucide/svelte/icons/play';
  import Sliders from '@lucide/svelte/icons/sliders-horizontal';
  import { getPage } from '../../state/context.ts';
  import { formatForDateTimeInput } from '../../text/date-time.ts';
  import { parseDateTimeInput, timeZoneLabel } from '../../text/time-zone.ts';
  import Button from '../../ui/Button.svelte';
  import Switch from '../../ui/Switch.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import QueriesMenu from './browsing/QueriesMenu.svelte';
  import FilterBar from './FilterBar.svelte';
  import type { RecordFeed } from './record-feed.svelte.ts';

  type Props = {
    feed: RecordFeed;
    topic: string;
    partitions: readonly { readonly partition: number }[];
    begin: StartPositionKind;
    offset: number;
    timeMs: number;
    committed: boolean;
    control: boolean;
    /** The key and value decoder selectors. */
    children: Snippet;
  };
  const { feed, topic, partitions, begin, offset, timeMs, committed, control, children }: Props = $props();
  const { router } = getPage();

  const hasChangedOptions = $derived(
    ['key', 'value', 'isolation', 'control'].some((name) => router.query(name) !== ''),
  );
  let showsOptions = $state(false);
  // A link or a saved query can change how messages are read, which must not go unnoticed.
  $effect(() => {
    if (hasChangedOptions) showsOptions = true;
  });
  /** The field keeps its own value while the user types, because setting it would discard an incomplete date. */
  let typedTime = $state<string | null>(null);
  function typeTime(text: string): void {
    typedTime = text;
    const wallMs = parseDateTimeInput(text);
    // An incomplete date has no value, and an incomplete year lies before 1970.
    if (wallMs > 0) router.setQuery({ time: new Date(wallMs).toISOString() });
  }
  let filterBar = $state<{ clear(): void }>();
  export function clear(): void {
    filterBar?.clear();
  }
</script>

<FilterBar bind:this={filterBar} label="Record filters">
  {#snippet before()}
    <select
      aria-label="Start position"
      value={begin}
      onchange={({ currentTarget: { value } }) =>
        router.setQuery({ from: value === 'last' ? null : value, message: null })
      }
    >
      <option value="last">Newest</option>
      <option value="live">Live</option>
      <option value="oldest">Oldest</option>
      <option value="offset">From an offset</option>
      <option value="time">From a time</option>
      <option value="latest">Latest per key</option>
    </select>
    {#if begin === 'offset'}
      <input
        type="number"
        min="0"
        aria-label="Start offset"
        value={offset}
        onchange={(event) => router.setQuery({ offset: event.currentTarget.value })}
      />
    {:else if begin === 'time'}
      <input
        type="datetime-local"
        step="1"
        aria-label="Start time, in {timeZoneLabel()}"
        value={typedTime ?? formatForDateTimeInput(timeMs)}
        oninput={({ currentTarget }) => typeTime(currentTarget.value)}
        onblur={() => (typedTime = null)}
      />
    {:else if begin === 'live'}
      <Button size="small" onclick={() => feed.togglePause()}>
        {#if feed.paused}<Play size={13} /> Resume{:else}<Pause size={13} /> Pause{/if}
      </Button>
    {/if}
    <select
      aria-label="Partition"
      value={router.query('partition')}
      onchange={(event) => router.setQuery({ partition: event.currentTarget.value })}
    >
      <option value="">{partitions.length === 1 ? '1 partition' : `All ${partitions.length} partitions`}</option>
      {#each partitions as { partition } (partition)}
        <option value={`${partition}`}>Partition {partition}</option>
      {/each}
    </select>
  {/snippet}
  {#snippet after()}
    <QueriesMenu {topic} />
    <Button
      size="small"
      tip="Decoders, isolation and control records"
      aria-expanded={showsOptions}
      onclick={() => (showsOptions = !showsOptions)}
    >
      <Sliders size={13} /> Read options
    </Button>
  {/snippet}
</FilterBar>
{#if showsOptions}
  <Toolbar label="Decoding and isolation">
    {@render children()}
    <!-- The "Latest per key" view always uses read_committed and skips control records. -->
    {#if begin !== 'latest'}
      <Switch
        label="Only committed transactions"
        checked={committed}
        onchange={(isOn) => router.setQuery({ isolation: isOn ? 'committed' : null })}
      />
      <Switch
        label="Control records"
        checked={control}
        onchange={(isOn) => router.setQuery({ control: isOn ? 'shown' : null })}
      />
    {/if}
  </Toolbar>
{/if}

<style>
  input[type='number'] {
    width: 110px;
  }
  select {
    /* Size the select to its current value instead of its longest option. */
    field-sizing: content;
    font-weight: 550;
  }
</style>
