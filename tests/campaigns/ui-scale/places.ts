// The screens that are measured on the cluster built by large-cluster.ts.

import { groupId, consumedTopicName, highVolumeTopicName } from './large-cluster.ts';

/**
 * The screens whose opening time is measured, in order. A `ready` selector must not match on the previous screen, or
 * the measurement would end too early.
 */
export const measuredScreens: readonly { readonly name: string; readonly hash: string; readonly ready: string }[] = [
  { name: 'Topics', hash: '#/topics', ready: rowSelector('Topics') },
  {
    name: 'A topic of 50 partitions',
    hash: `#/topics/${consumedTopicName}`,
    ready: rowSelector(`Partitions of ${consumedTopicName}`),
  },
  {
    name: 'Configs of a topic',
    hash: `#/topics/${consumedTopicName}?tab=configs`,
    ready: rowSelector(`Configs of ${consumedTopicName}`),
  },
  { name: 'A partition', hash: `#/topics/${highVolumeTopicName}/0`, ready: '[aria-label="Log file"] button' },
  {
    name: 'Records of ten million',
    hash: `#/messages/${highVolumeTopicName}`,
    ready: rowSelector(`Records of ${highVolumeTopicName}`),
  },
  { name: 'Groups', hash: '#/groups', ready: rowSelector('Consumer groups') },
  {
    name: 'A group of 50 members',
    hash: `#/groups/${groupId}?view=table`,
    ready: rowSelector('Partitions of the group'),
  },
  { name: 'What if', hash: '#/check?without=broker:1', ready: rowSelector('Safe to restart now') },
  { name: 'Quorum', hash: '#/quorum', ready: 'main [aria-label="Quorum views"]' },
  { name: 'Producers', hash: '#/producers', ready: '[aria-label="Comparison"]' },
  { name: 'Transactions', hash: '#/producers?tab=transactions', ready: rowSelector('Transactions') },
  // Wait for the list itself instead of a row, because the list of requests starts empty.
  { name: 'Requests', hash: '#/requests', ready: '[aria-label="Requests, newest first"]' },
  { name: 'Drills', hash: '#/drills', ready: 'nav[aria-label="Drills"]' },
  { name: 'Drills: on call', hash: '#/drills/on-call', ready: 'main section[aria-label="On call"]' },
  { name: 'Lab: key skew', hash: '#/labs', ready: 'main [aria-label="Consumers"] li' },
  { name: 'Lab: delivery', hash: '#/labs/delivery', ready: 'main [aria-label="Run: No fault"]' },
  { name: 'Lab: rebalances', hash: '#/labs/rebalances', ready: 'main [aria-label="Rebalance trigger"]' },
  { name: 'Brokers', hash: '#/brokers', ready: rowSelector('Brokers') },
  { name: 'A broker', hash: '#/brokers/1', ready: '[aria-label="Resident memory"] canvas' },
  { name: 'Access: quotas', hash: '#/access', ready: rowSelector('Quotas') },
  { name: 'Access: users', hash: '#/access?tab=users', ready: rowSelector('Users') },
  { name: 'Events', hash: '#/events', ready: rowSelector('Events, newest first') },
  { name: 'Settings', hash: '#/settings', ready: '[aria-label="Settings"]' },
  { name: 'Clusters', hash: '#/workspaces', ready: rowSelector('Clusters') },
  {
    name: 'Cluster',
    hash: '#/cluster?view=table',
    ready: '[aria-label="Partitions by broker"] [role="rowheader"][aria-label]',
  },
  { name: 'The network', hash: '#/cluster?network=shown', ready: '[aria-label="Network links"]' },
];

/** The lists whose scrolling is measured, each with the selector of its scroll container. */
export const scrollableLists: readonly { readonly name: string; readonly hash: string; readonly scroller: string }[] = [
  { name: 'the matrix', hash: '#/cluster?view=table', scroller: `.matrix:has(> [aria-label="Partitions by broker"])` },
  { name: 'the topics', hash: '#/topics', scroller: tableOf('Topics') },
  {
    name: 'the partitions of a topic',
    hash: `#/topics/${consumedTopicName}`,
    scroller: tableOf(`Partitions of ${consumedTopicName}`),
  },
  {
    name: 'messages',
    hash: `#/messages/${highVolumeTopicName}`,
    scroller: tableOf(`Records of ${highVolumeTopicName}`),
  },
  {
    name: 'the partitions of a group',
    hash: `#/groups/${groupId}?view=table`,
    scroller: tableOf('Partitions of the group'),
  },
  { name: 'requests', hash: '#/requests', scroller: tableOf('Requests, newest first') },
  { name: 'the configs of a broker', hash: '#/brokers/1?tab=configs', scroller: tableOf('Configs of broker 1') },
  { name: 'quotas', hash: '#/access', scroller: tableOf('Quotas') },
  { name: 'events', hash: '#/events', scroller: tableOf('Events, newest first') },
];

function tableOf(label: string): string {
  return `.table:has(> [aria-label="${label}"])`;
}

function rowSelector(label: string): string {
  return `[aria-label="${label}"] .body .row`;
}
