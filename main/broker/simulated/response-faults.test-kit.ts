// A network wrapper for tests that delays, drops or duplicates the controller's responses to forwarded requests. A
// response is dropped by closing its connection. Duplicates model a faulty proxy.

import type { Connection, Network, Runtime, Timer } from '../../runtime/runtime.ts';
import { envelopeApi } from '../../wire/protocol/messages/envelope.ts';

export type ResponseFaults = {
  /** The fraction of responses to delay. The next two fields are the fractions to drop and to duplicate. */
  readonly late: number;
  readonly lost: number;
  readonly doubled: number;
  readonly lateMsMax: number;
};

/** How many responses have been delayed, dropped and duplicated so far. */
export type ResponseFaultCounts = { late: number; lost: number; doubled: number };

const apiKeyOffset = 4;

class FaultyResponseConnection implements Connection {
  readonly #inner: Connection;
  readonly #runtime: Runtime;
  readonly #faults: ResponseFaults;
  readonly #counts: ResponseFaultCounts;
  #isForwarding = false;
  #timer: Timer | null = null;
  #queuedWrites: Uint8Array[][] = [];

  constructor(inner: Connection, runtime: Runtime, faults: ResponseFaults, counts: ResponseFaultCounts) {
    this.#inner = inner;
    this.#runtime = runtime;
    this.#faults = faults;
    this.#counts = counts;
  }

  get remoteAddress(): string {
    return this.#inner.remoteAddress;
  }
  get remotePort(): number {
    return this.#inner.remotePort;
  }
  get bufferedBytes(): number {
    return this.#inner.bufferedBytes;
  }

  handle(receivers: Parameters<Connection['handle']>[0]): void {
    let isFirst = true;
    this.#inner.handle({
      ...receivers,
      onData: (chunk) => {
        if (isFirst && chunk.length > apiKeyOffset + 2) {
          this.#isForwarding = chunk.readInt16BE(apiKeyOffset) === envelopeApi.key;
          isFirst = false;
        }
        receivers.onData(chunk);
      },
      onClose: (reason) => {
        this.#timer?.cancel();
        receivers.onClose(reason);
      },
    });
  }

  write(chunks: readonly Uint8Array[]): boolean {
    if (this.#timer !== null) return this.#queuedWrites.push([...chunks]) < 0;
    if (!this.#isForwarding) return this.#inner.write(chunks);
    const { clock, random } = this.#runtime;
    const { late, lost, doubled, lateMsMax } = this.#faults;
    const roll = random.next();
    if (roll < lost) {
      this.#counts.lost++;
      this.#inner.destroy();
      return true;
    }
    if (roll < lost + doubled) {
      this.#counts.doubled++;
      this.#inner.write(chunks);
      return this.#inner.write(chunks);
    }
    if (roll >= lost + doubled + late) return this.#inner.write(chunks);
    this.#counts.late++;
    const copy = chunks.map((chunk) => Buffer.from(chunk));
    this.#timer = clock.at(clock.monotonicMs() + random.below(lateMsMax), () => {
      this.#timer = null;
      this.#inner.write(copy);
      for (const each of this.#queuedWrites.splice(0)) this.#inner.write(each);
    });
    return true;
  }

  pause(): void {
    this.#inner.pause();
  }
  resume(): void {
    this.#inner.resume();
  }
  end(): void {
    this.#inner.end();
  }
  destroy(): void {
    this.#inner.destroy();
  }
}

export function injectResponseFaults(runtime: Runtime, faults: ResponseFaults, counts: ResponseFaultCounts): Runtime {
  const { network } = runtime;
  const faultyNetwork: Network = {
    ...network,
    listen: (options, onConnection) =>
      network.listen(options, (connection) =>
        onConnection(new FaultyResponseConnection(connection, runtime, faults, counts)),
      ),
  };
  return { ...runtime, network: faultyNetwork };
}
