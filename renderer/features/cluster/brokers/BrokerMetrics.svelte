<!-- Charts of a broker's last five minutes, from its own counters or, for an external broker, from polled offsets. -->
<script lang="ts">
  import {
    sampleIntervalMs,
    maxRetainedMetricsSamples,
    type BrokerSample,
  } from '../../../../main/contract/sample-views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { MetricSamples } from '../../../state/samples.svelte.ts';
  import { formatBytes, formatByteRate, formatPercent, formatRate } from '../../../text/format.ts';
  import TimeChart from '../../../ui/TimeChart.svelte';

  /**
   * `elsewhere` is true for a broker of an external cluster. Such a broker does not report its byte rates, CPU or
   * memory to clients.
   */
  const { brokerId, elsewhere }: { brokerId: number; elsewhere: boolean } = $props();
  const { cluster } = getPage();
  const model = getModel();
  const samples = new MetricSamples<BrokerSample>();
  const isConnected = $derived(cluster.connected);
  // Reload the history after a reconnect, because the backend kept the samples that the page missed.
  $effect(() =>
    isConnected
      ? samples.follow(
          cluster.bridge,
          cluster.bridge.request('samples.broker', { brokerId }),
          (each) => each.brokers[brokerId],
        )
      : undefined,
  );
  const times = $derived(samples.list.map((sample) => sample.wallMs));
  const spanMs = maxRetainedMetricsSamples * sampleIntervalMs;
  /** The expected interval between samples. An external cluster is sampled once per poll. */
  const intervalMs = $derived(Math.max(sampleIntervalMs, model.current.facts.external?.everyMs ?? 0));
  const chartProps = $derived({ spanMs, everyMs: intervalMs, syncKey: 'broker', height: 150 });
</script>

<!-- A scrollable region must be focusable by keyboard. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="charts" tabindex="0" role="region" aria-label="Metrics for the last five minutes">
  <section>
    <h2>Records</h2>
    <TimeChart
      {...chartProps}
      label="Records per second"
      {times}
      format={(value) => formatRate(value)}
      series={[
        {
          label: 'Records in /s',
          colour: 'accent',
          fill: true,
          values: samples.list.map((each) => each.messagesInPerSecond),
        },
      ]}
    />
  </section>
  {#if elsewhere}
    <p>
      Computed from the log ends of the partitions that it leads. Kafka does not report bytes, CPU and memory to
      clients. See the broker’s own metrics.
    </p>
  {:else}
    <section>
      <h2>Bytes</h2>
      <TimeChart
        {...chartProps}
        label="Bytes per second"
        {times}
        format={(value) => formatByteRate(value)}
        series={[
          { label: 'In', colour: 'accent', values: samples.list.map((each) => each.bytesInPerSecond) },
          { label: 'Out', colour: 'epoch-1', dashed: true, values: samples.list.map((each) => each.bytesOutPerSecond) },
        ]}
      />
    </section>
    <section>
      <h2>Processor</h2>
      <TimeChart
        {...chartProps}
        label="Share of one core, percent"
        {times}
        format={(value) => formatPercent(value / 100)}
        series={[
          {
            label: 'CPU',
            colour: 'accent',
            fill: true,
            values: samples.list.map((each) => (each.cpuShare === null ? null : each.cpuShare * 100)),
          },
        ]}
      />
    </section>
    <section>
      <h2>Memory</h2>
      <TimeChart
        {...chartProps}
        label="Resident memory"
        {times}
        format={(value) => formatBytes(value)}
        series={[
          {
            label: 'Resident',
            colour: 'accent',
            fill: true,
            values: samples.list.map((each) => each.residentBytes || null),
          },
        ]}
      />
    </section>
  {/if}
</div>

<style>
  .charts {
    display: grid;
    grid-template-columns: 1fr 1fr;
    flex: 1;
    align-content: start;
    min-height: 0;
    overflow: auto;
    background: var(--surface-1);
  }
  .charts:focus-visible {
    outline-offset: -2px;
  }
  section {
    min-width: 0;
    padding: 12px 16px;
    border: 0 solid var(--line);
    border-width: 0 1px 1px 0;
  }
  p {
    padding: 16px;
    line-height: 18px;
    color: var(--text-2);
  }
  h2 {
    padding: 0 8px 4px;
    font-size: var(--size-table);
    font-weight: 600;
  }
</style>
