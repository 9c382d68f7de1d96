<!-- Draws a program's last requests and responses as a sequence diagram, with the program on the left. -->
<script lang="ts">
  import type { RequestTrace } from '../../../../main/contract/request-trace-views.ts';
  import {
    formatExchangeRequest,
    formatExchangeTime,
    formatTraceCaption,
  } from '../../../../main/probe/common/request-trace-words.ts';

  const { trace }: { trace: RequestTrace } = $props();
</script>

<p>{trace.summary}</p>
{#if trace.exchanges.length > 0}
  <table class="plain-table">
    <caption class="visually-hidden">
      The program’s last requests and their responses
    </caption>
    <thead>
      <tr>
        <th scope="col">Program</th>
        <th scope="col"><span class="visually-hidden">Request and response</span></th>
        <th scope="col">Cluster</th>
      </tr>
    </thead>
    <tbody>
      {#each trace.exchanges as exchange, index (index)}
        <tr>
          <td>{formatExchangeTime(exchange)}</td>
          <td class="arrows">
            <div>{formatExchangeRequest(exchange)}</div>
            <div class="response {exchange.outcome}">{exchange.response}</div>
          </td>
          <td>Broker {exchange.brokerId}</td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}
<p class="caption">{formatTraceCaption(trace)}</p>

<style>
  table {
    width: 100%;
  }
  tr > :first-child {
    color: var(--text-2);
    text-align: right;
  }
  .arrows {
    width: 55%;
    padding: 2px 0 8px;
    border: solid var(--accent);
    border-width: 0 2px;
    text-align: center;
    overflow-wrap: anywhere;
  }
  .arrows div {
    position: relative;
    border-bottom: 1px solid;
  }
  .arrows div::after {
    content: '';
    position: absolute;
    right: 0;
    bottom: -4.5px;
    border: 4px solid transparent;
    border-right: 0;
    border-left: 8px solid;
  }
  .arrows .response {
    border-bottom-style: dashed;
    color: var(--text-2);
  }
  .arrows .response::after {
    right: auto;
    left: 0;
    transform: scaleX(-1);
  }
  .arrows .failed {
    color: var(--lost-text);
    font-weight: 600;
  }
  .arrows .unanswered {
    border: 0;
  }
  .arrows .unanswered::after {
    content: none;
  }
  .caption {
    color: var(--text-2);
    font-size: var(--size-table);
  }
</style>
