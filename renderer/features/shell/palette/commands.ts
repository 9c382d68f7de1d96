// Builds the command palette's commands.

import ArrowUpRight from '@lucide/svelte/icons/arrow-up-right';
import Clock from '@lucide/svelte/icons/clock';
import Copy from '@lucide/svelte/icons/copy';
import Eye from '@lucide/svelte/icons/eye';
import Hand from '@lucide/svelte/icons/hand';
import Keyboard from '@lucide/svelte/icons/keyboard';
import Layers from '@lucide/svelte/icons/layers';
import Network from '@lucide/svelte/icons/network';
import ListFilter from '@lucide/svelte/icons/list-filter';
import Mail from '@lucide/svelte/icons/message-square-text';
import Pause from '@lucide/svelte/icons/pause';
import Play from '@lucide/svelte/icons/play';
import Plus from '@lucide/svelte/icons/plus';
import Rows from '@lucide/svelte/icons/rows-3';
import Search from '@lucide/svelte/icons/search';
import Server from '@lucide/svelte/icons/server';
import Square from '@lucide/svelte/icons/square';
import Sun from '@lucide/svelte/icons/sun';
import Trash from '@lucide/svelte/icons/trash';
import Users from '@lucide/svelte/icons/users';
import { listServiceWrites } from '../../../../main/contract/service-views.ts';
import { isHighwaterClientId } from '../../../../main/core/clients/own-clients.ts';
import { defaultDemoPerSecond } from '../../../../main/contract/demo-limits.ts';
import type { WorkloadView } from '../../../../main/contract/views.ts';
import { toDisplayableError } from '../../../engine/engine-link.ts';
import { listClusterNodes, type ClusterModel } from '../../../state/cluster-model.ts';
import type { ClusterPageState } from '../../../state/context.ts';
import { preferredLeader } from '../../../state/replica-rows.ts';
import { drillPreviewText } from '../../../text/drill-preview.ts';
import { plural } from '../../../text/format.ts';
import { chooseScreenPath } from '../../../state/sidebar.ts';
import { screenIcons, screens } from '../../navigation/screens.ts';
import { flattenMenu } from '../../../ui/menu-items.ts';
import { buildBrokerMenu } from '../../cluster/brokers/broker-menu.ts';
import { notableLagStyle } from '../../../state/status-styles.ts';
import { groupStatusStyle } from '../../groups/group-rows.ts';
import { buildRackMenu } from '../../cluster/brokers/rack-menu.ts';
import { nodeNamerOf } from '../../../../main/core/nodes.ts';
import type { PaletteCommand } from './command.ts';
import { buildSavedRecordCommands } from './saved-record-commands.ts';
import { addScreenButtons, buildFailureCommands } from './screen-buttons.ts';
import { buildWorkspaceCommands } from './workspace-commands.ts';

/** The palette lists a command such as "Open topic" for at most this many topics, partitions or groups. */
export const topicCommandsMax = 250;

/**
 * Returns the palette's commands, except message searches, help, lessons and glossary terms. If `model` is null,
 * commands that need a running cluster are omitted. Topic and group commands are built from `filteredModel` (see
 * `filterTopicsAndGroups`).
 */
export function buildPaletteCommands(
  page: ClusterPageState,
  model: ClusterModel | null,
  filteredModel = model,
): readonly PaletteCommand[] {
  const everywhere = [...screenCommands(page), ...buildWorkspaceCommands(page), keysCommand(page)];
  if (model === null || filteredModel === null) return addScreenButtons(page, everywhere);
  return addScreenButtons(page, [
    ...everywhere,
    ...screenSectionCommands(page),
    ...buildSavedRecordCommands(page, model),
    ...brokerCommands(page, model),
    ...rackCommands(page, model),
    ...clusterCommands(page, model),
    ...viewCommands(page, model),
    ...topicCommands(page, filteredModel),
    ...leaderCommands(page, filteredModel),
    ...drillCommands(page),
    ...serviceCommands(page, filteredModel),
    ...groupAndBrokerCommands(page, filteredModel),
  ]);
}

function screenCommands({ cluster, router }: ClusterPageState): PaletteCommand[] {
  return screens.map((entry): PaletteCommand => ({
    id: `screen-${entry.name}`,
    group: 'Screens',
    label: entry.label,
    hint: entry.hint,
    ...(entry.words === undefined ? {} : { words: entry.words }),
    keys: `G ${entry.key.toUpperCase()}`,
    icon: entry.icon,
    run: () => router.go(entry.name, chooseScreenPath(entry.name, cluster.model?.facts.services)),
  }));
}

