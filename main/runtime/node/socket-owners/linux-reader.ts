// Finds the processes behind sockets through /proc. The socket tables give a socket's inode, and only a search of every
// process's file descriptors gives the process that holds that inode.

import { readdirSync, readlinkSync } from 'node:fs';
import { readdir, readFile, readlink } from 'node:fs/promises';
import { setImmediate as nextIteration } from 'node:timers/promises';
import type { ClientSocket } from '../../socket-owners.ts';
import { systemErrorCode } from '../disk-errors.ts';
import { readParentPid, readProcessImage, readProcessStartTicks } from '../process-table.ts';
import { clientSocketKey } from './connection-key.ts';
import { parseProcNetTcp, type ListedSocket } from './proc-net-tcp.ts';
import type { ProcessDescription, SocketHolder, SystemReader } from './system-reader.ts';

const recentPidsMax = 64;
const highestDescriptorsCount = 8;
/** Descriptors are read synchronously, which is much cheaper than the thread pool and involves no disk, in slices of this length. */
const timeSliceMs = 1;

export class LinuxReader implements SystemReader {
  /** The processes that held a socket recently, with the latest first. */
  #recentPids: readonly number[] = [];

  async findHolders(sockets: readonly ClientSocket[]): Promise<readonly SocketHolder[]> {
    const listed = await listSockets(sockets);
    const uid = process.geteuid?.();
    const links = new Set([...listed.values()].filter((each) => each.uid === uid).map(descriptorLink));
    const holders = await this.#searchDescriptors(links);
    // A socket of this account without a holder has either closed during the search, or is in a protected process.
    const stillListed = holders.size < links.size ? await listSockets(sockets) : listed;
    return sockets.map(clientSocketKey).map((key) => {
      const socket = listed.get(key);
      if (socket === undefined) return 'missing';
      return holders.get(descriptorLink(socket)) ?? (stillListed.has(key) ? 'hidden' : 'missing');
    });
  }

  readImages(pids: readonly number[]): Promise<ReadonlyMap<number, string>> {
    const images = pids.map((pid) => [pid, readProcessImage(pid)] as const);
    return Promise.resolve(new Map(images.flatMap(([pid, image]) => (image === null ? [] : [[pid, image]]))));
  }

  async describe(pids: readonly number[]): Promise<ReadonlyMap<number, ProcessDescription>> {
    const entries = await Promise.all(pids.map(async (pid) => [pid, await describeProcess(pid)] as const));
    return new Map(entries.flatMap(([pid, description]) => (description === null ? [] : [[pid, description]])));
  }

  async #searchDescriptors(links: ReadonlySet<string>): Promise<Map<string, number>> {
    const holders = new Map<string, number>();
    if (links.size === 0) return holders;
    let sliceEndMs = performance.now() + timeSliceMs;
    const search = async (pid: number, descriptors: readonly string[]): Promise<void> => {
      for (const descriptor of descriptors) {
        if (holders.size === links.size) return;
        const link = readDescriptor(pid, descriptor);
        if (links.has(link) && !holders.has(link)) holders.set(link, findOldestHolder(pid, descriptor, link));
        if (performance.now() < sliceEndMs) continue;
        await nextIteration();
        sliceEndMs = performance.now() + timeSliceMs;
      }
    };
    const likelyPids = new Set([process.pid, ...this.#recentPids]);
    // A new socket is usually among a process's highest descriptors, so those of every likely process come first.
    const remaining = new Map<number, string[]>();
    for (const pid of likelyPids) {
      if (holders.size === links.size) break;
      const descriptors = listDescriptors(pid);
      remaining.set(pid, descriptors.slice(highestDescriptorsCount));
      await search(pid, descriptors.slice(0, highestDescriptorsCount));
    }
    for (const [pid, descriptors] of remaining) await search(pid, descriptors);
    for (const pid of holders.size < links.size ? await listNewestPids() : []) {
      if (holders.size === links.size) break;
      if (!likelyPids.has(pid)) await search(pid, listDescriptors(pid));
    }
    this.#recentPids = [...new Set([...holders.values(), ...this.#recentPids])].slice(0, recentPidsMax);
    return holders;
  }
}

const descriptorLink = ({ inode }: ListedSocket): string => `socket:[${inode}]`;

/**
 * Each table costs a walk through all of the kernel's hash buckets, so reading stops once every socket is found. The
 * kernel can skip a row if the table changes between two pages, so a socket counts as absent only after two attempts.
 */
async function listSockets(sockets: readonly ClientSocket[]): Promise<Map<string, ListedSocket>> {
  const keys = new Set(sockets.map(clientSocketKey));
  const clientPorts = new Set(sockets.map(({ clientPort }) => clientPort));
  const listed = new Map<string, ListedSocket>();
  for (const name of ['tcp', 'tcp6', 'tcp', 'tcp6']) {
    if (listed.size === keys.size) break;
    const table = await readFile(`/proc/net/${name}`, 'latin1').catch((error: unknown) => {
      // A kernel without IPv6 has no table for it.
      if (name === 'tcp6' && systemErrorCode(error) === 'ENOENT') return '';
      throw error;
    });
    for (const [key, socket] of parseProcNetTcp(table, clientPorts)) if (keys.has(key)) listed.set(key, socket);
  }
  return listed;
}

/** Pids wrap around, so they are ordered by their distance from the one that was assigned last. */
async function listNewestPids(): Promise<number[]> {
  const names = await readdir('/proc');
  const lastPid = Number((await readFile('/proc/loadavg', 'latin1').catch(() => '')).split(' ').at(-1));
  const pids = names.map(Number).filter(Number.isInteger);
  return pids.sort((a, b) => Number(a > lastPid) - Number(b > lastPid) || b - a);
}

/** A forked child inherits its parent's sockets under the same descriptors. They belong to the process that opened them. */
function findOldestHolder(pid: number, descriptor: string, link: string): number {
  const parentPid = readParentPid(pid);
  const isInherited = parentPid !== null && readDescriptor(parentPid, descriptor) === link;
  return isInherited ? findOldestHolder(parentPid, descriptor, link) : pid;
}

/** Returns the highest descriptor first. */
function listDescriptors(pid: number): string[] {
  try {
    return readdirSync(`/proc/${pid}/fd`).sort((a, b) => Number(b) - Number(a));
  } catch {
    return [];
  }
}

function readDescriptor(pid: number, descriptor: string): string {
  try {
    return readlinkSync(`/proc/${pid}/fd/${descriptor}`);
  } catch {
    return '';
  }
}

async function describeProcess(pid: number): Promise<ProcessDescription | null> {
  const startTime = readProcessStartTicks(pid);
  const parentPid = readParentPid(pid);
  const [executable, commandLine, workingDirectory] = await Promise.all(
    [readlink(`/proc/${pid}/exe`), readFile(`/proc/${pid}/cmdline`, 'utf8'), readlink(`/proc/${pid}/cwd`)].map((read) =>
      read.catch(() => null),
    ),
  );
  if (startTime === null || parentPid === null || !executable || !commandLine) return null;
  return {
    parentPid,
    startTime,
    // The kernel adds this suffix once a rebuild has replaced the file.
    executable: executable.replace(/ \(deleted\)$/, ''),
    argv: commandLine.replace(/\0$/, '').split('\0'),
    hasExactArguments: true,
    workingDirectory: workingDirectory ?? null,
  };
}
