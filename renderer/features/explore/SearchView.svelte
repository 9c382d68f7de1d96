<!-- A search's screen: the verdict and the fix, a card for each situation, and then the evidence. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { formatDateTimeWithoutMillis } from '../../text/date-time.ts';
  import Card from '../../ui/Card.svelte';
  import Chip from '../../ui/Chip.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import FixList from './FixList.svelte';
  import ResultMark from './ResultMark.svelte';
  import type { SearchResult } from './search-result.ts';
  import type { SearchRun } from './searches.svelte.ts';
  import SearchEvidence from './SearchEvidence.svelte';
  import SearchProgress from './SearchProgress.svelte';
  import SituationCard from './SituationCard.svelte';
  import StatementText from './StatementText.svelte';

  type Props = {
    run: SearchRun | null;
    result: SearchResult | null;
    endedWallMs: number | null;
    /** An outdated result has no status colors, because they would seem to describe the topic as it is now. */
    isOutdated?: boolean;
    /** Explains the choice of the producer. */
    note?: string;
    /** The risks that remain even if the verdict is sound. */
    uncoveredRisks?: string;
    onshowcode?: () => void;
    controls?: Snippet;
    notices?: Snippet;
    chips?: Snippet;
    apply?: Snippet<[isPrimary: boolean]>;
  };
  const {
    run,
    result,
    endedWallMs,
    isOutdated = false,
    note = '',
    uncoveredRisks = '',
    onshowcode,
    controls,
    notices,
    chips,
    apply,
  }: Props = $props();

  const isRunning = $derived(run?.state === 'running');
  const isPending = $derived(isRunning && (result?.verdict.state ?? 'undecided') === 'undecided');
  const caveats = $derived([note, ...(result?.caveats ?? [])].join(' ').trim());
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section aria-label="Result" tabindex="0">
  <Card>
    <div class="verdict" role="group" aria-label="Verdict">
      <div class="head">
        <h2 aria-live="polite">
          {#if isPending}
            <ResultMark state="pending" size={19} /> Trying failures, alone and in pairs…
          {:else if result}
            <ResultMark state={isOutdated ? 'outdated' : result.verdict.state} size={19} />
            {result.verdict.sentence}
          {:else}
            There is no verdict yet.
          {/if}
        </h2>
        {@render controls?.()}
      </div>
      {#if result?.cause}
        <p>{isOutdated ? 'At that time: ' : ''}{result.cause}</p>
      {:else if result?.warnings[0]}
        <p><StatementText statement={result.warnings[0]} /></p>
      {/if}
      {#if uncoveredRisks}<p class="warning">{uncoveredRisks}</p>{/if}
      {#if caveats}<p class="small">{caveats}</p>{/if}
    </div>
    {#if run?.refusal}<RefusalBox refusal={run.refusal} onretry={() => run.start()} />{/if}
    {@render notices?.()}
    {#if run && run.state !== 'ended'}<SearchProgress {run} />{/if}
    <!-- The fix is known from the start, but it must not precede the verdict that justifies it. -->
    {#if result && result.changes.length > 0 && !isPending}
      <FixList changes={result.changes} {isOutdated} {onshowcode} {apply} />
    {/if}
  </Card>
  {#if result}
    <ul aria-label="Situations">
      {#each result.comparison as situation, index (index)}<SituationCard {situation} {isRunning} {isOutdated} />{/each}
    </ul>
    <div class="conditions">
      <p class="small">{result.load}</p>
      {@render chips?.()}
      {#if endedWallMs !== null}
        <span role="status">
          <Chip>Simulated at {formatDateTimeWithoutMillis(endedWallMs)}</Chip>
        </span>
      {/if}
    </div>
    <SearchEvidence {result} {isRunning} />
  {/if}
</section>

<style>
  section {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: var(--panel-gap);
    min-height: 0;
    overflow-y: auto;
    overflow-wrap: anywhere;
    outline-offset: -2px;
  }
  .verdict {
    display: grid;
    gap: 4px;
  }
  .head,
  .conditions {
    display: flex;
    flex-wrap: wrap;
    align-items: start;
    gap: 4px 8px;
  }
  h2 {
    flex: 1 1 320px;
    padding: 2px 12px 2px 0;
    font-size: var(--size-headline);
    line-height: 24px;
    font-weight: 600;
    text-wrap: pretty;
  }
  p {
    color: var(--text-2);
  }
  .warning {
    color: var(--degraded-text);
  }
  .small {
    font-size: var(--size-table);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(176px, 1fr));
    gap: var(--panel-gap);
  }
  .conditions p {
    flex: 1 1 320px;
    align-self: center;
  }
</style>
