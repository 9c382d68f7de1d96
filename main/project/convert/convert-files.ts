// Converts compose files and `KafkaTopic` resources into one project file.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { brokersMax } from '../../cluster/supervisor/topology.ts';
import { maxProjectFileLength } from '../../contract/project-source.ts';
import { parseYamlDocuments } from '../../serde/yaml/yaml-documents.ts';
import { InvalidFileError } from '../../serde/yaml/yaml-file.ts';
import type { FileProblem } from '../../core/text/file-problems.ts';
import { mergeComposeFiles } from './compose-merge.ts';
import { isSamePath, toProjectPaths, type ComposeWorkplace } from './compose-paths.ts';
import { ComposeReader, type ParsedComposeFile } from './compose-reader.ts';
import { isComposeFile, substitute } from './compose-services.ts';
import { convertDockerComposeToProject, type DockerComposeConversion } from './compose.ts';
import {
  convertToProjectFileTopics,
  asMapping,
  parseNonNegativeInteger,
  scalarToText,
  type NoteSubject,
  type SkippedItemReporter,
  type RawTopicDefinition,
} from './conversion.ts';
import { growProjectFile } from './grow-file.ts';
import type { ProjectConversionResult } from './project-text.ts';
import { findResourceTopics } from './topic-resources.ts';

export type SourceFile = { readonly where: string; readonly text: string };

export type ConversionOptions = {
  /** The folder of the project file, relative to the same folder as the sources. The default is that folder itself. */
  readonly directory?: string;
  /** If true, a cluster of one or two brokers gets three, and three replicas of every topic. */
  readonly grows?: boolean;
  /** Reads the files that the sources refer to. Without it, they can refer only to each other. */
  readonly read?: ComposeWorkplace['read'];
};

export type FileConversion = ProjectConversionResult & {
  /** The `name` of the compose files, or null if they have no literal one. */
  readonly composeName: string | null;
  /** The entries of `skipped` that are not about Kafka's internal topics. */
  readonly mainNotes: readonly string[];
};

type ComposeSource = ParsedComposeFile & { readonly where: string };

type Note = {
  readonly file: number;
  readonly line: number;
  readonly text: string;
  readonly subject?: NoteSubject | undefined;
};

const defaultBrokers = 3;
const unknownBrokersNote =
  "the brokers' settings: they are read only from a compose file, so Highwater's defaults apply (3 replicas, min.insync.replicas=2, short timeouts)";
const keptDefaultsComment = ` The profile, quickRejoin and configs keep the defaults that the compose file relies on.
 For a failover in about one second instead of ten, set profile: laptop.`;
const grownComment = keptDefaultsComment.replace('relies on.', 'relies on, except for replication.');

class SourceFileError extends InvalidFileError {
  readonly code = 'BAD_SOURCE_FILE';
  readonly advice = 'provide a compose file or KafkaTopic resources; render a Helm template first';
}

/** A note becomes a comment in the project file, which a line break would end. */
const toOneLine = (text: string): string => text.replaceAll(/[\s\p{C}]+/gu, ' ');

const declareAdvice = 'to run such a service, add "NAME: { compose: NAME }" to services';
/** The reason for one service and for several. */
const undeclaredReasons = [
  ['optional', 'Compose starts it only on request', 'services that Compose starts only on request'],
  [
    'unknown',
    'it may use the broker through a shared or missing env_file',
    'services that may use the broker through a shared or missing env_file',
  ],
  ['tools', 'it is a tool for Kafka', 'tools for Kafka'],
  ['unrelated', 'it is not a broker or a client of one', 'services that are not brokers or their clients'],
] as const;

/** Returns one note for all the services with the same reason, so that they do not bury the notes about Kafka. */
function describeUndeclared({ undeclared }: DockerComposeConversion): string[] {
  return undeclaredReasons.flatMap(([reason, one, many]) => {
    const names = undeclared[reason];
    if (names.length === 0) return [];
    const note =
      names.length === 1 ? `service ${names.join()}: ${one}` : `${names.length} ${many}: ${names.join(', ')}`;
    return toOneLine(reason === 'optional' || reason === 'unknown' ? `${note}; ${declareAdvice}` : note);
  });
}

function findComposeName(sources: readonly ComposeSource[]): string | null {
  const name = sources.flatMap(({ document }) => scalarToText(asMapping(document.value)['name']) ?? []).at(-1);
  return name === undefined || substitute(name).includes('$') ? null : substitute(name);
}

/** Compose reads an included file by itself, and relative to its own folder. So such a file is not merged a second time. */
function convertComposeSources(named: readonly ComposeSource[], createReader: () => ComposeReader) {
  const scout = createReader();
  for (const file of named) mergeComposeFiles(scout.openProject([{ ...file, skipAtLine: () => () => undefined }]));
  const composeFiles = named.filter(({ where }) => !scout.isIncluded(where));
  const files = createReader().openProject(composeFiles);
  return { composeFiles, compose: convertDockerComposeToProject(files) };
}

