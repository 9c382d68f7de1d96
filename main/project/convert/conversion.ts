// Types and helpers shared by the converters from compose and Strimzi files to project files.

import { isInternalOrSchemasTopic } from '../../core/partitions/internal-topics.ts';
import { plural } from '../../core/text/format.ts';
import { findTopicConfigProblem } from '../load-project.ts';
import { topicNamePattern, type ProjectFileTopic } from '../project-file.ts';

/**
 * Reports that an item of the source file is not converted, and why. The function adds the item's file name and line.
 */
export type SkippedItemReporter = (message: string, subject?: NoteSubject) => void;

/** Marks the notes that the app's dialog leaves out, that no longer apply to three brokers, or that name a missing file. */
export type NoteSubject = 'internal-topic' | 'internal-replicas' | 'replicas' | 'unread-file';

/** A topic as it is defined in a compose or Strimzi file. Its values are unvalidated strings. */
export type RawTopicDefinition = {
  readonly name: string;
  readonly partitions: string | undefined;
  readonly replicationFactor: string | undefined;
  readonly configs: Readonly<Record<string, string>>;
  /** True if this changes a topic that is created elsewhere, as `kafka-configs --alter` does. */
  readonly isChange?: boolean;
  /** The settings that a change removes. */
  readonly removedConfigs?: readonly string[];
  readonly skip: SkippedItemReporter;
};

export type YamlMapping = Readonly<Record<string, unknown>>;

export function asMapping(value: unknown): YamlMapping {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as YamlMapping) : {};
}

export function asList(value: unknown): readonly unknown[] {
  return Array.isArray(value) ? value : [];
}

export function scalarToText(value: unknown): string | undefined {
  return typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean'
    ? String(value)
    : undefined;
}

export function parseNonNegativeInteger(text: string | undefined): number | undefined {
  return text !== undefined && /^\d{1,9}$/.test(text) ? Number(text) : undefined;
}

/**
 * Converts config values such as "3" and "true" to numbers and booleans, so that they are written to YAML without
 * quotes.
 */
export function parseConfigValues(
  configs: Iterable<readonly [string, string]>,
): Record<string, string | number | boolean> {
  const typed = (value: string) => {
    if (value === 'true' || value === 'false') return value === 'true';
    return String(Number(value)) === value && Number.isFinite(Number(value)) ? Number(value) : value;
  };
  return Object.fromEntries([...configs].map(([name, value]) => [name, typed(value)]));
}

/**
 * Converts topic definitions from a compose or Strimzi file into the `topics` section of highwater.yaml. `brokers` is
 * the cluster's broker count. Invalid topics and settings are left out and reported.
 */
export function convertToProjectFileTopics(
  topics: readonly RawTopicDefinition[],
  brokers: number,
): Record<string, ProjectFileTopic> {
  const converted = new Map<string, ProjectFileTopic>();
  for (const topic of topics.filter(({ isChange }) => isChange !== true)) {
    const { name, skip } = topic;
    if (!topicNamePattern.test(name)) skip(`topic "${name}": this is not a literal, valid topic name`);
    else if (isInternalOrSchemasTopic(name))
      skip(`topic ${name}: the cluster creates its internal topics itself`, 'internal-topic');
    else if (converted.has(name)) skip(`topic ${name}: it is already defined`);
    else converted.set(name, convertTopic(topic, brokers));
  }
  // Apply the changes last, because the order of services in a compose file is not the order in which they run.
  for (const change of topics.filter(({ isChange }) => isChange === true)) {
    const created = converted.get(change.name);
    if (created === undefined) {
      change.skip(`the change of topic "${change.name}": no converted command creates that topic`);
      continue;
    }
    const { partitions = created.partitions, configs } = convertTopic(change, brokers);
    const merged = Object.entries({ ...created.configs, ...configs }).filter(
      ([setting]) => change.removedConfigs?.includes(setting) !== true,
    );
    converted.set(change.name, {
      ...created,
      partitions,
      configs: merged.length === 0 ? undefined : Object.fromEntries(merged),
    });
  }
  return Object.fromEntries(converted);
}

function convertTopic({ name, skip, ...topic }: RawTopicDefinition, brokers: number): ProjectFileTopic {
  const countOf = (label: string, text: string | undefined, max: number): number | undefined => {
    const count = parseNonNegativeInteger(text);
    if (text === undefined || (count !== undefined && count >= 1 && count <= max)) return count;
    const reason =
      count === undefined || count < 1
        ? 'it is not a positive number'
        : `the cluster has only ${plural(max, 'broker')}`;
    skip(`${label} ${text} of topic ${name}: ${reason}`, max === brokers ? 'replicas' : undefined);
    return undefined;
  };
  const partitions = countOf('partition count', topic.partitions, Infinity);
  const replicationFactor = countOf('replication factor', topic.replicationFactor, brokers);
  const configs = Object.entries(topic.configs).filter(([setting, value]) => {
    const problem = findTopicConfigProblem(setting, value);
    if (problem !== null) skip(`${setting} of topic ${name}: ${problem}`);
    return problem === null;
  });
  return { partitions, replicationFactor, configs: configs.length === 0 ? undefined : parseConfigValues(configs) };
}
