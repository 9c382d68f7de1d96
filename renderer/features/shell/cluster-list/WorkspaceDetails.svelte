<!-- The details panel of a workspace: its status, metrics, settings and actions. -->
<script lang="ts">
  import { routeLabels } from '../../../../main/contract/connection-route.ts';
  import { quickRejoinDescription } from '../../../../main/core/settings/quick-rejoin.ts';
  import { describeNodeCounts } from '../../../../main/core/nodes.ts';
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Play from '@lucide/svelte/icons/play';
  import Square from '@lucide/svelte/icons/square';
  import { usesSasl, type ExternalSettings } from '../../../../main/contract/connection-views.ts';
  import type { WorkspaceView } from '../../../../main/contract/workspace-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatByteRate, formatBytes, unknownValueText } from '../../../text/format.ts';
  import { formatRateSum } from '../../../state/rate-sum.ts';
  import { timingProfileDescriptions } from '../../../state/status-styles.ts';
  import { protocolDescriptions } from '../../../text/external-words.ts';
  import {
    describeDrillTopics,
    environmentBadge,
    workspaceActionDisabledReason,
    workspaceStatusStyle,
  } from '../../../state/workspace-words.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import KeyValueList, { type KeyValue } from '../../../ui/KeyValueList.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import StateGlyph from '../../../ui/StateGlyph.svelte';
  import WayOut from './WayOut.svelte';
  import { diskUseTip, type DiskUseLookup } from './disk-use.svelte.ts';
  import { buildWorkspaceMenu } from './workspace-menu.ts';

  const { workspace, diskUseOf }: { workspace: WorkspaceView; diskUseOf: DiskUseLookup } = $props();
  const { router, workspaceActions } = getPage();
  const statusStyle = $derived(workspaceStatusStyle(workspace));
  const environment = $derived(environmentBadge(workspace));
  const figures = $derived(workspace.figures);
  const report = $derived(workspace.report);
  const bootstrap = $derived(figures?.bootstrap ?? workspace.runningAt ?? '');

  const isExternal = $derived(workspace.settings.kind === 'external');

  function connectionFacts(settings: ExternalSettings): KeyValue[] {
    const { bootstrap: configuredBootstrap, protocol, mechanism, user, readOnly, registry, route } = settings;
    return [
      { key: 'Bootstrap', value: configuredBootstrap, mono: true },
      ...(route === undefined ? [] : [{ key: routeLabels[route.kind], value: route.value }]),
      { key: 'Security', value: protocol, tip: protocolDescriptions[protocol] },
      ...(usesSasl(protocol) ? [{ key: 'Login', value: `${user}, ${mechanism}` }] : []),
      ...(registry === undefined
        ? []
        : [{ key: 'Schema registry', value: registry.name ?? registry.url, mono: registry.name === undefined }]),
      { key: 'Changes', value: readOnly ? 'refused: read-only' : 'allowed' },
    ];
  }

  const diskRows = $derived.by<KeyValue[]>(() => {
    const use = diskUseOf(workspace.id);
    if (use === undefined) return [];
    if (use.refusal !== null || use.value === null)
      return [{ key: 'Disk', value: unknownValueText, tip: use.refusal?.message ?? diskUseTip }];
    const { totalBytes, checkpointBytes } = use.value;
    const checkpoints = checkpointBytes === 0 ? [] : [{ key: 'In checkpoints', value: formatBytes(checkpointBytes) }];
    return [{ key: 'Disk', value: formatBytes(totalBytes), tip: diskUseTip }, ...checkpoints];
  });
  const statusRows = $derived.by<KeyValue[]>(() => {
    if (figures === null) return diskRows;
    const { brokersUp, brokerCount, topicCount, messagesInPerSecond, bytesInPerSecond, residentBytes } = figures;
    const rates: KeyValue[] =
      messagesInPerSecond === null
        ? []
        : [
            {
              key: 'Records in',
              value: `${formatRateSum({ perSecond: messagesInPerSecond, isPartial: figures.isRatePartial === true })}/s`,
              tip: 'Records written per second, without internal topics (sampled over 2 s)',
            },
            ...(bytesInPerSecond === null
              ? []
              : [{ key: 'Bytes in', value: formatByteRate(bytesInPerSecond), tip: 'All brokers together (sampled)' }]),
          ];
    return [
      {
        key: 'Brokers up',
        value: `${brokersUp} of ${brokerCount}`,
        tone: brokersUp < brokerCount ? 'lost' : undefined,
      },
      { key: 'Topics', value: `${topicCount}${describeDrillTopics(figures)}` },
      ...rates,
      ...(residentBytes === null
        ? []
        : [{ key: 'Memory', value: formatBytes(residentBytes), tip: 'Resident memory of all broker processes' }]),
      ...diskRows,
      ...(figures.externalBootstrap === undefined
        ? []
        : [{ key: 'For other machines', value: figures.externalBootstrap, mono: true }]),
      { key: 'Cluster id', value: figures.clusterId, mono: true },
    ];
  });
  const settingRows = $derived.by<KeyValue[]>(() => {
    const { settings, dataDir, brokerIds } = workspace;
    if (workspace.isUnreadable === true) return [{ key: 'Directory', value: dataDir ?? '', mono: true }];
    if (settings.kind === 'external') return connectionFacts(settings);
    const racks = settings.racks.some((rack) => rack !== null)
      ? [
          {
            key: 'Racks',
            value: settings.racks
              .map((rack, index) => `${brokerIds?.[index] ?? index + 1}: ${rack ?? 'none'}`)
              .join(', '),
          },
        ]
      : [];
    return [
      { key: 'Brokers', value: describeNodeCounts(settings.brokers, settings.controllers) },
      { key: 'Engine', value: settings.engine ?? 'highwater' },
      {
        key: 'Timeouts',
        value: settings.profile === 'laptop' ? 'short' : 'Kafka’s',
        tip: timingProfileDescriptions[settings.profile],
      },
      { key: 'Quick rejoin', value: settings.quickRejoin === true ? 'on' : 'off', tip: quickRejoinDescription },
      {
        key: 'First port',
        value: settings.port === null ? 'assigned at first start' : `${settings.port}`,
        mono: true,
      },
      ...racks,
      ...(settings.advertise === undefined ? [] : [{ key: 'Saved address', value: settings.advertise, mono: true }]),
      ...(workspace.project ? [{ key: 'Project file', value: workspace.project.file, mono: true }] : []),
      ...(dataDir === null ? [] : [{ key: 'Directory', value: dataDir, mono: true }]),
    ];
  });
  const configs = $derived(workspace.settings.kind === 'local' ? Object.entries(workspace.settings.configs) : []);
  const connectRows = $derived<KeyValue[]>(
    workspace.connect ? [{ key: 'Kafka Connect', value: workspace.connect.settings.url, mono: true }] : [],
  );
