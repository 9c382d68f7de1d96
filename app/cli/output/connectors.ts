// Formats connectors for the terminal.

import { shortClassName, type ConnectorDetails, type ConnectorView } from '../../../main/contract/connect-views.ts';
import { sortConnectorConfig } from '../../../main/contract/connector-config-text.ts';
import { formatTable } from './table.ts';

export function formatConnectors(connectors: readonly ConnectorView[]): string {
  const rows = connectors.map(({ name, state, tasks, type, className, reason }) => {
    const running =
      state === 'unknown' ? '?' : tasks.filter((task) => task.state === 'RUNNING' && !task.isStale).length;
    return [name, state, `${running}/${tasks.length}`, type, shortClassName(className ?? ''), reason ?? ''];
  });
  return formatTable(['connector', 'state', 'tasks', 'type', 'plugin', 'cause'], rows);
}

const instanceLabel = (task: number | null): string => (task === null ? 'connector' : `task ${task}`);

export function formatConnectorDetails(details: ConnectorDetails, withTraces: boolean): string {
  const { connector, config, traces, usedTopics, maskingNote } = details;
  const facts = Object.entries({
    state: connector.state,
    cause: connector.reason,
    plugin: connector.className && `${connector.className} (${connector.type})`,
    topics: [...new Set([...connector.topics, ...(usedTopics ?? [])])].join(', '),
    group: connector.groupId,
    'dead letters': connector.deadLetterTopic,
  }).flatMap(([label, value]) => (value ? [`  ${label.padEnd(12)}  ${value}`] : []));
  const instances = (connector.instance === null ? [] : [connector.instance, ...connector.tasks]).map(
    ({ task, state, isStale, worker, rootCause }) => [
      instanceLabel(task),
      isStale ? `${state} (may be outdated)` : state,
      worker ?? '',
      rootCause ?? '',
    ],
  );
  return [
    [connector.name, ...facts].join('\n'),
    ...(instances.length === 0 ? [] : [formatTable(['instance', 'reported state', 'worker', 'root cause'], instances)]),
    ...(config === null ? [] : [formatTable(['setting', 'value'], Object.entries(sortConnectorConfig(config)))]),
    ...(maskingNote === null ? [] : [maskingNote]),
    ...(withTraces
      ? traces.map(({ task, trace }) => `${instanceLabel(task)}:\n${trace.replaceAll('\t', '    ').trimEnd()}`)
      : []),
  ].join('\n\n');
}
