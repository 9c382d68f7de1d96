// Reads the state of the engine's containers and networks.

import * as v from 'valibot';
import { ClusterError } from '../../../cluster/cluster-error.ts';
import type { Docker } from '../../../runtime/docker.ts';

export const notStarted = (sentence: string): ClusterError => new ClusterError('SERVICE_NOT_STARTED', sentence);

export const projectLabel = 'com.docker.compose.project';
/** Marks the containers that a cluster has created for its declared services. It replaces those without a question. */
export const ownerLabel = 'dev.highwater.cluster';

const text = v.nullish(v.string(), '');
const containerSchema = v.object({
  Id: v.string(),
  Name: v.pipe(
    v.string(),
    v.transform((name) => name.replace(/^\//, '')),
  ),
  State: v.object({
    Status: v.string(),
    Running: v.boolean(),
    ExitCode: v.number(),
    Error: text,
    Health: v.nullish(v.object({ Status: text })),
  }),
  Config: v.object({ Labels: v.nullish(v.record(v.string(), v.string()), {}), StopTimeout: v.nullish(v.number()) }),
  Mounts: v.nullish(v.array(v.object({ Type: v.string(), Source: text, RW: v.boolean() })), []),
  NetworkSettings: v.object({
    Ports: v.nullish(v.record(v.string(), v.nullish(v.array(v.object({ HostIp: text, HostPort: text })), [])), {}),
    Networks: v.nullish(v.record(v.string(), v.object({ IPAddress: text })), {}),
  }),
});
export type Container = v.InferOutput<typeof containerSchema>;

const networkSchema = v.object({
  Driver: v.string(),
  Internal: v.nullish(v.boolean(), false),
  IPAM: v.object({ Config: v.nullish(v.array(v.object({ Subnet: text, Gateway: text })), []) }),
});

export function parseOutput<Schema extends v.GenericSchema>(schema: Schema, output: string): v.InferOutput<Schema> {
  const result = v.safeParse(v.pipe(v.string(), v.parseJson(), schema), output);
  if (result.success) return result.output;
  // The message of an issue quotes the value, which can be a secret.
  const place = v.getDotPath(result.issues[0]);
  throw notStarted(`Docker’s response has an unexpected form${place === null ? '' : ` at ${place}`}.`);
}

export const splitLines = (output: string): string[] => output.split(/\r?\n/).filter((line) => line.trim() !== '');

export const projectOf = (container: Container): string | undefined => container.Config.Labels[projectLabel];

/** Returns undefined for a container of `docker compose run`, which Compose never replaces. */
export const serviceOf = ({ Config: { Labels } }: Container): string | undefined =>
  Labels['com.docker.compose.oneoff'] === 'True' ? undefined : Labels['com.docker.compose.service'];

export async function inspectContainers(docker: Docker, ids: readonly string[]): Promise<Container[]> {
  if (ids.length === 0) return [];
  return parseOutput(v.array(containerSchema), await docker.query(['container', 'inspect', ...ids]));
}

const listAttemptsMax = 3;

/** Includes the stopped containers. Without a project, it lists all of the engine's containers. */
export async function listContainers(docker: Docker, project?: string, service?: string): Promise<Container[]> {
  const filter = project === undefined ? [] : ['--filter', `label=${projectLabel}=${project}`];
  for (let attempt = 1; ; attempt++) {
    const ids = splitLines(await docker.query(['ps', '--all', '--quiet', ...filter]));
    try {
      return (await inspectContainers(docker, ids)).filter(
        (each) => service === undefined || serviceOf(each) === service,
      );
    } catch (error) {
      // A container can be removed between the two commands.
      if (attempt === listAttemptsMax) throw error;
    }
  }
}

/** Returns this machine's IPv4 address in each bridge network, or null if a network does not exist yet. */
export async function findGateways(docker: Docker, names: readonly string[]): Promise<string[] | null> {
  const existing = splitLines(await docker.query(['network', 'ls', '--format', '{{.Name}}']));
  if (names.some((name) => !existing.includes(name))) return null;
  if (names.length === 0) return [];
  return parseOutput(v.array(networkSchema), await docker.query(['network', 'inspect', ...names]))
    .filter(({ Driver }) => Driver === 'bridge')
    .toSorted((one, other) => Number(one.Internal) - Number(other.Internal))
    .flatMap(({ IPAM }) => IPAM.Config.filter(({ Subnet }) => Subnet.includes('.')))
    // Docker reports no gateway for a subnet that the user has chosen, and then uses its first address.
    .map(({ Subnet, Gateway }) => Gateway || Subnet.replace(/(\d+)\/\d+$/, (_, last) => String(Number(last) + 1)));
}
