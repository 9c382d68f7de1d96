<!-- The selected service: one line for each thing that it does, and its controls and output if Highwater runs it. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { nameWriter } from '../../../../main/contract/service-views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { chooseProbeTone } from '../../../state/probe-feed.svelte.ts';
  import { outcomeTones } from '../../../state/status-styles.ts';
  import { formatTime, isToday } from '../../../text/date-time.ts';
  import { capitalize } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import { formatAcks } from '../../topics/active-producers/producer-totals.ts';
  import DeclaredFacts from './DeclaredFacts.svelte';
  import DeclareServiceDialog from './DeclareServiceDialog.svelte';
  import type { MapClient } from './map-nodes.ts';
  import { describeOrigin, describeRead, findLastDrill, findLastFailure } from './service-details.ts';
  import ProbeServiceDialog from './ProbeServiceDialog.svelte';
  import ServiceControls from './ServiceControls.svelte';
  import ServiceOutput from './ServiceOutput.svelte';

  const { client, onclose }: { client: MapClient; onclose: () => void } = $props();
  const { cluster, probes, router } = getPage();
  const model = getModel();

  const { declared } = $derived(client);
  const canBeDeclared = $derived(client.service !== undefined && client.service.isDeclared !== true);
  let showsDeclaration = $state(false);
  const hasWriters = $derived(client.writers.length > 0);
  const observed = pollWhileVisible(() => cluster.bridge.request('producers.observed', {}), {
    isActive: () => hasWriters,
  });
  /** The list starts with the weakest producer, so this is the worst verdict among the service's instances. */
  const findProducer = (topic: string) =>
    observed.value?.find(
      (each) => each.topic === topic && !each.isSuperseded && client.writers.includes(nameWriter(each)),
    );
  const unassignedGroupIds = $derived(
    client.groupIds.filter((id) => !client.links.some(({ groupId }) => groupId === id)),
  );
  const origin = $derived.by(() => {
    if (declared) return [declared.command, ...(client.service?.processIds.length ? [describeOrigin(client)] : [])];
    const { program = null, exitedMs = null } = client.service ?? {};
    const { wallMs, monotonicMs } = model.current.facts;
    const exit = exitedMs === null ? [] : `last exit at ${formatTime(wallMs - monotonicMs + exitedMs)}`;
    return [program ?? [], describeOrigin(client), exit].flat();
  });
  const failure = $derived(findLastFailure(client, model.current));
  const drills = pollWhileVisible(() => cluster.bridge.request('serviceDrill.list', {}), {
    isActive: () => model.current.facts.external === null,
    intervalMs: 10_000,
  });
  const lastDrill = $derived(findLastDrill(client.name, drills.value ?? []));
  const lastProbe = $derived(probes.kept?.find(({ service }) => service === client.name));
  const isProbed = $derived(probes.isRunning && probes.current?.service === client.name);
  let showsProbe = $state(false);
</script>

