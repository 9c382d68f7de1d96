// Converts compose files and `KafkaTopic` resources into one project file.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { brokersMax } from '../../cluster/supervisor/topology.ts';
import { maxProjectFileLength } from '../../contract/project-source.ts';
import { parseYamlDocuments } from '../../serde/yaml/yaml-documents.ts';
import { InvalidFileError } from '../../serde/yaml/yaml-file.ts';
import type { FileProblem } from '../../core/text/file-problems.ts';
import type { ComposeFile } from './compose-merge.ts';
import { isComposeFile } from './compose-services.ts';
import { convertDockerComposeToProject } from './compose.ts';
import {
  convertToProjectFileTopics,
  asMapping,
  parseNonNegativeInteger,
  type SkippedItemReporter,
  type RawTopicDefinition,
} from './conversion.ts';
import type { ProjectConversionResult } from './project-text.ts';
import { findResourceTopics } from './topic-resources.ts';

export type SourceFile = { readonly where: string; readonly text: string };

const defaultBrokers = 3;
const unknownBrokersNote =
  "the brokers' settings: they are read only from a compose file, so Highwater's defaults apply (3 replicas, min.insync.replicas=2, short timeouts)";
const keptDefaultsComment = ` The profile, quickRejoin and configs keep the defaults that the compose file relies on.
 For a failover in about one second instead of ten, set profile: laptop.`;

class SourceFileError extends InvalidFileError {
  readonly code = 'BAD_SOURCE_FILE';
  readonly advice = 'provide a compose file or KafkaTopic resources; render a Helm template first';
}

/** A note becomes a comment in the project file, which a line break would end. */
const toOneLine = (text: string): string => text.replaceAll(/[\s\p{C}]+/gu, ' ');

/** Returns one note for all these services, so that they do not bury the notes about Kafka. */
function describeUnrelatedServices(names: readonly string[]): readonly string[] {
  if (names.length === 0) return [];
  return [
    toOneLine(
      names.length === 1
        ? `service ${names.join()}: it is not a broker or a schema registry`
        : `${names.length} services that are not brokers or schema registries: ${names.join(', ')}`,
    ),
  ];
}

/** Throws InvalidFileError if a file is invalid, and ClusterError if the files define neither a broker nor a topic. */
export function convertFilesToProjectFile(sources: readonly SourceFile[]): ProjectConversionResult {
  const skipped: { readonly file: number; readonly line: number; readonly text: string }[] = [];
  const resourceTopics: RawTopicDefinition[] = [];
  const composeFiles: ComposeFile[] = [];
  let topicsBeforeCompose = 0;
  let hasInclude = false;
  for (const [file, { where, text }] of sources.entries()) {
    const toError = (problems: readonly FileProblem[]) => new SourceFileError(`${where} can't be converted`, problems);
    if (text.length > maxProjectFileLength)
      throw toError([{ path: [], message: `it has more than ${maxProjectFileLength} characters` }]);
    const skipAtLine =
      (line: number): SkippedItemReporter =>
      (message) =>
        void skipped.push({ file, line, text: toOneLine(`${where}, line ${line}: ${message}`) });
    for (const document of parseYamlDocuments(text, toError)) {
      const root = asMapping(document.value);
      hasInclude ||= 'include' in root;
      if ('kind' in root || !isComposeFile(root)) {
        for (const topic of findResourceTopics(document, skipAtLine)) resourceTopics.push(topic);
        continue;
      }
      if (composeFiles.length === 0) topicsBeforeCompose = resourceTopics.length;
      composeFiles.push({ document, skipAtLine });
    }
  }
  const compose = convertDockerComposeToProject(composeFiles);
  const { cluster, topics: composeTopics, serviceNames: services } = compose;
  if (cluster === null) composeFiles[0]?.skipAtLine(1)('the cluster: no service was recognized as a broker');
  // The first definition of a topic wins, so the topics keep the order of their files.
  const topics = resourceTopics.toSpliced(topicsBeforeCompose, 0, ...composeTopics);
  if (cluster === null && topics.length === 0) {
    const files = sources.map(({ where }) => where).join(', ');
    const found = services.length === 0 ? 'there are no compose services' : `the services are ${services.join(', ')}`;
    const advice = hasInclude
      ? 'include is not followed, so name each included file as a further source'
      : '"highwater init" without --from writes a starter file';
    throw new ClusterError('NOTHING_TO_CONVERT', `found no Kafka broker and no topic in ${files}: ${found}`, advice);
  }
  const replicas = topics.map(({ replicationFactor }) => parseNonNegativeInteger(replicationFactor) ?? 1);
  const brokers = cluster?.brokers ?? Math.min(brokersMax, Math.max(defaultBrokers, ...replicas));
  const converted = convertToProjectFileTopics(topics, brokers);
  const sorted = skipped.toSorted((a, b) => a.file - b.file || a.line - b.line).map(({ text }) => text);
  return {
    file: { cluster: cluster ?? { brokers }, topics: Object.keys(converted).length === 0 ? undefined : converted },
    skipped: [
      ...new Set(sorted),
      ...(cluster === null ? [unknownBrokersNote] : []),
      ...describeUnrelatedServices(compose.unrelatedServiceNames),
    ],
    clusterComment: cluster === null ? undefined : keptDefaultsComment,
  };
}
