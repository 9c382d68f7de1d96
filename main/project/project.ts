// Types for a project, which is the validated content of highwater.yaml and its schema files.

import type { DeliveryGuarantee } from '../contract/probe-views.ts';
import type { AclView } from '../contract/endpoints/access.ts';
import type { SchemaKind } from '../contract/endpoints/schemas.ts';
import type { FirstTopic } from '../cluster/topics/first-topic.ts';
import type { PresetDefinitions } from '../drills/clients/preset-definition.ts';
import type { FileImportChoices } from '../serde/import/read-file.ts';
import type { YamlPath } from '../serde/yaml/yaml-documents.ts';
import type { ProjectFileCluster, ProjectFileTopic } from './project-file.ts';
import type { PublishedFile } from '../cluster/risks/list-risks.ts';
import type { Risk } from '../cluster/risks/risk.ts';

export type ProjectTopicSchema = {
  readonly subject: string;
  readonly kind: SchemaKind;
  readonly text: string;
  /** The name of the Protobuf message type to use, or null for the first message type in the schema. */
  readonly message: string | null;
};

export type FileSeedData = {
  readonly kind: 'file';
  readonly path: string;
  readonly choices: FileImportChoices & { readonly isAvroJson?: boolean };
  readonly checksum: number;
  read(): Promise<Uint8Array>;
};

export type GeneratedSeedData = { readonly kind: 'generate' } & NonNullable<ProjectFileTopic['generate']>;

export type ProjectTopic = FirstTopic & {
  readonly configs: Readonly<Record<string, string>>;
  readonly schema: ProjectTopicSchema | null;
  readonly keySchema: ProjectTopicSchema | null;
  readonly seed: FileSeedData | GeneratedSeedData | null;
};

export type ServiceCheck = { readonly command: string | readonly string[] };

type ServiceSettings = {
  readonly name: string;
  /** It is absolute if the project was read from disk. */
  readonly directory: string;
  readonly env: Readonly<Record<string, string>>;
  /** The entries of `env` whose values come from the shell or `.env`, as they are written. Show these instead. */
  readonly inheritedEnv?: Readonly<Record<string, string>>;
  readonly instances: number;
  readonly isTraffic: boolean;
  readonly restarts: boolean;
  readonly stopTimeoutMs: number;
  /** The command that prints the id of each result, or 'none' if the results are left unchecked. */
  readonly check?: ServiceCheck | 'none';
  /** The command that exits with 0 if the results are right. */
  readonly verify?: ServiceCheck;
  /** The expression that gives the id of an input. */
  readonly match?: string;
  readonly expect?: DeliveryGuarantee;
};

export type CommandService = ServiceSettings & {
  /** Text for the shell, or a list of words. */
  readonly command: string | readonly string[];
  readonly compose?: undefined;
};

export type ComposeReference = {
  /** The name of the service in the Compose files. */
  readonly service: string;
  /** The files, in the order in which they are merged. They are absolute if the project was read from disk. */
  readonly files: readonly string[];
};

/** A service that runs in containers. Its `env` is added to theirs, and its `directory` applies only to its check. */
export type ComposeService = ServiceSettings & { readonly compose: ComposeReference; readonly command?: undefined };

export type ProjectService = CommandService | ComposeService;

/** The location of a project file on disk. */
export type ProjectOrigin = {
  /** The absolute path, with the symbolic links of its directory resolved. */
  readonly file: string;
  readonly checksum: string;
  /** Identifies the content of the file together with that of its schemas and seeds. */
  readonly digest: string;
  /** The absolute paths of the file, its schemas and its seeds. */
  readonly paths: readonly string[];
  /** The risks, without the paths inside the file's repository. `message` includes the line number. */
  readonly risks: readonly (Risk & { readonly message: string })[];
};

export type Project = {
  readonly name: string | null;
  readonly cluster: Omit<ProjectFileCluster, 'racks' | 'configs'> & {
    readonly racks?: readonly (string | null)[] | undefined;
    readonly configs: Readonly<Record<string, string>>;
  };
  readonly topics: readonly ProjectTopic[];
  readonly services: readonly ProjectService[];
  readonly presets: PresetDefinitions;
  readonly users: Readonly<Record<string, string>>;
  readonly acls: readonly AclView[];
  readonly published: readonly PublishedFile[];
  /** Absent if the project was not read from disk, as when it was dropped on the window. */
  readonly origin?: ProjectOrigin;
  /** Likely mistakes that do not prevent a start. */
  readonly warnings: readonly string[];
  /**
   * Prefixes a message with the project file's name and the line number of the setting at `path`. The line number is
   * omitted if the file lacks the setting's top-level section.
   */
  readonly locate: (path: YamlPath, message: string) => string;
};

/** A ProjectReport that is still being collected. */
export type MutableProjectReport = { readonly changes: string[]; readonly warnings: string[] };