function screenSectionCommands({ router }: ClusterPageState): PaletteCommand[] {
  return screens.flatMap(({ name, icon, parts = [] }) =>
    parts.map(({ label, hint, words = '', path = [], query = {} }): PaletteCommand => ({
      id: `part-${label}`,
      group: 'Screens',
      label,
      hint,
      words,
      icon,
      run: () => router.go(name, path, query),
    })),
  );
}

function drillCommands({ cluster, router }: ClusterPageState): PaletteCommand[] {
  return (cluster.responses.last('drill.list', {}) ?? []).map((drill) => ({
    id: `drill-${drill.name}`,
    group: 'Drills',
    label: `Drill: ${drill.title}`,
    hint: drillPreviewText(drill),
    words: drill.tags.join(' '),
    icon: screenIcons.drills,
    run: () => router.go('drills', [drill.name]),
  }));
}

function keysCommand({ screen }: ClusterPageState): PaletteCommand {
  return {
    id: 'keys',
    group: 'View',
    label: 'Keyboard shortcuts',
    keys: '?',
    icon: Keyboard,
    run: () => (screen.keysOpen = true),
  };
}

function serviceCommands({ router }: ClusterPageState, { facts }: ClusterModel): PaletteCommand[] {
  const named = (facts.services ?? []).map(({ name, program, clients, exitedMs }): PaletteCommand => ({
    id: `service-${name}`,
    group: 'Services',
    label: `Open service ${name}`,
    hint: [program, exitedMs !== null && 'exited'].filter(Boolean).join(', '),
    words: [program ?? '', ...clients.map(({ clientId }) => clientId)].join(' '),
    icon: screenIcons.services,
    run: () => router.go('services', [], { service: name }),
  }));
  const clientIds = listServiceWrites(facts).flatMap(({ service, clientId }) =>
    service === undefined && clientId !== '' && !isHighwaterClientId(clientId) ? clientId : [],
  );
  const unnamed = [...new Set(clientIds)].map((clientId): PaletteCommand => ({
    id: `client-${clientId}`,
    group: 'Services',
    label: `Find client ${clientId}`,
    icon: screenIcons.services,
    run: () => router.go('services', [], { q: clientId }),
  }));
  return [...named, ...unnamed];
}

/** Commands that open a group, a group's offset reset dialog, or a broker. */
function groupAndBrokerCommands({ router }: ClusterPageState, model: ClusterModel): PaletteCommand[] {
  const resets = model.groups.slice(0, topicCommandsMax).map((group): PaletteCommand => ({
    id: `reset-${group.groupId}`,
    group: 'Groups',
    label: `Reset offsets of ${group.groupId}…`,
    words: 'rewind replay seek skip backlog',
    icon: Users,
    run: () => router.go('groups', [group.groupId], { reset: 'open' }),
  }));
  const groups = model.groups.slice(0, topicCommandsMax).map((group): PaletteCommand => ({
    id: `group-${group.groupId}`,
    group: 'Groups',
    label: `Open group ${group.groupId}`,
    hint: (notableLagStyle(group.status) ?? groupStatusStyle(group, model.brokers)).word,
    icon: Users,
    run: () => router.go('groups', [group.groupId]),
  }));
  const brokers = model.brokers.map((broker): PaletteCommand => ({
    id: `broker-${broker.id}`,
    group: 'Brokers',
    label: `Open broker ${broker.id}`,
    hint: 'metrics, configs, log file',
    icon: Server,
    run: () => router.go('brokers', [broker.id]),
  }));
  return [...groups, ...brokers, ...resets];
}

/** One command for each enabled action in each broker's menu, such as "Kill broker 2". */
function brokerCommands({ actions, screen }: ClusterPageState, model: ClusterModel): PaletteCommand[] {
  return listClusterNodes(model).flatMap((broker) =>
    flattenMenu(buildBrokerMenu(broker, actions, screen, nodeNamerOf(model.facts)(broker.id))).flatMap(
      (item): PaletteCommand[] => {
        if (item.kind !== 'action' || item.blocked) return [];
        const hint = item.hint ?? '';
        return [
          {
            id: item.label,
            group: 'Brokers',
            label: item.label,
            hint: broker.id === model.facts.quorum.leaderId ? `${hint} · active controller` : hint,
            icon: item.icon ?? Server,
            isDangerous: item.danger === true,
            run: () => item.run(),
          },
        ];
      },
    ),
  );
}

