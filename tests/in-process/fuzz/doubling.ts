// Detects request handlers with quadratic cost. The test repeatedly doubles the length of one list in a request, and
// measures the broker's CPU time. Each doubling must multiply that time by clearly less than four.

import { apis, ApiKey, latestStableVersion } from '../../../main/wire/protocol/api-keys.ts';
import { structDefaults } from '../../../main/wire/protocol/codec.ts';
import type { Field, Fields } from '../../../main/wire/protocol/fields.ts';
import { encodeRequest } from '../../../main/wire/protocol/headers.ts';
import type { Api } from '../../../main/wire/protocol/schema.ts';
import { includesVersion, parseVersions } from '../../../main/wire/protocol/versions.ts';
import type { Random } from '../../../main/runtime/runtime.ts';
import { SimulatedWorld } from '../../../main/runtime/simulated/simulated-world.ts';
import { clientPortOf } from '../../simulation/ports.ts';
import { SimulatedBrokers } from '../../simulation/simulated-brokers.ts';
import { readProcessCpuMs, FuzzFinding, type FuzzTarget } from './fuzz-target.ts';

const brokerId = 1;
const clientNode = 60;
const firstCount = 500;
const countMax = 64_000;
/** A request is reported only if it takes more CPU time than this, because shorter times are too noisy. */
const measurableMsMin = 150;
const growthMax = 3.2;

type List = { readonly api: Api; readonly path: readonly string[] };

const excludedApis: ReadonlySet<number> = new Set([
  ApiKey.UnregisterBroker,
  ApiKey.UpdateFeatures,
  ApiKey.SaslAuthenticate,
]);

function existsInVersion(field: Field, version: number): boolean {
  return includesVersion(parseVersions(field.versions), version);
}

function listsOf(api: Api, fields: Fields, path: readonly string[] = []): List[] {
  const version = latestStableVersion(api);
  return Object.entries(fields).flatMap(([name, field]) => {
    if (field.kind !== 'array' || !existsInVersion(field, version)) return [];
    const here = [...path, name];
    const inner = typeof field.element === 'object' && field.element !== null ? listsOf(api, field.element, here) : [];
    return [{ api, path: here }, ...inner];
  });
}

const growingLists: readonly List[] = apis
  .filter(({ key, listeners }) => listeners.includes('broker') && !excludedApis.has(key))
  .flatMap((api) => listsOf(api, api.request.fields));

/** Builds a request whose list at `path` has `count` elements. Each enclosing list on that path gets one element. */
function buildRequestWithList(
  fields: Fields,
  version: number,
  path: readonly string[],
  count: number,
): Record<string, unknown> {
  const values: Record<string, unknown> = { ...structDefaults(fields) };
  for (const [name, field] of Object.entries(fields))
    if (!existsInVersion(field, version)) values[name] = field.default;
  const [next, ...rest] = path;
  const element = next === undefined ? null : (fields[next]?.element ?? null);
  if (next === undefined || element === null) return values;
  if (rest.length > 0 && typeof element === 'object') {
    values[next] = [buildRequestWithList(element, version, rest, count)];
    return values;
  }
  values[next] = Array.from({ length: count }, (_, index) =>
    typeof element === 'string' ? numbered(element, index) : numberedStruct(element, version, index),
  );
  return values;
}

function numbered(kind: string, index: number): unknown {
  if (kind === 'string') return `n${index}`;
  if (kind === 'uuid') return Buffer.from(String(index).padStart(16)).toString('base64url');
  return kind === 'int8' ? index % 128 : kind === 'int16' ? index % 32_768 : index;
}

function numberedStruct(fields: Fields, version: number, index: number): Record<string, unknown> {
  const values: Record<string, unknown> = { ...structDefaults(fields) };
  const first = Object.entries(fields).find(
    ([, each]) => existsInVersion(each, version) && ['string', 'uuid', 'int32'].includes(each.kind),
  );
  if (first !== undefined) values[first[0]] = numbered(first[1].kind, index);
  return values;
}

class SingleBroker {
  readonly #world = new SimulatedWorld({ seed: 1, onFailure: ({ error }) => this.#errors.push(String(error)) });
  readonly #errors: string[] = [];

  async start(): Promise<void> {
    const noop = (): void => undefined;
    const brokers = new SimulatedBrokers({
      world: this.#world,
      brokerCount: 1,
      properties: { 'offsets.topic.replication.factor': '1', 'default.replication.factor': '1' },
      onTelemetry: noop,
      onRegistered: noop,
      onStart: noop,
      note: noop,
      onBrokenBroker: (_, error) => this.#errors.push(String(error)),
    });
    brokers.ensureStarted(brokerId);
    await this.#world.runFor(2000);
  }

  /**
   * Sends an `api` request in which the list at `path` has `count` elements. Returns the CPU time, in milliseconds,
   * spent handling it.
   */
  async cost({ api, path }: List, count: number): Promise<number> {
    const version = latestStableVersion(api);
    const body = buildRequestWithList(api.request.fields, version, path, count);
    const { chunks } = encodeRequest(api, version, { correlationId: 1, clientId: 'growing' }, body as never);
    const { network } = this.#world.runtimeFor(clientNode);
    const to = { host: `node-${brokerId}`, port: clientPortOf(brokerId), timeoutMs: 5000 };
    const connection = await this.#world.settle(network.connect(to), 6000);
    let isDone = false;
    const markDone = (): void => {
      isDone = true;
    };
    connection.handle({ onData: markDone, onClose: markDone, onDrain: () => undefined });
    const startMs = readProcessCpuMs();
    this.#world.runtimeFor(clientNode).clock.soon(() => connection.write(chunks));
    await this.#world.runUntil(() => isDone, 60_000).catch(() => undefined);
    const tookMs = readProcessCpuMs() - startMs;
    connection.destroy();
    if (this.#errors.length > 0)
      throw new FuzzFinding(`${api.name} ${path.join('.')} × ${count}: ${this.#errors.join('; ')}`);
    return tookMs;
  }
}

/**
 * Doubles the list's length repeatedly, and throws a FuzzFinding if a doubling multiplies the CPU time by more than
 * `growthMax`. Times that are too short to compare are ignored. Returns the number of requests sent.
 */
async function checkListScaling(broker: SingleBroker, list: List): Promise<number> {
  let requestCount = 0;
  let before = Infinity;
  for (let count = firstCount; count <= countMax; count *= 2) {
    const tookMs = await broker.cost(list, count);
    requestCount++;
    if (tookMs > measurableMsMin && before > measurableMsMin / 4 && before < Infinity && tookMs > before * growthMax) {
      // Measure again, in case the machine was busy.
      const [half, fullMs] = [await broker.cost(list, count / 2), await broker.cost(list, count)];
      requestCount += 2;
      if (fullMs > half * growthMax && fullMs > measurableMsMin) {
        const label = `${list.api.name} ${list.path.join('.')}`;
        throw new FuzzFinding(
          `${label}: ${count / 2} take ${Math.round(half)} ms, ${count} take ${Math.round(fullMs)} ms`,
        );
      }
    }
    if (tookMs > measurableMsMin * 4) break;
    before = tookMs;
  }
  return requestCount;
}

export const quadraticCostFuzzTarget: FuzzTarget = {
  name: 'cost:doubled-lists',
  run: async (random: Random) => {
    const broker = new SingleBroker();
    await broker.start();
    const list = growingLists[random.below(growingLists.length)];
    return list === undefined ? 0 : checkListScaling(broker, list);
  },
};
