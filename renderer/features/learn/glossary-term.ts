// Defines the structure of glossary entries, and the screens that they can link to.

import type { RouteQuery, ScreenName } from '../../state/route.ts';

export type GlossaryLinkTarget =
  | {
      readonly screen: ScreenName;
      readonly path?: readonly string[];
      readonly query?: RouteQuery;
      readonly label?: string;
    }
  /** A tab of a partition's page. The link opens partition 0 of the cluster's busiest topic. */
  | { readonly partitionTab: 'segments' | 'replicas' | 'producers' };

export type GlossaryTerm = {
  readonly name: string;
  /**
   * Synonyms and related words that also match this term, such as `murmur2` for Partitioner. Plurals in -s and -es are
   * matched automatically.
   */
  readonly aliases: readonly string[];
  /** A one-sentence explanation. Statements about Kafka must be true of Apache Kafka 4.3.1. */
  readonly explanation: string;
  readonly target: GlossaryLinkTarget;
  /**
   * Whether the term is very common, like "topic". Such a term gets a tooltip only in labels and headings, and not in
   * running text.
   */
  readonly isEveryday: boolean;
};

/** `spellings` is the name, followed by any aliases, separated by `|`. */
export function defineTerm(spellings: string, target: GlossaryLinkTarget, explanation: string): GlossaryTerm {
  const [name = '', ...aliases] = spellings.split('|');
  return { name, aliases, explanation, target, isEveryday: false };
}

export function defineEverydayTerm(spellings: string, target: GlossaryLinkTarget, explanation: string): GlossaryTerm {
  return { ...defineTerm(spellings, target, explanation), isEveryday: true };
}

export const drillLink = (name: string): GlossaryLinkTarget => ({
  screen: 'drills',
  path: [name],
  label: `Drill ${name}`,
});

export const lessonLink = (step: string): GlossaryLinkTarget => ({ screen: 'learn', query: { step }, label: 'Lesson' });

export const glossaryLinkTargets = {
  cluster: { screen: 'cluster' },
  topics: { screen: 'topics' },
  messages: { screen: 'messages' },
  schemas: { screen: 'schemas' },
  connectors: { screen: 'connectors' },
  groups: { screen: 'groups' },
  brokers: { screen: 'brokers' },
  requests: { screen: 'requests' },
  quorum: { screen: 'quorum' },
  metadataLog: { screen: 'quorum', query: { tab: 'log' }, label: 'Metadata log' },
  presets: { screen: 'producers', query: { tab: 'presets' }, label: 'Producer presets' },
  transactions: { screen: 'producers', query: { tab: 'transactions' }, label: 'Transactions' },
  quotas: { screen: 'access', label: 'Quotas' },
  users: { screen: 'access', query: { tab: 'users' }, label: 'Users' },
  acls: { screen: 'access', query: { tab: 'acls' }, label: 'Access control lists' },
  connect: { screen: 'settings', query: { section: 'snippets' }, label: 'Connect a client' },
  keyLab: { screen: 'labs', path: ['keys'], label: 'Key skew lab' },
  deliveryLab: { screen: 'labs', path: ['delivery'], label: 'Delivery lab' },
  rebalanceLab: { screen: 'labs', path: ['rebalances'], label: 'Rebalance lab' },
  retentionLab: { screen: 'labs', path: ['log'], query: { way: 'retention' }, label: 'Retention lab' },
  compactionLab: { screen: 'labs', path: ['log'], query: { way: 'compaction' }, label: 'Compaction lab' },
  segments: { partitionTab: 'segments' },
  replicas: { partitionTab: 'replicas' },
  producerState: { partitionTab: 'producers' },
} as const satisfies Readonly<Record<string, GlossaryLinkTarget>>;
