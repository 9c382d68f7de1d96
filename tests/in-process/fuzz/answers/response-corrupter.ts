// Corrupts responses in transit by changing bytes, changing the frame length, or replacing one value with another that
// the schema allows. Requests are not modified.

import type { Connection, Network, Random } from '../../../../main/runtime/runtime.ts';
import { FrameSplitter } from '../../../../main/wire/protocol/framing.ts';
import { readRequestHeader, responseHeaderVersion } from '../../../../main/wire/protocol/headers.ts';
import type { Api } from '../../../../main/wire/protocol/schema.ts';
import { WireReader } from '../../../../main/wire/protocol/wire-reader.ts';
import { pickRandom } from '../fuzz-target.ts';
import { mutateBytes } from '../mutate.ts';
import { mutateRandomField } from './replace-value.ts';

export type SentRequest = { readonly api: Api; readonly version: number };

const frameBytesMax = 256 * 1024 * 1024;
const correlationIdBytes = 4;
const lastCount = 6;

export class ResponseCorrupter {
  /** On average, one in this many responses is corrupted. Infinity disables corruption. */
  oneIn = Infinity;
  count = 0;
  /**
   * A hook that can veto a corruption by returning false. Use it for corruptions that the receiver cannot detect and
   * that would do lasting harm.
   */
  allowsCorruption: (request: SentRequest, right: Buffer, corrupted: Buffer) => boolean = () => true;
  /** The most recent corrupted responses, for the failure report. */
  readonly last: string[] = [];
  readonly #random: Random;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Returns the response as a frame with a length prefix, after possibly corrupting it. */
  deliver(request: SentRequest, response: Buffer): Buffer {
    const random = this.#random;
    if (this.oneIn === Infinity || random.below(this.oneIn) > 0) return framed(response, response.length);
    const corrupted = this.#corrupt(request, response);
    if (!this.allowsCorruption(request, response, corrupted)) return framed(response, response.length);
    this.count++;
    this.last.push(`${request.api.name} ${request.version}: ${corrupted.toString('hex', 0, 300)}`);
    if (this.last.length > lastCount) this.last.shift();
    const hasOtherLength = random.below(60) === 0;
    return framed(
      corrupted,
      hasOtherLength ? pickRandom(random, [-1, 0, 3, 0x7fffffff, corrupted.length - 1]) : corrupted.length,
    );
  }

  #corrupt(request: SentRequest, response: Buffer): Buffer {
    const random = this.#random;
    const kind = random.below(20);
    // Corrupt the correlation id only rarely, because the client rejects a response with a wrong id without decoding
    // it.
    if (kind === 0) return mutateBytes(response, random);
    if (kind < 12) {
      const other = withOtherValue(request, response, random);
      if (other !== null) return other;
    }
    return Buffer.concat([
      response.subarray(0, correlationIdBytes),
      mutateBytes(response.subarray(correlationIdBytes), random),
    ]);
  }
}

function framed(response: Buffer, length: number): Buffer {
  const prefix = Buffer.alloc(4);
  prefix.writeInt32BE(length);
  return Buffer.concat([prefix, response]);
}

/** Decodes the response, replaces one value and encodes it again. Returns null if any of these steps fails. */
function withOtherValue({ api, version }: SentRequest, response: Buffer, random: Random): Buffer | null {
  const headerBytes = responseHeaderVersion(api, version) === 0 ? correlationIdBytes : correlationIdBytes + 1;
  try {
    const value = api.response.decode(new WireReader(Buffer.from(response.subarray(headerBytes))), version);
    const other = mutateRandomField(value, random);
    return Buffer.concat([response.subarray(0, headerBytes), api.response.encodeToBuffer(version, other as never)]);
  } catch {
    return null;
  }
}

/** Tracks the requests on one connection, so that each response can be decoded and corrupted with the right schema. */
export class ResponseInterceptor {
  readonly #pendingRequests = new Map<number, SentRequest>();
  readonly #requests = new FrameSplitter({ frameBytesMax });
  readonly #responses = new FrameSplitter({ frameBytesMax });
  readonly #corrupter: ResponseCorrupter;

  constructor(corrupter: ResponseCorrupter) {
    this.#corrupter = corrupter;
  }

  onSent(chunk: Buffer): void {
    this.#requests.push(chunk, (frame) => {
      const { api, apiVersion, correlationId } = readRequestHeader(new WireReader(frame));
      this.#pendingRequests.set(correlationId, { api, version: apiVersion });
    });
  }

  /** Forwards each complete response in the chunk, possibly corrupted. */
  onReceived(chunk: Buffer, forward: (chunk: Buffer) => void): void {
    this.#responses.push(chunk, (frame) => {
      const id = frame.readInt32BE(0);
      const request = this.#pendingRequests.get(id);
      this.#pendingRequests.delete(id);
      forward(request === undefined ? framed(frame, frame.length) : this.#corrupter.deliver(request, frame));
    });
  }
}

/** Wraps a network so that responses on its outgoing connections are corrupted. */
export function createResponseCorruptingNetwork(network: Network, corrupter: ResponseCorrupter): Network {
  return {
    ...network,
    connect: async (options) => new CorruptingConnection(await network.connect(options), corrupter),
  };
}

class CorruptingConnection implements Connection {
  readonly #connection: Connection;
  readonly #interceptor: ResponseInterceptor;

  constructor(connection: Connection, corrupter: ResponseCorrupter) {
    this.#connection = connection;
    this.#interceptor = new ResponseInterceptor(corrupter);
  }

  get remoteAddress(): string {
    return this.#connection.remoteAddress;
  }

  get remotePort(): number {
    return this.#connection.remotePort;
  }

  get bufferedBytes(): number {
    return this.#connection.bufferedBytes;
  }

  handle(receivers: Parameters<Connection['handle']>[0]): void {
    const { onData, onClose, onDrain } = receivers;
    this.#connection.handle({ onData: (chunk) => this.#interceptor.onReceived(chunk, onData), onClose, onDrain });
  }

  write(chunks: readonly Uint8Array[]): boolean {
    for (const chunk of chunks) this.#interceptor.onSent(Buffer.from(chunk));
    return this.#connection.write(chunks);
  }

  pause(): void {
    this.#connection.pause();
  }

  resume(): void {
    this.#connection.resume();
  }

  end(): void {
    this.#connection.end();
  }

  destroy(): void {
    this.#connection.destroy();
  }
}
