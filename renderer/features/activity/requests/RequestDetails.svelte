<!--
  Details of one request: its outcome, how clients react to it, its retries, its timing, and the decoded messages.
-->
<script lang="ts">
  import type { MessageField, RequestDetails, RequestView } from '../../../../main/contract/request-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { RequestState } from '../../../state/loaded.svelte.ts';
  import { findLibrarySettings } from '../../../../main/cluster/common/client-settings.ts';
  import { errorAdvice } from '../../../../main/cluster/common/error-advice.ts';
  import { formatBytes, formatTimeOfDayWithMillis, formatDuration } from '../../../text/format.ts';
  import { describeRequestOutcome, phaseNames, listRequestPhases, requestDurationMs } from './request-words.ts';
  import Button from '../../../ui/Button.svelte';
  import HexView from '../../../ui/HexView.svelte';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import RefusalBox from '../../../ui/RefusalBox.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import SplitPane from '../../../ui/SplitPane.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import { rebuildFrameBytes } from './message-rows.ts';
  import MessageTree from './MessageTree.svelte';
  import { isFailed } from './request-filter.ts';

  type Props = {
    request: RequestView;
    /** The name and version that the request's client reported, or null if it reported none. */
    software: string | null;
    /** The original request and its retries, in order. */
    attempts: readonly RequestView[];
    onjump: (id: number) => void;
    onclose: () => void;
  };
  const { request, software, attempts, onjump, onclose }: Props = $props();

  const library = $derived(
    findLibrarySettings({ clientId: request.clientId ?? '', software: software?.split(' ')[0] }),
  );
  const { actions, cluster } = getPage();

  const hexBytesMax = 64 * 1024;
  const detailsResponse = new RequestState<RequestDetails>();
  const id = $derived(request.id);
  const isFinished = $derived(request.state !== 'under way');
  $effect(() => {
    // Reload when the request completes, to get the response.
    void isFinished;
    void detailsResponse.load(cluster.bridge.request('requests.details', { id }));
  });

  let side = $state<'request' | 'answer'>('request');
  const sideName = $derived(side === 'answer' ? 'response' : 'request');
  let withBytes = $state(false);
  let hoveredField = $state.raw<MessageField | null>(null);
  let hexHeight = $state(Math.round(innerHeight * 0.16));
  const message = $derived(side === 'request' ? detailsResponse.value?.request : detailsResponse.value?.answer);
  const frame = $derived(message && withBytes ? rebuildFrameBytes(message.frame, hexBytesMax) : null);
  const holdMs = 30_000;
  function holdNext(): void {
    const { brokerId, clientId, api } = request;
    const peer = clientId === null ? 'clients' : 'everyone';
    void actions.holdMessage({ kind: 'hold', brokerId, peer, clientId, api, message: side, forMs: holdMs });
  }
  const missingReason = $derived(
    side === 'answer' && request.state !== 'answered'
      ? `There is no response: ${describeRequestOutcome(request)}.`
      : 'Its bytes were not kept: it can contain secrets, or there were too many requests at once.',
  );
</script>

