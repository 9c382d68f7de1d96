// Knows the services that the project declares: their addresses, the process of each instance, and their topics and groups.
// One start of an instance is a launch. It counts as one process, however many the command really consists of.

import * as v from 'valibot';
import type { DeclaredServiceView } from '../../contract/service-views.ts';
import type { SocketPattern } from '../../core/faults/faults.ts';
import type { Clock } from '../../runtime/runtime.ts';
import { PersistedList, type PersistedListLocation } from '../persisted-list.ts';
import type { KnownProcess } from './senders.ts';
import type { ServiceDirectory } from './service-directory.ts';

/** `secured` is null if the cluster has no secured listener. */
export type InstanceAddress = { readonly bootstrap: string; readonly secured: string | null };

export type AddressedInstance = { readonly instanceId: string; readonly isContainer: boolean };

export type AddressBook = {
  assign(instances: readonly AddressedInstance[]): Promise<void>;
  addressOf(instanceId: string): InstanceAddress;
  listPorts(instanceId: string, brokerId: number): readonly number[];
  findInstance(brokerId: number, port: number): string | undefined;
  isContainerPort(brokerId: number, port: number): boolean;
};

/** `compose` is set if the service runs in containers. */
type Declaration = { readonly name: string; readonly instances: number; readonly compose?: object | undefined };

export type DeclaredInstance = {
  readonly name: string;
  /** The latest launch, which may have exited. */
  launch: KnownProcess | null;
};

type DeclaredOptions = {
  readonly clock: Clock;
  readonly directory: ServiceDirectory;
  readonly addresses: AddressBook;
  readonly location: PersistedListLocation | null;
  readonly onChange: () => void;
};

const namesSchema = v.pipe(v.array(v.string()), v.readonly());
const workSchema = v.object({
  name: v.string(),
  groupIds: namesSchema,
  writtenTopics: namesSchema,
  readTopics: namesSchema,
});

export const instanceIdOf = (name: string, instance: number): string => `${instance} ${name}`;
const isRunning = (launch: KnownProcess | null): launch is KnownProcess => launch?.exitedMs === null;

export class DeclaredServices {
  readonly #options: DeclaredOptions;
  readonly #remembered: PersistedList<v.InferOutput<typeof workSchema>>;
  #names: readonly string[] = [];
  /** An instance that is no longer declared stays here until it has exited. */
  readonly #instances = new Map<string, DeclaredInstance>();
  #published = '[]';

  constructor(options: DeclaredOptions) {
    this.#options = options;
    this.#remembered = new PersistedList(options.location, 'service-work.json', workSchema);
  }

