<!-- Confirms the repetition of a failure, and names every producer and topic that it puts at risk. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { isServiceActive } from '../../../main/contract/declared-services.ts';
  import { topicRisks, type ConfirmedPlan, type FailurePlan } from '../../../main/contract/producer-losses.ts';
  import { nameWriter } from '../../../main/contract/service-views.ts';
  import { getPage } from '../../state/context.ts';
  import { pollWhileVisible } from '../../state/polled.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import DialogForm from '../../ui/DialogForm.svelte';
  import FormWarning from '../../ui/FormWarning.svelte';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { describeRepetition } from './repetition-words.ts';

  type Props = {
    readPlan: () => Promise<FailurePlan>;
    onrepeat: (confirmed: ConfirmedPlan) => Promise<void>;
    onclose: () => void;
    children?: Snippet | undefined;
  };
  const { readPlan, onrepeat, onclose, children }: Props = $props();
  const planned = pollWhileVisible(() => readPlan());
  /** While the failure starts, a new plan would be refused because of that failure. */
  let startedPlan = $state.raw<FailurePlan | null>(null);
  const plan = $derived(startedPlan ?? (planned.refusal === null ? planned.value : null));

  const { router, services } = getPage();
  const stoppedTraffic = $derived(services.list.filter((each) => each.isTraffic && !isServiceActive(each)));

  /** Traffic starts before the confirmation, because its producers are among those that the failure puts at risk. */
  async function startTraffic(name: string): Promise<void> {
    await services.act('start', name);
    // The Services screen asks for consent.
    if (services.question !== null) router.go('services', [], { service: name });
  }

  const producerTitles = {
    loss: 'Producers that may lose records',
    duplicates: 'Producers that may duplicate records',
    pause: 'Producers that may pause, and fail sends that time out',
  };
  const topicTitles = {
    offline: 'Topics with a partition that has no other replica',
    refusesWrites: 'Topics that will refuse writes with acks=all',
    failover: 'Topics with a leader on this broker',
    follower: 'Topics with a follower on this broker',
  };
  const unfoldedNamesMax = 3;
  const groups = $derived.by(() => {
    const { producers = [], topics = [] } = plan ?? {};
    const ofProducers = Object.entries(producerTitles).map(([risk, title]) => ({
      title,
      isSevere: risk === 'loss',
      names: [
        ...new Set(
          producers
            .filter((each) => each.risk === risk)
            .map(
              ({ clientId, service, topic, libraryTitle, acks, isIdempotent, hasExited }) =>
                `${nameWriter({ clientId, service }) || 'a producer without a client id'} (${libraryTitle ?? 'unknown library'}, ${isIdempotent ? 'idempotent' : `acks=${acks === -1 ? 'all' : acks}`}) on ${topic}${hasExited ? ', if it runs again' : ''}`,
            ),
        ),
      ],
    }));
    const ofTopics = topicRisks.map((risk) => ({
      title: topicTitles[risk],
      isSevere: risk === 'offline' || risk === 'refusesWrites',
      names: topics.filter((each) => each.risk === risk).map(({ topic }) => topic),
    }));
    return [...ofProducers, ...ofTopics]
      .filter(({ names }) => names.length > 0)
      .sort((one, other) => Number(other.isSevere) - Number(one.isSevere));
  });

  async function repeat(): Promise<void> {
    if (plan === null) return;
    const confirmed = {
      brokerId: plan.brokerId,
      topics: plan.topics.map(({ topic }) => topic),
      producers: [...plan.producers],
    };
    startedPlan = plan;
    await onrepeat(confirmed).finally(() => (startedPlan = null));
    onclose();
  }
</script>

<DialogForm submit="Repeat the failure" danger disabled={plan === null} onsubmit={repeat} {onclose}>
  {#if plan === null && planned.refusal}
    <RefusalBox refusal={planned.refusal} />
  {:else if plan === null}
    <p role="status">Reading the cluster…</p>
  {:else}
    <p>
      Broker {plan.brokerId} leads partition {plan.partition} of {plan.topic}. It will be
      {describeRepetition(plan.failures)}. This is a real failure of your cluster.
    </p>
    {#if plan.producers.some(({ risk }) => risk === 'loss')}
      <FormWarning>Acknowledged records may be lost in this repetition.</FormWarning>
    {/if}
    {#each stoppedTraffic as { name } (name)}
      <p>
        {name} is not running, so the failure will not meet its traffic.
        <Button size="small" onclick={() => startTraffic(name)}>Start {name}</Button>
      </p>
    {/each}
    {#if plan.losesQuorum}
      <FormWarning>Without this broker, the controllers have no quorum, which affects every topic.</FormWarning>
    {/if}
    {#if plan.producers.length === 0}
      <p>
        The brokers see no {'producer' in plan ? 'other running producer' : 'running producer'} of yours on the affected
        topics.
      </p>
    {/if}
    {#each groups as { title, isSevere, names } (title)}
      <details open={isSevere || names.length <= unfoldedNamesMax}>
        <summary class={{ severe: isSevere }}>{title} ({names.length})</summary>
        <ul class="names">
          {#each names as name (name)}<li>{name}</li>{/each}
        </ul>
      </details>
    {/each}
    {@render children?.()}
  {/if}
</DialogForm>

<style>
  p,
  li {
    overflow-wrap: anywhere;
  }
  summary {
    font-weight: 600;
    cursor: pointer;
  }
  .severe {
    color: var(--lost-text);
  }
  .names {
    margin: 2px 0 0 14px;
    color: var(--text-2);
  }
</style>
