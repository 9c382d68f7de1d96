// Creates a cluster from a project file (highwater.yaml) that the user opens in the app or uploads in a browser.
//
// Browsers do not reveal file paths, so an upload cannot be read again when the cluster starts. Its files are therefore
// saved in the data directory, in `highwater/project.json`, until they have been applied completely. They then move to
// `applied-project.json`, from which a reset brings them back.

import { ClusterError } from '../cluster/cluster-error.ts';
import type { ClusterDirectory } from '../cluster/supervisor/cluster-directory.ts';
import type { LockedDirectory } from '../cluster/supervisor/locked-directory.ts';
import { assertDefined } from '../core/assert.ts';
import { numberControllers, placeControllers } from '../cluster/supervisor/dedicated-controllers.ts';
import { withClientPorts } from '../cluster/supervisor/port-assignment.ts';
import { defaultPort } from '../cluster/supervisor/topology.ts';
import { projectUploadSchema, type ProjectSummary, type ProjectUpload } from '../contract/project-source.ts';
import type { LocalWorkspace } from '../contract/workspace-views.ts';
import { decodeBase64 } from '../core/encoding/bytes.ts';
import { loadProject } from './load-project.ts';
import { parseProjectFile } from './project-file.ts';
import { settingsOfProject, type ProjectStartOptions } from './project-launch.ts';
import { listTopicPaths } from './project-paths.ts';
import type { Project, ProjectTopicSchema } from './project.ts';
import { markAsImported } from './risk-review.ts';
import { openSeedRecordSource } from './seed-records.ts';
import { buildTopology, defaultDefinition } from '../cluster/supervisor/cluster-definition.ts';
import { resolveSettings } from '../cluster/supervisor/resolve-settings.ts';

const fileName = 'project.json';

/**
 * Summarizes an uploaded project file, including the schema and seed files that the user still has to select. Throws
 * ProjectFileError.
 */
export function summarizeProject(sourceName: string, text: string): ProjectSummary {
  const { file } = parseProjectFile(text, sourceName);
  return {
    name: file.name ?? null,
    brokers:
      file.cluster?.brokers ??
      (file.cluster?.brokerIds ?? file.cluster?.ports)?.length ??
      defaultDefinition.brokers.length,
    topics: Object.keys(file.topics ?? {}).length,
    users: Object.keys(file.users ?? {}).length,
    files: [...new Set(listTopicPaths(file).map(({ path }) => path))],
  };
}

export type WorkspaceFactory = {
  /** The workspace exists only once `fill` has completed it. */
  create(settings: LocalWorkspace, fill: (directory: LockedDirectory) => void): Promise<string>;
  /** Returns the ports that belong to the existing workspaces. */
  usedPorts(): readonly number[];
};

/**
 * Creates a stopped workspace from a project, and returns its id and any warnings. `saveSource` stores where its first
 * start finds the project. If a seed is invalid, this throws without creating the workspace.
 */
