// Exports a workspace as a file that lists what it leaves out, and imports such a file.

import { ClusterError } from '../../cluster/cluster-error.ts';
import { kafkaConnectErrorLabels } from '../../cluster/connect/connect-client.ts';
import { isSecretSetting, omitSecretSettings } from '../../core/settings/secret-settings.ts';
import { parseRegistryUrls } from '../../cluster/registry/client/registry-endpoint.ts';
import type { ConnectSettingsStore } from './connect-settings.ts';
import type { SharedSchemaRegistrySettings } from './shared-schema-registry-settings.ts';
import { serializeWorkspaceFile, type WorkspaceFile } from './workspace-file.ts';
import type { FillWorkspace, WorkspaceStore } from './workspace-store.ts';
import type { SecuredAccess } from '../../cluster/security/secured-access.ts';
import {
  defaultDefinition,
  definitionOf,
  type ClusterDefinition,
} from '../../cluster/supervisor/cluster-definition.ts';
import type { Topology } from '../../cluster/supervisor/topology.ts';
import { PresetCatalog } from '../../producers/preset-catalog.ts';
import { markAsImported } from '../../project/risk-review.ts';

type Stores = {
  readonly store: WorkspaceStore;
  readonly connect: ConnectSettingsStore;
  readonly registries: SharedSchemaRegistrySettings;
};

export function exportWorkspace({ store, connect }: Stores, id: string, withSecrets: boolean) {
  const workspace = store.get(id);
  const { name, settings } = workspace;
  const directory = store.directoryOf(id);
  const topology = directory.readTopology();
  const omitted = topology === null ? [] : listOmissions(topology, withSecrets);
  if (!withSecrets && workspace.secrets.length > 0) omitted.push('the passwords and keys of the connection');
  if (!withSecrets && (connect.view(workspace)?.secrets.length ?? 0) > 0) omitted.push('the secrets for Kafka Connect');
  const text = serializeWorkspaceFile({
    name,
    settings:
      withSecrets || settings.kind === 'external'
        ? settings
        : { ...settings, configs: omitSecretSettings(settings.configs) },
    secrets: withSecrets && settings.kind === 'external' ? store.secretsOf(id) : undefined,
    connect: connect.export(id, withSecrets),
    cluster: topology === null ? undefined : exportDefinition(definitionOf(topology)),
    ...new PresetCatalog(directory).export(),
    omitted,
  });
  return { fileName: `${id}.highwater.json`, text, omitted };
}

/** The fields of a definition that an export carries in its `settings`. */
type FormField = 'controllers' | 'engine' | 'savedAddress' | 'profile' | 'quickRejoin' | 'schemaRegistry' | 'configs';

function exportDefinition({ brokers, host, logDirs, secured }: ClusterDefinition): WorkspaceFile['cluster'] {
  const others: Omit<ClusterDefinition, FormField | 'brokers'> = {
    host,
    logDirs,
    secured: secured && withoutPasswords(secured),
  };
  return { brokerIds: brokers.map(({ id }) => id), ...others };
}

function withoutPasswords({ users, tls, betweenNodes, isOnlyWay }: SecuredAccess): Required<SecuredAccess> {
  return { users: users && {}, tls, betweenNodes: betweenNodes && {}, isOnlyWay };
}

function listOmissions({ secured, configs, brokers }: Topology, withSecrets: boolean): string[] {
  const omitted = ['topics, groups, schemas, ACLs, and the users and configs that were added at run time'];
  const users = Object.keys(secured?.users ?? {});
  if (users.length > 0) omitted.push(`the users and their passwords (${users.join(', ')})`);
  if (secured?.tls !== undefined) omitted.push('the TLS certificates and keys');
  const secretConfigs = withSecrets ? [] : Object.keys(configs).filter(isSecretSetting);
  if (secretConfigs.length > 0) omitted.push(`the secret broker configs (${secretConfigs.join(', ')})`);
  if (brokers.some(({ port }, index) => port - index !== brokers[0]?.port)) omitted.push('all ports but the first');
  return omitted;
}

/** Returns the id of the new workspace. Throws ClusterError. */
export async function importWorkspace(stores: Stores, file: WorkspaceFile): Promise<string> {
  if (file.connect !== undefined) parseRegistryUrls(file.connect.settings.url, kafkaConnectErrorLabels);
  return createWorkspace(stores, file, (directory) => {
    markAsImported(directory, file.settings);
    if (file.connect !== undefined) stores.connect.write(directory.path, file.connect);
    new PresetCatalog(directory).import(file.presets ?? {}, file.presetVerdicts ?? {});
  });
}

async function createWorkspace(
  { store, registries }: Stores,
  file: WorkspaceFile,
  fill: FillWorkspace,
): Promise<string> {
  const { name, settings } = file;
  if (settings.kind === 'external')
    return store.create({ ...registries.prepareImport({ ...file, settings }), name }, { fill });
  const { brokerIds, ...others } = file.cluster ?? { brokerIds: [] };
  const base = { ...defaultDefinition, ...others, brokers: brokerIds.map((id) => ({ id, rack: null })) };
  return store.create({ name, settings }, { base, fill }).catch((error: unknown) => {
    if (!(error instanceof ClusterError) || error.code !== 'PORT_TAKEN') throw error;
    // The ports in the imported file belong to another workspace, so pick free ones.
    return store.create({ name, settings: { ...settings, port: null } }, { base, fill });
  });
}
