// Decides which published ports a temporary project needs. This module does no I/O.
//
// A port that is left out may be held by the user's own container, and a program that connects to it would then change
// the user's data. So a port counts as needed wherever a program's own configuration, which is not visible, could name it.

import type { ProjectService } from '../../../project/project.ts';
import type { PortConfig, ServiceConfig } from './compose-config.ts';

export type PortFacts = {
  /** All the entries of the project file's `services`. */
  readonly entries: readonly ProjectService[];
  /** The Compose services that those entries need. */
  readonly needed: ReadonlyMap<string, ServiceConfig>;
  readonly shell: Readonly<Record<string, string | undefined>>;
};

const hostNames = ['host.docker.internal', 'host.containers.internal', '172.17.0.1'];
const runsInContainer = /\bdocker(?:\.exe)?[ -]compose\b.*\b(?:exec|run)\b/s;

export const toCommandText = (command: ProjectService['command']): string => [command ?? []].flat().join(' ');
export const checkTextOf = ({ check, verify }: ProjectService): string =>
  [check, verify].flatMap((each) => (typeof each === 'object' ? toCommandText(each.command) : [])).join(' ');

/** Returns the name of a service that may connect to the port through this machine, or null. */
export function findPortUser(owner: string, { published }: PortConfig, facts: PortFacts): string | null {
  const number = `(?<![\\w.])${RegExp.escape(String(published ?? ''))}(?!\\w)`;
  const hasNumber = (text: string): boolean => published !== undefined && new RegExp(number).test(text);
  const hasAddress = (text: string): boolean =>
    published !== undefined && new RegExp(`(?:localhost|127\\.0\\.0\\.1|\\.internal):${number}`).test(text);
  const isDeclared = facts.entries.some(({ compose }) => compose?.service === owner);
  const entry = facts.entries.find((each) => {
    const [command, check] = [toCommandText(each.command), checkTextOf(each)];
    const written = [command, check, ...Object.values(each.env)].join(' ');
    const isOnMachine = (text: string): boolean => text !== '' && !runsInContainer.test(text);
    if (hasAddress(written) || isOnMachine(check)) return true;
    if (!isOnMachine(command)) return false;
    // Traffic calls the declared services or writes to Kafka, and seldom uses a database.
    return !each.isTraffic || isDeclared || hasNumber(written) || hasAddress(Object.values(facts.shell).join(' '));
  });
  if (entry !== undefined) return entry.name;
  const container = facts.needed.entries().find(([, service]) => {
    const settings = JSON.stringify([service.environment, service['command'], service['entrypoint']]);
    const aliases = service.extra_hosts.flatMap((each) => /^(.+)[=:]host-gateway$/.exec(each)?.[1] ?? []);
    const namesMachine = [...hostNames, ...aliases].some((name) => settings.includes(name));
    return service.network_mode === 'host' || (namesMachine && hasNumber(settings));
  });
  return container?.[0] ?? null;
}
