<!-- The page of one broker: metrics, configs, log directories, log levels, log file and actions. -->
<script lang="ts">
  import { coverageOf, visibleTopicsPhrase } from '../../../../main/contract/coverage.ts';
  import type { BrokerView } from '../../../../main/contract/views.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { isExternalBroker } from '../../../state/actions.ts';
  import { brokerStatus } from '../../../state/replica-rows.ts';
  import { formatBytes, plural } from '../../../text/format.ts';
  import { brokerStatusStyles } from '../../../state/status-styles.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import TabList from '../../../ui/TabList.svelte';
  import TabPanel from '../../../ui/TabPanel.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import NeedsLocal from '../../navigation/NeedsLocal.svelte';
  import { buildBrokerMenu, formatBrokerLossImpact } from './broker-menu.ts';
  import BrokerConfigs from './BrokerConfigs.svelte';
  import BrokerLogDirs from './BrokerLogDirs.svelte';
  import BrokerLoggers from './BrokerLoggers.svelte';
  import BrokerLogFile from './BrokerLogFile.svelte';
  import BrokerMetrics from './BrokerMetrics.svelte';
  import { describeSplitCount } from '../../../state/hidden-topics.ts';

  const { broker }: { broker: BrokerView } = $props();
  const { router, screen, actions: clusterActions } = getPage();
  const model = getModel();
  const statusStyle = $derived(brokerStatusStyles[brokerStatus(broker)]);
  const uid = $props.id();
  const tab = $derived(router.query('tab') || 'metrics');
  const isExternal = $derived(isExternalBroker(broker));
  const isResponsive = $derived(broker.process === 'running');
  /**
   * Cluster updates replace the `broker` object many times per second. Effects read this derived id instead, so that
   * they rerun only when a different broker is shown.
   */
  const brokerId = $derived(broker.id);
  const counts = $derived(model.replicaCountsOf(brokerId));
  const scope = $derived(coverageOf(model.current.facts, 'topics') === 'partial' ? ` of ${visibleTopicsPhrase}` : '');
</script>

<PageHead title="Broker {broker.id}" crumbs={[{ label: 'Brokers', href: router.href('brokers') }]}>
  {#snippet tabs()}
    <TabList
      id={uid}
      label="Broker views"
      current={tab}
      onchange={(id) => router.setQuery({ tab: id === 'metrics' ? null : id, q: null, show: null })}
      tabs={[
        { id: 'metrics', label: 'Metrics' },
        { id: 'configs', label: 'Configs' },
        { id: 'logdirs', label: 'Log directories' },
        { id: 'loggers', label: 'Log levels' },
        { id: 'log', label: 'Log file' },
      ]}
    />
  {/snippet}

  {#snippet actions()}
    <Menu
      items={buildBrokerMenu(broker, clusterActions, screen)}
      heading="Broker {broker.id}"
      notes={() => formatBrokerLossImpact(model.current, broker.id, model.hidden)}
    >
      {#snippet trigger({ props })}<Button {...props} size="small">Actions</Button>{/snippet}
    </Menu>
  {/snippet}
</PageHead>
<PageBody>
  {#snippet facts()}
    <span class="state" data-tip={statusStyle.meaning}>
      <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} size={10} />{statusStyle.word}
    </span>
    {#if broker.isController}<span>active controller</span>{/if}
    <span class="mono">{broker.host}:{broker.port}</span>
    {#if broker.pid !== null}<span>pid {broker.pid}</span>{/if}
    <span>{plural(counts.leaders.shown, 'leader')}, {describeSplitCount(counts.replicas, 'replica')}{scope}</span>
    {#if isResponsive && !isExternal}<span>{formatBytes(broker.residentBytes)} resident</span>{/if}
  {/snippet}
  {#if broker.problem}
    <p class="problem" role="status"><StateGlyph shape="triangle" tone="lost" /><span>{broker.problem}</span></p>
  {/if}
  <TabPanel id={uid} current={tab}>
    {#if isExternal && tab === 'log'}
      <NeedsLocal title="Its log file is on another machine">Kafka does not report it to clients.</NeedsLocal>
    {:else if tab === 'log'}
      <BrokerLogFile {brokerId} />
    {:else if tab === 'metrics'}
      <BrokerMetrics {brokerId} elsewhere={isExternal} />
    {:else if !isResponsive}
      <EmptyState title="Broker {broker.id} is not responding">
        Its {tab === 'configs' ? 'configs' : tab === 'loggers' ? 'log levels' : 'log directories'} are available only
        while it is running.
        {#snippet actions()}
          {#if isExternal}
            <Button onclick={() => router.go('brokers')}>All brokers</Button>
          {:else if broker.process === 'paused'}
            <Button look="primary" onclick={() => void clusterActions.broker('resume', broker.id)}>
              Resume broker {broker.id}
            </Button>
          {:else}
            <Button look="primary" onclick={() => void clusterActions.broker('start', broker.id)}>
              Start broker {broker.id}
            </Button>
          {/if}
        {/snippet}
      </EmptyState>
    {:else if tab === 'configs'}
      <BrokerConfigs {brokerId} />
    {:else if tab === 'loggers'}
      <BrokerLoggers {brokerId} />
    {:else}
      <BrokerLogDirs {brokerId} />
    {/if}
  </TabPanel>
</PageBody>

<style>
  .state {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-weight: 550;
    color: var(--text-1);
  }
  .problem {
    display: flex;
    gap: 8px;
    align-items: center;
    padding: 8px 16px;
    font-size: var(--size-table);
    background: var(--lost-soft);
    color: var(--lost-text);
  }
</style>