/** One command for each enabled action in each rack's menu, such as "Cut off rack a". */
function rackCommands({ actions }: ClusterPageState, model: ClusterModel): PaletteCommand[] {
  return [...new Set(model.brokers.flatMap(({ rack }) => rack ?? []))].flatMap((rack) =>
    buildRackMenu(rack, model, actions).flatMap((item): PaletteCommand[] => {
      if (item.kind !== 'action' || item.blocked) return [];
      const label = `${item.label} rack ${rack}`;
      const { hint = '', icon = Server, danger: isDangerous = false } = item;
      return [{ id: label, group: 'Brokers', label, hint, icon, isDangerous, run: () => item.run() }];
    }),
  );
}

/** Commands such as "Kill leader of orders-0", so that the user need not look up the leader's broker id. */
function leaderCommands({ actions }: ClusterPageState, model: ClusterModel): PaletteCommand[] {
  if (model.facts.external !== null) return [];
  const onlinePartitions = [...model.partitions.values()].flat().filter(({ leader }) => leader >= 0);
  return onlinePartitions.slice(0, topicCommandsMax).map(({ topic, partition, leader }): PaletteCommand => ({
    id: `kill-leader-${topic}-${partition}`,
    group: 'Topics',
    label: `Kill leader of ${topic}-${partition}`,
    hint: `broker ${leader}`,
    icon: Server,
    run: () => void actions.broker('kill', leader),
  }));
}

async function copyBootstrap(notices: ClusterPageState['notices'], bootstrap: string): Promise<void> {
  try {
    await navigator.clipboard.writeText(bootstrap);
    notices.done(`Copied: ${bootstrap}`);
  } catch (error) {
    notices.refused('The bootstrap address could not be copied', toDisplayableError(error));
  }
}

function clusterCommands(page: ClusterPageState, model: ClusterModel): PaletteCommand[] {
  const { actions, notices, screen, router } = page;
  const { workload, bootstrap } = model.facts;
  return [
    {
      id: 'create-topic',
      group: 'Cluster',
      label: 'Create a topic…',
      keys: 'C',
      icon: Plus,
      run: () => (screen.createTopicOpen = true),
    },
    ...(model.facts.external === null
      ? [
          ...buildFailureCommands(page),
          addBrokerCommand(screen),
          ...faultCommands(router),
          ...demoCommands(actions, workload),
        ]
      : []),
    ...(model.facts.faults.length === 0
      ? []
      : [
          {
            id: 'heal',
            group: 'Failures' as const,
            label: 'Heal all faults',
            icon: Network,
            run: () => void actions.clearFaults(),
          },
        ]),
    {
      id: 'copy-bootstrap',
      group: 'Cluster',
      label: 'Copy bootstrap address',
      hint: bootstrap,
      icon: Copy,
      run: () => void copyBootstrap(notices, bootstrap),
    },
  ];
}

function addBrokerCommand(screen: ClusterPageState['screen']): PaletteCommand {
  return {
    id: 'add-broker',
    group: 'Cluster',
    label: 'Add a broker…',
    hint: 'and move some replicas to it',
    icon: Server,
    run: () => (screen.addBrokerOpen = true),
  };
}

function demoCommands(actions: ClusterPageState['actions'], workload: WorkloadView): PaletteCommand[] {
  return [
    workload.running
      ? {
          id: 'workload',
          group: 'Cluster',
          label: 'Stop the demo workload',
          icon: Square,
          run: () => void actions.stopDemo(),
        }
      : {
          id: 'workload',
          group: 'Cluster',
          label: 'Start the demo workload',
          icon: Play,
          run: () => void actions.startDemo(workload.chosenPerSecond ?? defaultDemoPerSecond),
        },
    ...[50, 400, 1_000, 5_000].map((rate): PaletteCommand => ({
      id: `rate-${rate}`,
      group: 'Cluster',
      label: `Run the demo workload at ${rate.toLocaleString('en-US')} records/s`,
      icon: Play,
      run: () => void actions.startDemo(rate),
    })),
  ];
}

function faultCommands(router: ClusterPageState['router']): PaletteCommand[] {
  return [
    {
      id: 'network',
      group: 'Cluster',
      label: 'Break the network…',
      hint: 'cuts, delays and losses by link',
      icon: Network,
      run: () => router.go('cluster', [], { network: 'shown' }),
    },
    {
      id: 'hold',
      group: 'Cluster',
      label: 'Hold a message…',
      hint: 'holds one request or response in flight',
      icon: Hand,
      run: () => router.go('requests', [], { hold: 'new' }),
    },
  ];
}