/** Throws InvalidFileError if a file is invalid, and ClusterError if the files define neither a broker nor a topic. */
export function convertFilesToProjectFile(
  sources: readonly SourceFile[],
  options: ConversionOptions = {},
): FileConversion {
  const skipped: Note[] = [];
  const resourceTopics: RawTopicDefinition[] = [];
  const named: ComposeSource[] = [];
  let topicsBeforeCompose = 0;
  const parse = (where: string, text: string, file = sources.length): ParsedComposeFile[] => {
    const toError = (problems: readonly FileProblem[]) => new SourceFileError(`${where} can't be converted`, problems);
    if (text.length > maxProjectFileLength)
      throw toError([{ path: [], message: `it has more than ${maxProjectFileLength} characters` }]);
    const skipAtLine =
      (line: number): SkippedItemReporter =>
      (message, subject) =>
        void skipped.push({ file, line, subject, text: toOneLine(`${where}, line ${line}: ${message}`) });
    return parseYamlDocuments(text, toError).map((document) => ({ document, skipAtLine }));
  };
  for (const [file, { where, text }] of sources.entries()) {
    for (const { document, skipAtLine } of parse(where, text, file)) {
      const root = asMapping(document.value);
      // An override may have no services, and change only a volume or a network.
      const isOverride = named.length > 0 && ['name', 'volumes', 'networks', 'version'].some((key) => key in root);
      if ('kind' in root || !(isOverride || isComposeFile(root))) {
        for (const topic of findResourceTopics(document, skipAtLine)) resourceTopics.push(topic);
        continue;
      }
      if (named.length === 0) topicsBeforeCompose = resourceTopics.length;
      named.push({ where, document, skipAtLine });
    }
  }
  const read = (path: string) => sources.find(({ where }) => isSamePath(where, path))?.text ?? options.read?.(path);
  const { composeFiles, compose } = convertComposeSources(
    named,
    () =>
      new ComposeReader(
        (path) => read(path) ?? null,
        (where, text) => parse(where, text)[0],
      ),
  );
  const { cluster, topics: composeTopics, serviceNames: services } = compose;
  if (cluster === null) composeFiles[0]?.skipAtLine(1)('the cluster: no service was recognized as a broker');
  // The first definition of a topic wins, so the topics keep the order of their files.
  const topics = resourceTopics.toSpliced(topicsBeforeCompose, 0, ...composeTopics);
  if (cluster === null && topics.length === 0) {
    const files = sources.map(({ where }) => where).join(', ');
    const found = services.length === 0 ? 'there are no compose services' : `the services are ${services.join(', ')}`;
    const unread = skipped.find(({ subject }) => subject === 'unread-file');
    const advice =
      unread === undefined
        ? '"highwater init" without --from writes a starter file'
        : `${unread.text}; fix that path, or name each included file as a further source`;
    throw new ClusterError('NOTHING_TO_CONVERT', `found no Kafka broker and no topic in ${files}: ${found}`, advice);
  }
  const replicas = topics.map(({ replicationFactor }) => parseNonNegativeInteger(replicationFactor) ?? 1);
  const brokers = cluster?.brokers ?? Math.min(brokersMax, Math.max(defaultBrokers, ...replicas));
  const converted = convertToProjectFileTopics(topics, brokers);
  const paths =
    Object.keys(compose.declared).length === 0
      ? []
      : toProjectPaths(
          composeFiles.map(({ where }) => where),
          options.directory ?? '.',
        );
  const file = {
    cluster: cluster ?? { brokers },
    topics: Object.keys(converted).length === 0 ? undefined : converted,
    ...(paths.length > 0 && { compose: paths.length === 1 ? paths[0] : paths, services: compose.declared }),
  };
  const grows = options.grows === true && brokers < defaultBrokers;
  const listNotes = (omitted: readonly (NoteSubject | undefined)[]): string[] => [
    ...new Set(
      skipped
        .filter(({ subject }) => !omitted.includes(subject))
        .toSorted((a, b) => a.file - b.file || a.line - b.line)
        .map(({ text }) => text),
    ),
    ...(cluster === null ? [unknownBrokersNote] : []),
    ...describeUndeclared(compose),
  ];
  return {
    file: grows ? growProjectFile(file) : file,
    presumedClients: compose.presumedClients,
    composeName: findComposeName(composeFiles),
    skipped: listNotes(grows ? ['replicas', 'internal-replicas'] : []),
    mainNotes: listNotes(['internal-topic', 'internal-replicas']),
    clusterComment: cluster === null ? undefined : grows ? grownComment : keptDefaultsComment,
  };
}
