// Refuses a container engine or a Compose that Highwater cannot use. It changes nothing in the engine.

import * as v from 'valibot';
import type { Docker } from '../../../runtime/docker.ts';
import { notStarted, parseOutput } from './docker.ts';

/** The first version that knows the tag `!override`. */
const oldestVersion = '2.24.4';
const localEndpoint =
  /^(?:unix:|fd:|npipe:[/\\]+\.[/\\]|\w+:\/\/(?:[^@/]*@)?(?:localhost|127(?:\.\d+){3}|\[::1\])(?:[:/]|$))/;

const engineSchema = v.object({ OperatingSystem: v.string(), SecurityOptions: v.nullish(v.array(v.string()), []) });

/** `isRelayed` is set if the engine runs in a virtual machine, whose connections all arrive from one local process. */
export async function checkEngine(docker: Docker): Promise<{ readonly isRelayed: boolean }> {
  // A build from source has no number.
  const version = /\d+\.\d+\.\d+/.exec(await docker.query(['compose', 'version', '--short']))?.[0];
  if (version !== undefined && version.localeCompare(oldestVersion, 'en', { numeric: true }) < 0)
    throw notStarted(`Docker Compose ${version} is too old. Highwater needs ${oldestVersion} or later.`);
  // This command contacts no engine, and its result follows DOCKER_HOST too.
  const endpoint = await docker.query(['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}']);
  if (!localEndpoint.test(endpoint.trim()))
    throw notStarted(
      'DOCKER_HOST or the Docker context names an engine on another machine, whose containers cannot reach the cluster. Choose a local engine, as with “docker context use default”.',
    );
  const engine = parseOutput(engineSchema, await docker.query(['info', '--format', '{{json .}}']));
  const isRelayed = docker.platform !== 'linux' || engine.OperatingSystem.includes('Docker Desktop');
  if (!isRelayed && engine.SecurityOptions.includes('name=rootless'))
    throw notStarted('The container engine is rootless, so its containers cannot reach the cluster on this machine.');
  return { isRelayed };
}
