<!--
  The band at the top of the Cluster screen, with a headline and one line below it. It gives the result of the latest
  failure until that is dismissed, and otherwise the cluster's current state.
-->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import X from '@lucide/svelte/icons/x';
  import { onMount } from 'svelte';
  import { toFailureRunId } from '../../../../main/contract/failure-runs.ts';
  import { listResults } from '../../../../main/contract/stored-results.ts';
  import { findLossFix } from '../../../../main/results/claims/loss-fix.ts';
  import { describeInterruptedResult } from '../../../../main/results/episodes/interrupted-result.ts';
  import { findFailureTone } from '../../../../main/results/words/failure-card.ts';
  import { hasWaitForOldLeader } from '../../../../main/producers/common/pause-fixes.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { awaitsStart } from '../../../state/declared-troubles.ts';
  import { followOddRecord } from '../../../state/odd-record.svelte.ts';
  import { describeOddRecord, queryForOddRecord } from '../../../state/odd-record.ts';
  import { startOnServicesScreen } from '../../../state/start-service.ts';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import Sentence from '../../../ui/Sentence.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import type { ShownTour } from '../../tour/follow-tour.svelte.ts';
  import type { ClusterNews } from './shown-result.svelte.ts';
  import { eventToneStyles } from './tone-styles.ts';
  import { describeOtherTroubles, type ServiceTrouble } from '../../../../main/results/history/service-trouble.ts';
  import { shortenName } from '../../../text/long-names.ts';
  import { formatTime } from '../../../text/date-time.ts';

  type Props = {
    news: ClusterNews;
    /** Plays the failure on the stage. Absent if the screen has no stage. */
    onreplay?: (() => void) | undefined;
    /** While the tour has a step, that step takes the place of the second line. */
    tour?: ShownTour | undefined;
  };
  const { news, onreplay, tour }: Props = $props();
  const { router, services } = getPage();
  const model = getModel();

  const { status, result } = $derived(news);
  const { brokers, consumer } = $derived(result ?? { brokers: null, consumer: null });
  const tone = $derived.by(() => {
    if (result?.isFaded) return 'plain';
    const resultTone = result && brokers && findFailureTone(brokers);
    if (resultTone === 'lost') return 'bad';
    const hasProblem = resultTone === 'degraded' || consumer?.isRepaired === false || Boolean(brokers?.ongoing);
    // A group without members may have crashed before this launch, so its sentence is not good news.
    if (!result && status.troubles && status.tone === 'good') return 'plain';
    // Green needs evidence, so a result with an unknown figure is gray here, as it is on its own page.
    if (resultTone === 'muted' && !hasProblem && status.tone === 'good') return 'plain';
    return result && hasProblem && status.tone === 'good' ? 'warn' : status.tone;
  });

  const { facts } = $derived(model.current);
  const isDeclared = (name: string): boolean => facts.declaredServices?.some((each) => each.name === name) === true;
  const earlierNote = $derived(facts.results?.length ? '' : describeInterruptedResult(facts));
  const step = $derived(tour?.step);
  const lossFix = $derived(result && brokers && findLossFix(brokers));
  const trouble = $derived(status.troubles?.[0]);
  /** The group that the headline is about, unless it reports a failure of the brokers. */
  const groupId = $derived(
    brokers ? undefined : (consumer?.groupId ?? (trouble?.client.role === 'group' ? trouble.client.name : undefined)),
  );
  const odd = followOddRecord(() => model.current.groups.find((each) => each.groupId === groupId));
  const { headline, note } = $derived.by(() => {
    const band = result?.band ?? { headline: status.sentence, note: earlierNote || status.note };
    if (odd.record === null) return band;
    const troubles = status.troubles ?? [];
    const own = troubles.find(({ client }) => client.role === 'group' && client.name === groupId);
    const others = describeOtherTroubles(troubles.filter((each) => each !== own));
    const reader = own === undefined || (own.name === groupId && !isDeclared(own.name)) ? 'The group' : 'The service';
    return {
      headline: own?.sentence ?? band.headline,
      note: `${describeOddRecord(odd.record, reader)} ${others}`.trim(),
    };
  });
  /** A longer headline gets smaller type, so that it fits in its line. */
  const largeHeadlineLengthMax = 84;

  const buttonNameLengthMax = 24;
  function openService({ name, client }: ServiceTrouble): void {
    if (isDeclared(name)) router.go('services', [], { service: name });
    else if (client.role === 'group') router.go('groups', [client.name]);
    else if (model.current.facts.services?.some((each) => each.name === name))
      router.go('services', [], { service: name });
    else router.go('producers', ['client'], { id: client.name });
  }

  const isStartDue = $derived(
    odd.record === null &&
      services.list.some((each) => each.name === trouble?.name && awaitsStart(each, model.current)),
  );

  // The links of earlier versions name a failure by the time at which it began.
  onMount(() => {
    const linked = router.query('result') || router.query('replay');
    if (!/^\d+$/.test(linked)) return;
    router.reopen({ ...router.route, screen: 'drills', path: ['runs', toFailureRunId(Number(linked))], query: {} });
  });