{#snippet topicLink(topic: string)}<a href={router.href('topics', [topic])}>{topic}</a>{/snippet}
{#snippet groupLink(groupId: string)}<a href={router.href('groups', [groupId])}>group {groupId}</a>{/snippet}

<section class={['panel-surface', { declared }]} aria-label="Selected service">
  <header data-actions>
    <div class="origin" data-no-terms>
      <h2>{client.name}</h2>
      <span class={{ truncate: declared }}>{origin.join(' · ')}</span>
    </div>
    {#if declared}
      {#if !declared.isTraffic && !declared.container}
        <Button
          look="quiet"
          disabled={probes.isRunning}
          tip={probes.isRunning ? 'A probe is running' : undefined}
          onclick={() => (showsProbe = true)}
        >
          Probe…
        </Button>
      {/if}
      <ServiceControls service={declared} />
    {:else if canBeDeclared}
      <Button look="quiet" onclick={() => (showsDeclaration = true)}>Run with Highwater…</Button>
    {/if}
    <IconButton label="Clear the selection" onclick={onclose}><X size={14} /></IconButton>
  </header>
  <div class="facts">
    <dl>
      {#if declared}<DeclaredFacts service={declared} />{/if}
      {#each client.links.filter(({ isWrite }) => !isWrite) as link (link.id)}
        {const { topic, groupId } = $derived(link)}
        {const { text, tone } = $derived(describeRead(link, model.current.groups))}
        <dt>Reads</dt>
        <dd>{@render topicLink(topic)}{#if groupId !== undefined}, as the {@render groupLink(groupId)}{/if}</dd>
        <dd class={['state', tone]}>{text}</dd>
      {/each}
      {#each unassignedGroupIds as groupId (groupId)}
        <dt>Reads</dt>
        <dd>nothing, as the {@render groupLink(groupId)}</dd>
        <dd class="state">No assigned partition</dd>
      {/each}
      {#each client.links.filter(({ isWrite }) => isWrite) as { id, topic, acks, figures, problem } (id)}
        {const producer = $derived(findProducer(topic))}
        <dt>Writes</dt>
        <dd>{@render topicLink(topic)}{acks === undefined ? '' : `, with acks=${formatAcks(acks)}`}</dd>
        <dd class="state">
          {#if producer}
            {const { outcome, label, reason, condition, needsProducerFix, needsTopicFix } = $derived(producer.verdict)}
            {const href = $derived(router.href('producers', [], { producer: producer.key }))}
            <a
              {href}
              class={observed.isOutdated ? 'plain' : outcomeTones[outcome]}
              data-tip="{reason} {condition ?? ''}"
            >
              {label}
            </a>
            ·
            {#if needsProducerFix || needsTopicFix}<a {href}>Show the fix</a> ·{/if}
          {/if}
          <span class={problem?.tone}>{figures}</span>
        </dd>
      {/each}
      {#if failure}
        <dt>Last failure</dt>
        <dd><a href={router.href('drills', ['runs', failure.runId])}>{failure.title}</a></dd>
        <dd class="state">{capitalize(failure.effects.join(' · '))}</dd>
      {/if}
      {#if lastDrill}
        {const { drillId, startedWallMs } = $derived(lastDrill.drill)}
        <dt>Last drill</dt>
        <dd>
          <a href={router.href('drills', ['services', drillId])}>
            {isToday(startedWallMs) ? 'Today ' : ''}{formatTime(startedWallMs)}
          </a>
        </dd>
        <dd class={['state', lastDrill.tone]}>{lastDrill.text}</dd>
      {:else if drills.refusal}
        <dt>Last drill</dt>
        <dd>Unknown</dd>
        <dd class="state">{capitalize(drills.refusal.message)}</dd>
      {/if}
      {#if isProbed}
        <dt>Probe</dt>
        <dd><a href={router.href('drills', ['probe'])}>Running</a></dd>
      {:else if lastProbe}
        {const { probeId, startedWallMs, title } = $derived(lastProbe)}
        <dt>Last probe</dt>
        <dd>
          <a href={router.href('drills', ['probe', probeId])}>
            {isToday(startedWallMs) ? 'Today ' : ''}{formatTime(startedWallMs)}
          </a>
        </dd>
        <dd class={['state', chooseProbeTone(lastProbe)]}>{title}</dd>
      {/if}
      {#if declared}
        <dt>Folder</dt>
        <dd class="mono truncate" data-no-terms>{declared.directory}</dd>
      {/if}
    </dl>
  </div>
  {#if declared}<ServiceOutput name={declared.name} showsInstances={declared.instances > 1} />{/if}
</section>
{#if showsProbe}<ProbeServiceDialog name={client.name} onclose={() => (showsProbe = false)} />{/if}
{#if showsDeclaration}<DeclareServiceDialog name={client.name} onclose={() => (showsDeclaration = false)} />{/if}

<style>
  section {
    anchor-name: --below-notices;
    display: grid;
    flex: none;
    grid-template-columns: minmax(0, 1fr);
    margin-top: var(--panel-gap);
    padding: 8px 8px 8px var(--panel-padding);
    border-color: var(--accent);
  }
  section.declared {
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 2fr);
    gap: 6px 16px;
    height: max(220px, 36vh);
  }
  header {
    display: flex;
    grid-column: 1 / -1;
    align-items: center;
    gap: 6px;
  }
  section:not(.declared) .facts {
    max-height: 22vh;
  }
  .facts {
    overflow-y: auto;
    overflow-wrap: anywhere;
  }
  .origin {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: baseline;
    min-width: 0;
    overflow-wrap: anywhere;
    gap: 0 10px;
    padding-block: 4px;
  }
  .declared .origin {
    flex-wrap: nowrap;
  }
  h2 {
    flex: none;
    max-width: 100%;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  dl {
    display: grid;
    grid-template-columns: 96px minmax(0, 340px) minmax(30%, 1fr);
    gap: 6px 16px;
    margin-block: 4px;
    line-height: 20px;
  }
  .declared dl {
    grid-template-columns: 72px minmax(0, 1fr);
    gap: 6px 10px;
  }
  .declared dl :global(dd.state) {
    grid-column: 2;
    margin-top: -6px;
  }
  dl :global(:is(dt, .state)),
  .origin span,
  a.plain {
    color: var(--text-2);
  }
  dl :global(:where(a)) {
    color: var(--accent-text);
  }
  dl :global(.ok.ok) {
    color: var(--ok-text);
  }
  dl :global(.degraded.degraded) {
    color: var(--degraded-text);
  }
  dl :global(.lost.lost) {
    color: var(--lost-text);
  }
</style>