export async function createWorkspaceFromProject(
  project: Project,
  workspaces: WorkspaceFactory,
  saveSource: (directory: LockedDirectory) => void,
): Promise<{ id: string; warnings: readonly string[] }> {
  // Validate the topics' seed data files now, because the user cannot edit them after they have been uploaded and
  // saved. No schema is registered yet, so the validation uses a dummy schema id.
  const unregistered = (schema: ProjectTopicSchema | null) => schema && { ...schema, id: 1 };
  for (const topic of project.topics) {
    await openSeedRecordSource(project, topic, {
      key: unregistered(topic.keySchema),
      value: unregistered(topic.schema),
    });
  }
  const file = settingsOfProject(project);
  const { definition } = resolveSettings({ options: { prefersQuickRejoin: true }, file, stored: null });
  const { ports, port = 0 } = file;
  const brokerIds = definition.brokers.map(({ id }) => id);
  const settings: LocalWorkspace = {
    kind: 'local',
    brokers: brokerIds.length,
    controllers: file.controllers,
    racks: definition.brokers.map(({ rack }) => rack),
    profile: definition.profile,
    port: port === 0 ? null : port,
    ...(definition.engine === undefined ? {} : { engine: definition.engine }),
    configs: definition.configs,
    schemaRegistry: definition.schemaRegistry,
    quickRejoin: definition.quickRejoin,
  };
  const warnings = [...project.warnings];
  const usedPorts = new Set(workspaces.usedPorts());
  const fill = (directory: LockedDirectory): void => {
    const topology = assertDefined(directory.readTopology(), 'the topology of the new cluster');
    const listed = ports && withClientPorts(topology.brokers, ports);
    const clash = listed?.flatMap((each) => [each.port, each.controllerPort]).find((each) => usedPorts.has(each));
    if (clash !== undefined) {
      const message = `port ${clash} belongs to another cluster, so this one uses different ports`;
      warnings.push(project.locate(['cluster', 'ports'], message));
    }
    const hasOwnPorts = clash === undefined && (port === 0 || topology.brokers[0]?.port === port);
    const placed = hasOwnPorts && listed !== undefined ? listed : topology.brokers;
    const registryPort = hasOwnPorts && definition.schemaRegistry ? file.schemaRegistryPort : undefined;
    const numbered = placed.map((broker, index) => ({ ...broker, id: brokerIds[index] ?? broker.id }));
    // The controllers must avoid the ids and ports that the project gives to its brokers.
    const controllerIds = numberControllers(definition.controllers, brokerIds);
    const first = topology.brokers[0]?.port ?? defaultPort;
    const placement = {
      clusterId: topology.clusterId,
      brokers: numbered,
      controllers: placeControllers(controllerIds, first, numbered),
      schemaRegistryPort: registryPort ?? topology.schemaRegistryPort,
    };
    directory.writeTopology(buildTopology({ ...definition, engine: topology.engine }, placement));
    saveSource(directory);
    markAsImported(directory, settings);
  };
  const id = await workspaces.create(settings, fill).catch((error: unknown) => {
    if (!(error instanceof ClusterError) || error.code !== 'PORT_TAKEN') throw error;
    warnings.push(project.locate(['cluster', 'port'], `${error.message}, so the cluster uses different ports`));
    return workspaces.create({ ...settings, port: null }, fill);
  });
  return { id, warnings };
}

/**
 * Returns the project file (highwater.yaml) from which the user created this cluster in the UI. Returns null if there
 * is none, or if it has already been applied completely. Throws ClusterError or ProjectFileError.
 */
export function readPendingProjectFile(directory: ClusterDirectory): ProjectStartOptions | null {
  const upload = directory.readDocument(fileName, projectUploadSchema);
  return (
    upload && {
      project: loadUpload(upload),
      onComplete: () => directory.renameDocument(fileName, 'applied-project.json'),
    }
  );
}

/** Returns the uploaded project file of a cluster, applied or not. Throws ClusterError or ProjectFileError. */
export function readUploadedProject(directory: ClusterDirectory): Project | null {
  const upload =
    directory.readDocument(fileName, projectUploadSchema) ??
    directory.readDocument('applied-project.json', projectUploadSchema);
  return upload && loadUpload(upload);
}

export function saveAppliedUpload(directory: ClusterDirectory, upload: ProjectUpload): void {
  directory.writeDocument('applied-project.json', upload);
  directory.removeDocument(fileName);
}

export function loadUpload({ fileName: sourceName, text, files }: ProjectUpload): Project {
  const read = (path: string): Uint8Array => {
    const file = files.find((each) => each.path === path);
    if (file === undefined) throw new Error('it was not selected');
    return decodeBase64(file.base64);
  };
  const project = loadProject({ where: sourceName, text, read });
  if (project.services.length === 0) return project;
  const message = 'the services are left out, because an uploaded file has no folder; use "highwater app --file"';
  return { ...project, services: [], warnings: [...project.warnings, project.locate(['services'], message)] };
}