function viewCommands(
  { cluster, preferences, router, screen }: ClusterPageState,
  model: ClusterModel,
): PaletteCommand[] {
  /**
   * Wraps a command that filters, collapses or expands the partition table on the Cluster screen, so that it opens that
   * screen first.
   */
  const inReplicaTable = (change: () => void) => (): void => {
    if (router.route.screen !== 'cluster') router.go('cluster');
    change();
  };
  return [
    {
      id: 'pause',
      group: 'View',
      label: cluster.paused ? 'Resume the live view' : 'Pause the view',
      keys: 'Space',
      icon: cluster.paused ? Play : Pause,
      run: () => cluster.togglePause(),
    },
    {
      id: 'filter',
      group: 'View',
      label: 'Filter the current view',
      keys: '/',
      icon: Search,
      run: () => document.querySelector<HTMLInputElement>('[data-search]')?.focus(),
    },
    {
      id: 'under-replicated',
      group: 'View',
      label: 'Show only under-replicated partitions',
      icon: ListFilter,
      run: inReplicaTable(() => router.setQuery({ show: 'under-replicated' })),
    },
    {
      id: 'all-partitions',
      group: 'View',
      label: 'Show all partitions',
      icon: ListFilter,
      run: inReplicaTable(() => router.setQuery({ filter: null, show: null })),
    },
    {
      id: 'internal',
      group: 'View',
      label: preferences.showInternal ? 'Hide internal topics' : 'Show internal topics',
      keys: 'I',
      icon: Eye,
      run: () => (preferences.showInternal = !preferences.showInternal),
    },
    {
      id: 'fold',
      group: 'View',
      label: 'Collapse all topics',
      icon: Rows,
      run: inReplicaTable(() => screen.foldAll(model.topics.map((topic) => topic.topic))),
    },
    {
      id: 'unfold',
      group: 'View',
      label: 'Expand all topics',
      icon: Rows,
      run: inReplicaTable(() => screen.foldAll([])),
    },
    {
      id: 'density',
      group: 'View',
      label: preferences.density === 'compact' ? 'Comfortable rows' : 'Compact rows',
      icon: Rows,
      run: () => (preferences.density = preferences.density === 'compact' ? 'comfortable' : 'compact'),
    },
    {
      id: 'time-zone',
      group: 'View',
      label: preferences.timeZone === 'utc' ? 'Show times in your time zone' : 'Show times in UTC',
      icon: Clock,
      run: () => (preferences.timeZone = preferences.timeZone === 'utc' ? 'local' : 'utc'),
    },
    ...(['system', 'dark', 'light'] as const).map((theme): PaletteCommand => ({
      id: `theme-${theme}`,
      group: 'View',
      label: theme === 'system' ? 'System theme' : `${theme === 'dark' ? 'Dark' : 'Light'} theme`,
      icon: Sun,
      run: () => (preferences.theme = theme),
    })),
  ];
}

function topicCommands({ actions, screen, router }: ClusterPageState, model: ClusterModel): PaletteCommand[] {
  const misplaced: PaletteCommand[] = [];
  for (const partitions of model.partitions.values()) {
    for (const partition of partitions) {
      const preferred = preferredLeader(partition);
      if (partition.leader === preferred || misplaced.length >= topicCommandsMax) continue;
      const name = `${partition.topic}-${partition.partition}`;
      misplaced.push({
        id: `elect-${name}`,
        group: 'Topics',
        label: `Elect preferred leader of ${name}`,
        hint: `broker ${preferred}`,
        icon: ArrowUpRight,
        run: () => void actions.electPreferred(partition.topic, partition.partition),
      });
    }
  }
  const found = model.topics.slice(0, topicCommandsMax).map((topic): PaletteCommand => ({
    id: `topic-${topic.topic}`,
    group: 'Topics',
    label: `Open topic ${topic.topic}`,
    hint: plural(topic.partitionCount, 'partition'),
    icon: Layers,
    run: () => router.go('topics', [topic.topic]),
  }));
  const read = model.topics.slice(0, topicCommandsMax).map((topic): PaletteCommand => ({
    id: `messages-${topic.topic}`,
    group: 'Topics',
    label: `Records of ${topic.topic}`,
    words: 'find messages search browse consume',
    icon: Mail,
    run: () => router.go('messages', [topic.topic]),
  }));
  const removable = model.topics
    .filter((topic) => !topic.internal)
    .slice(0, topicCommandsMax)
    .map((topic): PaletteCommand => ({
      id: `delete-${topic.topic}`,
      group: 'Topics',
      label: `Delete topic ${topic.topic}…`,
      icon: Trash,
      run: () => (screen.topicsToDelete = [topic.topic]),
    }));
  return [...found, ...read, ...misplaced, ...removable];
}
