<!-- One kind of situation, with a picture of its sequence of failures and its worst result without and with the fix. -->
<script lang="ts">
  import Check from '@lucide/svelte/icons/check';
  import Play from '@lucide/svelte/icons/play';
  import X from '@lucide/svelte/icons/x';
  import type { DrillDiagram } from '../../../main/contract/drill-diagram.ts';
  import { getPage } from '../../state/context.ts';
  import { formatList } from '../../text/format.ts';
  import Chip from '../../ui/Chip.svelte';
  import DrillPicture from '../drills/library/DrillPicture.svelte';
  import type { SearchResult } from './search-result.ts';
  import { watchStatement } from './watch-statement.ts';

  type Situation = SearchResult['comparison'][number];
  const { situation, isRunning, isOutdated }: { situation: Situation; isRunning: boolean; isOutdated: boolean } =
    $props();
  const { router } = getPage();
  const { label, picture, now, fixed } = $derived(situation);

  const leaderClient = { label: '', rows: [0] };
  const diagram = $derived<DrillDiagram | undefined>(
    picture && {
      caption: '',
      rows: picture.rows,
      producers: [leaderClient],
      consumers: picture.hasReader ? [leaderClient] : [],
    },
  );
</script>

{#snippet row(name: string, { state, text, figure, paused = [], doWritesWait, example }: Situation['now'])}
  <dl class={isOutdated ? '' : state}>
    <dt>{name}</dt>
    <dd>
      {#if figure === undefined}
        <span>{isRunning ? 'Simulating…' : text}</span>
      {:else}
        {#if paused.length > 0}
          <Chip
            tone={isOutdated ? 'plain' : 'degraded'}
            tip="In at least one of these sequences, {formatList(paused)} pause until a repair."
          >
            {paused.length === 1 ? paused[0] : 'clients'} pause
          </Chip>
        {:else if doWritesWait}
          <Chip
            tip="Writes wait for the failover, and for a request to time out. The producer’s delivery timeout must outlast that."
          >
            writes wait
          </Chip>
        {/if}
        {const Icon = $derived(state === 'avoidable' ? X : Check)}
        <b data-tip={example?.sentence}><Icon size={16} strokeWidth={2.5} />{figure}</b>
      {/if}
    </dd>
  </dl>
{/snippet}

<li class="panel-surface" aria-label={label}>
  <div class="picture">
    {#if diagram}<DrillPicture {diagram} />{/if}
  </div>
  <div class="title">
    <h3>{label}</h3>
    {#if now.example}
      {const example = $derived(now.example)}
      <button type="button" aria-label="Watch: {example.sentence}" onclick={() => watchStatement(router, example)}>
        <Play size={11} />Watch
      </button>
    {/if}
  </div>
  {@render row(isOutdated ? 'At that time' : 'Now', now)}
  {#if fixed}{@render row('With the fix', fixed)}{/if}
  <p>{now.example?.sentence}</p>
</li>

<style>
  /* The cards share their rows, so that the figures line up even if one title or result wraps. */
  li {
    display: grid;
    grid-row: span 5;
    grid-template: subgrid / minmax(0, 1fr);
    gap: 0;
    overflow: hidden;
  }
  .picture > :global(* > svg) {
    max-height: 130px;
  }
  @media (max-height: 760px) {
    .picture > :global(* > svg) {
      max-height: 76px;
    }
    li :is(.title, dl) {
      padding: 4px 0;
    }
  }
  .title,
  dl {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 6px;
    margin: 0 14px;
    padding: 9px 0;
  }
  p {
    margin: 0 14px 9px;
    font-size: var(--size-table);
    color: var(--text-2);
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--size-heading);
    line-height: 19px;
    font-weight: 600;
  }
  button,
  b {
    display: flex;
    align-items: center;
    gap: 4px;
  }
  button {
    flex: none;
    min-height: 24px;
    color: var(--accent-text);
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
  }
  dl {
    border-top: 1px solid var(--line);
    color: var(--text-2);
  }
  dt {
    overflow-wrap: normal;
  }
  dd {
    display: flex;
    flex: 1;
    flex-wrap: wrap-reverse;
    align-items: center;
    justify-content: end;
    gap: 2px 6px;
    min-height: 24px;
    text-align: right;
    overflow-wrap: normal;
  }
  b {
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
  }
  .avoidable dd {
    color: var(--lost-text);
  }
  .clean dd,
  .unavoidable b {
    color: var(--ok-text);
  }
</style>