</script>

<section aria-label="Cluster {workspace.name}">
  <PanelHead title={workspace.name}>
    {#snippet facts()}<Badge tone={environment.tone} tip={environment.meaning}>{environment.word}</Badge>{/snippet}
    {#snippet actions()}
      <Menu items={buildWorkspaceMenu(workspace, workspaceActions)} heading={workspace.name}>
        {#snippet trigger({ props })}
          <IconButton {...props} label="More for {workspace.name}"><Ellipsis size={16} /></IconButton>
        {/snippet}
      </Menu>
    {/snippet}
  </PanelHead>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0" role="group" aria-label="Details">
    <p class="state">
      <StateGlyph shape={statusStyle.shape} tone={statusStyle.tone} /><b>{statusStyle.word}</b>
      {statusStyle.meaning}
    </p>
    {#if workspace.problem !== null && workspace.state !== 'failed'}<p class="problem">{workspace.problem}</p>{/if}
    <div class="buttons">
      {#if workspace.clone !== undefined}
        {const { id, name } = $derived(workspace)}
        <Button look="primary" onclick={() => workspaceActions.open({ kind: 'clone-progress', id, name })}>
          Show progress
        </Button>
      {:else if figures !== null}
        <Button look="primary" onclick={() => router.enter(workspace.id)}>Open <ArrowRight size={14} /></Button>
        <Button
          disabled={workspaceActionDisabledReason('stop', workspace) !== null}
          tip={workspaceActionDisabledReason('stop', workspace) ?? undefined}
          onclick={() => void workspaceActions.stop(workspace)}
        >
          <Square size={14} />
          {isExternal ? 'Disconnect' : 'Stop'}
        </Button>
      {:else if workspace.runBy === null}
        <Button
          look="primary"
          disabled={workspaceActionDisabledReason('start', workspace) !== null}
          tip={workspaceActionDisabledReason('start', workspace) ?? undefined}
          onclick={() => void workspaceActions.start(workspace)}
        >
          <Play size={14} />
          {isExternal ? 'Connect' : 'Start'}
        </Button>
        <Button onclick={() => router.enter(workspace.id)}>Open <ArrowRight size={14} /></Button>
      {/if}
      <WayOut {workspace} />
    </div>
    {#if bootstrap !== ''}
      <div class="address">
        <span class="mono addresses">
          {#each bootstrap.split(/(?<=,)/) as address, index (index)}{address}<wbr />{/each}
        </span>
        <CopyButton text={bootstrap} label="Copy bootstrap address of {workspace.name}" />
      </div>
    {/if}
    {#if report !== undefined && report.changes.length + report.warnings.length > 0}
      <div>
        <h3>Last start</h3>
        <ul class="report">
          {#each report.warnings as line, index (index)}
            <li><b>Warning:</b> {line}</li>
          {/each}
          {#each report.changes as line, index (index)}<li>{line}</li>{/each}
        </ul>
      </div>
    {/if}
    {#if statusRows.length > 0}
      <div>
        <h3>Status</h3>
        <KeyValueList entries={statusRows} keyWidth={110} />
      </div>
    {/if}
    <div>
      <h3>Settings</h3>
      <KeyValueList entries={[...settingRows, ...connectRows]} keyWidth={110} />
    </div>
    {#if configs.length > 0}
      <div>
        <h3>Broker configs</h3>
        {#each configs as [name, value] (name)}<p class="config mono">{name}={value}</p>{/each}
      </div>
    {/if}
  </div>
</section>

<style>
  .report {
    display: grid;
    gap: 4px;
    margin: 0;
    padding-left: 16px;
    list-style: disc;
  }
  .report,
  .config {
    font-size: var(--size-table);
    overflow-wrap: anywhere;
  }
  section {
    display: flex;
    flex-direction: column;
    height: 100%;
    min-height: 0;
    background: var(--surface-1);
  }
  .body {
    display: grid;
    /* Let long paths and configs wrap. Otherwise the widest line would stretch the content beyond the panel. */
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    align-content: start;
    gap: 16px;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 12px;
  }
  .body:focus-visible {
    outline-offset: -2px;
  }
  .state {
    overflow-wrap: anywhere;
    line-height: 18px;
    color: var(--text-2);
  }
  .state > :global(svg) {
    display: inline-block;
    margin-right: 6px;
    vertical-align: -1px;
  }
  .state b {
    margin-right: 4px;
    font-weight: 600;
    color: var(--text-1);
  }
  .problem {
    color: var(--lost-text);
  }
  .buttons {
    flex-wrap: wrap;
    display: flex;
    gap: 8px;
  }
  .addresses {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .address {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 8px;
    min-height: 30px;
    padding: 2px 2px 2px 10px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--surface-2);
    font-size: var(--size-table);
  }
  h3 {
    margin-bottom: 6px;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 600;
    color: var(--text-3);
  }
</style>