</script>

<section class={['headline panel-surface', tone, { result, faded: result?.isFaded }]} aria-label="Headline">
  <StateGlyph {...eventToneStyles[tone]} size={14} />
  <p class={{ long: headline.length > largeHeadlineLengthMax }}>
    <span aria-hidden="true">
      <b><Sentence text={headline} /></b>
      {#if note && !step}
        <span class="note"><Sentence text={note} /></span>
      {/if}
    </span>
    {#if step}
      <span class="note" aria-live="polite"><strong>{step.lead}</strong> {step.text}</span>
    {/if}
    <!-- The visible sentence can contain a running duration, which a screen reader would announce at every change. -->
    <span class="visually-hidden" role="status">
      {brokers?.summary ?? consumer?.sentences[0]}
      {brokers?.lossNote} <span class="state">{status.screenReaderText ?? status.sentence}</span>
    </span>
  </p>
  {#if step?.action}
    {const { label, request } = $derived(step.action)}
    <!-- The second click of a double click would take the next step. -->
    <Button look="primary" onclick={() => tour?.send(request)}>{label}</Button>
  {/if}
  {#if odd.record !== null && groupId !== undefined && !step}
    {const record = $derived(odd.record)}
    <Button look="primary" onclick={() => router.go('messages', [record.topic], queryForOddRecord(groupId, record))}>
      Open the record
    </Button>
  {/if}
  {#if result}
    {#if result.isFaded}<time>{formatTime(result.startWallMs)}</time>{/if}
    {#if lossFix}
      <Button look="primary" onclick={() => router.go('producers', [], lossFix.query)}>Show the fix</Button>
    {/if}
    {#if brokers?.isFinal && !step && hasWaitForOldLeader(brokers, brokers.episode)}
      <Button onclick={() => router.go('producers', ['pause'], { run: result.runId })}>Shorten the pause</Button>
    {/if}
    {#if onreplay}
      <Button look={lossFix || step?.action || result.isFaded || odd.record ? 'plain' : 'primary'} onclick={onreplay}>
        <Play size={12} />Replay
      </Button>
    {/if}
    <Button onclick={() => router.go('drills', ['runs', result.runId])}>Open run</Button>
    {#if !step}
      <IconButton label="Dismiss the result" onclick={news.dismiss}><X size={14} /></IconButton>
    {/if}
  {:else if trouble && !step}
    {#if isStartDue}
      <Button look="primary" onclick={() => startOnServicesScreen({ router, services }, trouble.name)}>
        Start {shortenName(trouble.name, [], buttonNameLengthMax)}
      </Button>
    {:else if !isDeclared(trouble.name) || router.query('service') !== trouble.name}
      <Button onclick={() => openService(trouble)}>Open {shortenName(trouble.name, [], buttonNameLengthMax)}</Button>
    {/if}
    <IconButton label="Dismiss the warning" onclick={news.dismiss}><X size={14} /></IconButton>
  {:else if !step?.action && listResults(model.current.facts).length > 0}
    <Button size="small" look="quiet" onclick={() => router.go('drills', ['runs'])}>Earlier results</Button>
  {/if}
  {#if step}<Button look="quiet" onclick={tour?.leave}>{step.exitLabel}</Button>{/if}
</section>

<style>
  .headline {
    --tone: var(--line-strong);
    display: flex;
    flex: none;
    align-items: center;
    gap: 8px;
    /* Reserve room for two lines, so that a failure does not move the stage. */
    min-height: 62px;
    padding: 4px 8px 4px 16px;
    margin-bottom: var(--panel-gap);
    transition: background 600ms var(--ease);
  }
  .headline > :global(:not(p)) {
    flex: none;
  }
  .result:not(.faded) {
    border-color: color-mix(in srgb, var(--tone) 45%, var(--line));
    background: color-mix(in srgb, var(--tone) 7%, var(--surface-1));
  }
  .bad {
    --tone: var(--lost);
  }
  .warn {
    --tone: var(--degraded);
  }
  .good {
    --tone: var(--ok);
  }
  p {
    flex: 1;
    min-width: 0;
    margin-left: 2px;
    font-size: var(--size-headline);
    line-height: 22px;
    overflow-wrap: anywhere;
    text-wrap: pretty;
  }
  b {
    font-weight: 600;
  }
  strong {
    font-weight: 600;
    color: var(--text-1);
  }
  .long {
    font-size: var(--size-heading);
    line-height: 18px;
  }
  .note {
    display: block;
    margin-top: 1px;
    font-size: var(--size-body);
    line-height: 17px;
    color: var(--text-2);
  }
  @media (max-width: 1280px) {
    p {
      font-size: var(--size-heading);
      line-height: 18px;
    }
    .note {
      font-size: var(--size-table);
      line-height: 16px;
    }
  }
  .faded b {
    font-weight: 400;
    color: var(--text-2);
  }
  time {
    margin: 0 4px 0 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
