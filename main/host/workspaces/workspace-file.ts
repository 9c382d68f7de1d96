// The workspace file format, used both in a workspace's directory and for exports. It holds the name and settings, but
// no topic data. Exports omit secrets by default, so that they are safe to share. The module does no I/O.

import * as v from 'valibot';
import type { ConnectSettingsWithSecrets } from '../../contract/connect-views.ts';
import type { ConnectionSecrets } from '../../contract/connection-views.ts';
import {
  connectSettingsWithSecretsSchema,
  secretsSchema,
  workspaceSettingsSchema,
} from '../../contract/endpoints/workspaces.ts';
import type { WorkspaceSettings } from '../../contract/workspace-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { localHosts } from '../../cluster/supervisor/cluster-definition.ts';
import { nodeIdSchema, topologySchema } from '../../cluster/supervisor/topology-schema.ts';
import {
  presetDefinitionsSchema,
  presetVerdictsSchema,
  type PresetDefinitions,
  type PresetVerdicts,
} from '../../drills/clients/preset-definition.ts';

const format = 'highwater-workspace';
const version = 1;

/** The part of a local cluster's definition that the form does not show. */
const clusterSchema = v.object({
  brokerIds: v.pipe(
    v.array(nodeIdSchema),
    v.check((ids) => new Set(ids).size === ids.length, 'has an id twice'),
  ),
  host: v.picklist(localHosts),
  logDirs: v.unwrap(topologySchema.entries.logDirs),
  secured: topologySchema.entries.secured,
});

export type WorkspaceFile = {
  readonly name: string;
  readonly settings: WorkspaceSettings;
  readonly secrets?: ConnectionSecrets | undefined;
  /**
   * The Kafka Connect settings. They are included only in exports, because a workspace's directory stores them in a
   * separate file.
   */
  readonly connect?: ConnectSettingsWithSecrets | undefined;
  /** This field and the following ones are present only in exports. */
  readonly cluster?: v.InferOutput<typeof clusterSchema> | undefined;
  readonly presets?: PresetDefinitions | undefined;
  readonly presetVerdicts?: PresetVerdicts | undefined;
  /** Describes what the export left out. */
  readonly omitted?: readonly string[] | undefined;
};

const headerSchema = v.object({ format: v.literal(format), version: v.number() });
const bodySchema = v.object({
  name: v.pipe(v.string(), v.trim(), v.minLength(1), v.maxLength(60)),
  settings: workspaceSettingsSchema,
  secrets: v.optional(secretsSchema),
  connect: v.optional(connectSettingsWithSecretsSchema),
  cluster: v.optional(clusterSchema),
  presets: v.optional(presetDefinitionsSchema),
  presetVerdicts: v.optional(presetVerdictsSchema),
  omitted: v.optional(v.array(v.string())),
});

export function serializeWorkspaceFile(file: WorkspaceFile): string {
  return `${JSON.stringify({ format, version, ...file }, null, 2)}\n`;
}

/** Throws ClusterError if the file is invalid. `sourceName` names the file in the message. */
export function parseWorkspaceFile(text: string, sourceName: string): WorkspaceFile {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw new ClusterError('WORKSPACE_DAMAGED', `${sourceName} is not JSON`, 'export the cluster again', error);
  }
  const stated = v.safeParse(headerSchema, value);
  if (!stated.success) {
    const advice = `it must begin with "format": "${format}" and "version": ${version}`;
    throw new ClusterError('WORKSPACE_DAMAGED', `${sourceName} is not a workspace file`, advice);
  }
  if (stated.output.version !== version) {
    throw new ClusterError(
      'WORKSPACE_TOO_NEW',
      `${sourceName} has version ${stated.output.version}, but this version of Highwater reads version ${version}`,
      'use the version that wrote it',
    );
  }
  const read = v.safeParse(bodySchema, value);
  if (read.success) return read.output;
  const [issue] = read.issues;
  const message = `${sourceName}: ${v.getDotPath(issue) ?? 'the file'}: ${issue.message}`;
  throw new ClusterError('WORKSPACE_DAMAGED', message, 'correct the value and try again');
}

/** Windows reserves these names for devices, so they cannot be used as folder names. */
const deviceName = /^(con|prn|aux|nul|com\d|lpt\d)$/;

/** Derives a directory name from a workspace name. The result differs from all of `existingIds`, ignoring case. */
export function deriveUniqueWorkspaceId(name: string, existingIds: ReadonlySet<string>): string {
  const lower = new Set([...existingIds].map((each) => each.toLowerCase()));
  const plain = name.normalize('NFKD').replaceAll(/\p{M}/gu, '').toLowerCase();
  const slug = plain.replaceAll(/[^a-z0-9]+/g, '-').replaceAll(/^-+|-+$/g, '');
  const base = slug.slice(0, 40) || 'workspace';
  let id = deviceName.test(base) ? `${base}-1` : base;
  for (let number = 2; lower.has(id); number += 1) id = `${base}-${number}`;
  return id;
}
