<!-- The rows of the selected service that only a service run by Highwater has: its problem, its exit and its address. -->
<script lang="ts">
  import {
    isCleanStop,
    missingAddressNote,
    type DeclaredService,
  } from '../../../../main/contract/declared-services.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { describeExit, findMainGroup, isCrashing } from '../../../state/declared-troubles.ts';
  import { followOddRecord } from '../../../state/odd-record.svelte.ts';
  import { queryForOddRecord } from '../../../state/odd-record.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import { capitalize } from '../../../text/format.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';

  const { service }: { service: DeclaredService } = $props();
  const { router } = getPage();
  const model = getModel();

  const { name, state, problem, lastExit, lastStop, container } = $derived(service);
  const view = $derived(model.current.facts.declaredServices?.find((each) => each.name === name));
  const hasCrashed = $derived(isCrashing(service, model.current.facts.wallMs));
  const group = $derived(lastExit === null ? undefined : findMainGroup(name, model.current));
  const odd = followOddRecord(() => group);
</script>

{#if problem !== null}
  <dt>Problem</dt>
  <dd class="lost">{problem}</dd>
{/if}
{#if lastExit !== null}
  <dt>Last exit</dt>
  <dd class={{ degraded: hasCrashed }}>{capitalize(describeExit(lastExit))} at {formatTime(lastExit.wallMs)}</dd>
{/if}
{#if lastStop !== undefined && !isCleanStop(lastStop)}
  <dt>Last stop</dt>
  <dd class="degraded">{capitalize(describeExit(lastStop))} at {formatTime(lastStop.wallMs)}</dd>
{/if}
{#if odd.record !== null && group !== undefined}
  {const { topic, partition, offset, predicate } = $derived(odd.record)}
  <dt>Suspect</dt>
  <dd>
    <a href={router.href('messages', [topic], queryForOddRecord(group.groupId, odd.record))}>
      {topic}-{partition} at offset {offset}
    </a>, which {predicate}
  </dd>
{/if}
{#if state === 'running' && !hasCrashed && view?.hasConnected === false}
  <dt>Address</dt>
  <dd class="address">
    <span class="mono truncate">{view.bootstrap}</span><CopyButton text={view.bootstrap} label="Copy the address" />
  </dd>
  <dd class="state">
    {#if container === undefined}
      It is running, but has not connected. It gets this address in <code>KAFKA_BOOTSTRAP_SERVERS</code>, and wherever
      the project file has <code>{'{bootstrap}'}</code>.
    {:else if container.lacksAddress}
      It is running, but has not connected. {missingAddressNote}
    {:else}
      It is running, but has not connected. It gets this address wherever the Compose files have the broker’s.
    {/if}
  </dd>
{/if}

<style>
  .address {
    display: flex;
    align-items: center;
    gap: 4px;
  }
</style>