{#snippet bytes()}
  {#if frame}
    <HexView bytes={frame.bytes} isMissing={frame.isMissing} label="Bytes of the {sideName}" marked={hoveredField} />
  {/if}
{/snippet}

<aside aria-label="Selected request">
  <PanelHead title="{request.api} v{request.apiVersion}">
    {#snippet facts()}<span class="caption truncate">{request.subject}</span>{/snippet}
    {#snippet actions()}<CloseButton label="Close details" onclick={onclose} />{/snippet}
  </PanelHead>
  <!-- A scrollable region must be focusable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="facts" tabindex="0" role="region" aria-label="Outcome">
    <p class="caption">
      {request.clientId ?? 'Unnamed client'} to broker {request.brokerId} at
      {formatTimeOfDayWithMillis(request.wallMs)}, {formatBytes(request.bytesIn)}{request.bytesOut > 0
        ? `, response ${formatBytes(request.bytesOut)}`
        : ''}
    </p>
    {#each request.errors as error (error.name)}
      {const advice = $derived(errorAdvice(error, library))}
      <div class="error">
        <strong>{error.name}</strong>
        {#if advice.means}<p>{advice.means}</p>{/if}
        <p>{advice.clients}</p>
      </div>
    {/each}
    {#if request.state === 'lost'}
      <div class="error">
        <strong>No response</strong>
        <p>The connection closed or the broker died before it responded.</p>
        <p>
          The client can’t know whether the request took effect. It connects to another broker, refreshes its metadata
          and retries; without idempotence records can be written twice.
        </p>
      </div>
    {/if}
    {#if request.state === 'refused'}
      <div class="error">
        <strong>Refused</strong>
        <p>
          The broker does not serve {request.api} in version {request.apiVersion}, or can’t read it. It closes the
          connection without a response, as Kafka does.
        </p>
        <p>Clients that are too old or too new lose the connection. ApiVersions lists the supported versions.</p>
      </div>
    {/if}
    {#if request.throttleMs > 0}
      <p>A quota throttles the client for {formatDuration(request.throttleMs)}.</p>
    {/if}
    {#if attempts.length > 1}
      <ol aria-label="Attempts">
        {#each attempts as attempt, index (attempt.id)}
          <li>
            <button
              type="button"
              aria-current={attempt.id === request.id ? 'true' : undefined}
              onclick={() => onjump(attempt.id)}
            >
              <span>{index === 0 ? 'First' : `+${formatDuration(attempt.wallMs - (attempts[0]?.wallMs ?? 0))}`}</span>
              <span>broker {attempt.brokerId}</span>
              <span class={['truncate', { lost: isFailed(attempt) }]}>{describeRequestOutcome(attempt)}</span>
            </button>
          </li>
        {/each}
      </ol>
    {/if}
    <p class="times">
      <strong>{isFinished ? formatDuration(requestDurationMs(request)) : 'In flight'}</strong>
      {#each listRequestPhases(request) as { name, ms } (name)}
        <span>
          {formatDuration(ms)}
          {phaseNames[name]}
        </span>
      {/each}
    </p>
  </div>
  <div class="sides">
    <Segmented
      label="Message shown"
      value={side}
      choices={[
        { value: 'request', label: 'Request' },
        { value: 'answer', label: 'Response' },
      ]}
      onchange={(next) => {
        side = next;
        hoveredField = null;
      }}
    />
    <Switch label="Bytes" checked={withBytes} onchange={(on) => (withBytes = on)} />
    <Button size="small" tip="Holds the next request like this" onclick={holdNext}>Hold the next</Button>
    {#if detailsResponse.value}
      <span class="caption truncate" data-tip="Matches the response to its request">
        correlation id {detailsResponse.value.correlationId}
      </span>
    {/if}
  </div>
  {#if detailsResponse.refusal}
    <div class="refused"><RefusalBox refusal={detailsResponse.refusal} /></div>
  {:else if message}
    <SplitPane
      direction="below"
      label="Hex view height"
      bind:size={hexHeight}
      least={80}
      leastFirst={80}
      second={withBytes ? bytes : undefined}
    >
      {#snippet first()}
        {#key `${id} ${side}`}
          <MessageTree
            fields={message.fields}
            label="Fields of the {sideName}"
            onpoint={(field) => (hoveredField = field)}
          />
        {/key}
        {#if message.endsEarly}<p class="note caption">The message is too long and was truncated.</p>{/if}
      {/snippet}
    </SplitPane>
  {:else if detailsResponse.value}
    <p class="note caption">{missingReason}</p>
  {/if}
</aside>

<style>
  aside {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    background: var(--surface-1);
  }
  .facts {
    display: grid;
    gap: 8px;
    flex: 0 1 auto;
    min-height: 64px;
    max-height: 40%;
    padding: 10px 12px;
    overflow: auto;
    font-size: var(--size-table);
    line-height: 17px;
  }
  .facts:focus-visible {
    outline-offset: -2px;
  }
  .error {
    padding: 6px 10px;
    border-left: 2px solid var(--lost);
    background: var(--lost-soft);
  }
  .error strong {
    color: var(--lost-text);
  }
  li button {
    display: grid;
    grid-template-columns: 64px 64px minmax(0, 1fr);
    gap: 8px;
    width: 100%;
    padding: 3px 8px;
    border-radius: var(--radius-control);
    text-align: left;
  }
  li button:hover {
    background: var(--surface-2);
  }
  li button[aria-current] {
    background: var(--accent-soft);
    font-weight: 550;
  }
  .lost {
    color: var(--lost-text);
  }
  .times {
    display: grid;
    color: var(--text-2);
  }
  .times strong {
    color: var(--text-1);
    font-weight: 600;
  }
  .sides {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    padding: 6px 12px;
    border-block: 1px solid var(--line);
  }
  .refused,
  .note {
    padding: 8px 12px;
  }
</style>