  /** Replaces the set of declared services, and resolves when the running brokers listen on their addresses. */
  async declare(services: readonly Declaration[]): Promise<void> {
    const { addresses, directory, onChange } = this.#options;
    const wanted = new Map(
      services.flatMap(({ name, instances }) =>
        Array.from({ length: instances }, (_, index) => [instanceIdOf(name, index + 1), name] as const),
      ),
    );
    for (const [id, { launch }] of this.#instances)
      if (!wanted.has(id) && !isRunning(launch)) this.#instances.delete(id);
    for (const [id, name] of wanted) if (!this.#instances.has(id)) this.#instances.set(id, { name, launch: null });
    const containers = new Set(services.flatMap(({ name, compose }) => (compose === undefined ? [] : name)));
    await addresses.assign(
      [...wanted].map(([instanceId, name]) => ({ instanceId, isContainer: containers.has(name) })),
    );
    this.#names = services.map(({ name }) => name);
    directory.setDeclaredNames(this.#names);
    onChange();
  }

  /** `instance` counts from 1. A port can be replaced, so read the address again for each start. */
  addressOf(name: string, instance: number): InstanceAddress {
    return this.#options.addresses.addressOf(instanceIdOf(name, instance));
  }

  /** The process and all its descendants belong to the instance. */
  markStarted(name: string, instance: number, pid: number): void {
    const { clock, directory, onChange } = this.#options;
    this.markExited(name, instance);
    this.#instances.set(instanceIdOf(name, instance), {
      name,
      launch: directory.addLaunch(name, pid, clock.monotonicMs()),
    });
    onChange();
  }

  markExited(name: string, instance: number): void {
    const { clock, directory, onChange } = this.#options;
    const launch = this.#instances.get(instanceIdOf(name, instance))?.launch ?? null;
    if (!isRunning(launch)) return;
    directory.markExited(launch, clock.monotonicMs());
    onChange();
  }

  /** Returns the instance whose address includes a port of a broker. */
  findByPort(brokerId: number, port: number): DeclaredInstance | undefined {
    return this.#instances.get(this.#options.addresses.findInstance(brokerId, port) ?? '');
  }

  isContainerPort(brokerId: number, port: number): boolean {
    return this.#options.addresses.isContainerPort(brokerId, port);
  }

  /** Returns the open connections of an instance to a broker. Its own port also covers those that it opens later. */
  listSockets(name: string, instance: number, brokerId: number): SocketPattern[] {
    const { directory, addresses } = this.#options;
    const id = instanceIdOf(name, instance);
    const launch = this.#instances.get(id)?.launch ?? null;
    const open = (isRunning(launch) ? directory.listConnectionsOf(launch) : []).flatMap(({ socket }) =>
      socket?.brokerId === brokerId ? { serverPort: socket.serverPort, clientPort: socket.clientPort } : [],
    );
    return [...addresses.listPorts(id, brokerId).map((serverPort) => ({ serverPort })), ...open];
  }

  hasConnected(name: string, instance: number): boolean {
    const launch = this.#instances.get(instanceIdOf(name, instance))?.launch ?? null;
    return isRunning(launch) && launch.clients.size > 0;
  }

  /** Returns null unless a member of a group belongs to the latest launch of an instance. */
  findMember(name: string, instance: number, memberId: string): { readonly sessionTimeoutMs?: number } | null {
    const client = this.#options.directory.findMemberClient(memberId);
    return client?.process === this.#instances.get(instanceIdOf(name, instance))?.launch ? client : null;
  }

  listRunningLaunches(): readonly KnownProcess[] {
    return [...this.#instances.values()].map(({ launch }) => launch).filter(isRunning);
  }

  /** Returns the views if they have changed since the last call, and otherwise null. Update the directory's views first. */
  takeViews(): readonly DeclaredServiceView[] | null {
    const views = this.#names.map((name) => this.#buildView(name));
    const text = JSON.stringify(views);
    if (text === this.#published) return null;
    this.#published = text;
    const work = views.map((view) => v.parse(workSchema, view));
    if (JSON.stringify(work) !== JSON.stringify(this.#remembered.all)) this.#remembered.write(work);
    return views;
  }

  #buildView(name: string): DeclaredServiceView {
    const instances = [...this.#instances.values()].filter((each) => each.name === name);
    const launches = instances.flatMap(({ launch }) => launch ?? []);
    const observed = this.#options.directory.findView(name);
    const remembered = this.#remembered.all.find((each) => each.name === name);
    // A service that has only read so far keeps the topics that it wrote before, until it writes again.
    const list = (kind: 'groupIds' | 'writtenTopics' | 'readTopics'): readonly string[] =>
      observed !== undefined && observed[kind].length > 0 ? observed[kind] : (remembered?.[kind] ?? []);
    return {
      name,
      bootstrap: this.addressOf(name, 1).bootstrap,
      processIds: launches.filter(isRunning).map(({ pid }) => pid),
      hasConnected: launches.some(({ clients }) => clients.size > 0),
      groupIds: list('groupIds'),
      writtenTopics: list('writtenTopics'),
      readTopics: list('readTopics'),
    };
  }
}
