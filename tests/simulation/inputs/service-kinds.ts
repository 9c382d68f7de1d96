// The services that the simulation drills. Each kind defines its inputs and their handling.

import type { Random } from '../../../main/runtime/runtime.ts';

export type Input = { readonly key: string | null; readonly number: number; readonly ageMs: number };

/** The actions that are available to a service while it handles an input. */
export type Actions = {
  readonly elapsedMs: () => number;
  /** Resolves to whether the result was acknowledged. `topic` is appended to the name of the service. */
  readonly write: (key: string | null, options?: { topic?: OutputSuffix; value?: string }) => Promise<boolean>;
  /** Writes a result in a transaction, and aborts it. */
  readonly abort: (key: string | null) => Promise<unknown>;
  readonly sleep: (ms: number) => Promise<void>;
};

export const outputSuffixes = ['out', 'dlq', 'store-changelog'] as const;
type OutputSuffix = (typeof outputSuffixes)[number];

export type Behavior = {
  /** The service takes its next input when this returns or resolves. It commits what it has taken every second. */
  readonly handle: (input: Input, actions: Actions) => unknown;
  readonly keyOf?: (number: number) => string | null;
  /** The producer gives up on a result after this time. */
  readonly deliveryTimeoutMs?: number;
  readonly isTransactional?: boolean;
  readonly copiesTimestamps?: boolean;
  /** Each input has a partner with its key in a second topic, whose producer gives up during failures. */
  readonly hasPartners?: boolean;
  /** Another process writes unrelated records to the output topic. */
  readonly sharesOutput?: boolean;
};

type Kinds = Readonly<Record<string, (random: Random) => Behavior>>;

const between = (random: Random, least: number, most: number): number => least * (most / least) ** random.next();
const relay: Behavior['handle'] = ({ key }, { write }) => void write(key);
const relayIf =
  (accepts: (input: Input, elapsedMs: number) => boolean): Behavior['handle'] =>
  (input, actions) =>
    accepts(input, actions.elapsedMs()) && relay(input, actions);
const hashToUnit = (number: number): number => (Math.imul(number + 1, 0x9e3779b1) >>> 0) / 2 ** 32;
const filterByContent = (share: number): Behavior => ({ handle: relayIf(({ number }) => hashToUnit(number) >= share) });
const filter = (random: Random, share: number): Behavior['handle'] => relayIf(() => random.next() >= share);

/** Chooses inputs that only a count can compare: with the keys of a few customers, or without keys. */
function chooseCountedKeys(random: Random): Pick<Behavior, 'keyOf'> {
  const [hasKeys, keys] = [random.next() < 0.6, Math.round(between(random, 3, 100))];
  return { keyOf: () => (hasKeys ? `customer-${random.below(keys)}` : null) };
}

const withCountedKeys =
  (create: (random: Random) => Behavior) =>
  (random: Random): Behavior => ({ ...create(random), ...chooseCountedKeys(random) });

const kindsWithOwnKeys = {
  relay: (random) => ({ handle: relay, sharesOutput: random.next() < 0.5 }),
  transactions: (random) => ({
    isTransactional: true,
    handle: async ({ key }, { write, abort }) => {
      if (random.next() < 0.1) await abort(key);
      while (!(await write(key)));
    },
  }),
  filter: (random) => ({ handle: filter(random, between(random, 0.001, 0.9)) }),
  'filter by content': (random) => filterByContent(between(random, 0.2, 0.9)),
  'rare filter by content': (random) => filterByContent(between(random, 0.001, 0.05)),
  'rare filter': (random) => ({ handle: filter(random, between(random, 0.001, 0.005)) }),
  'transactional filter': (random) => {
    const share = between(random, 0.001, 0.9);
    return {
      isTransactional: true,
      handle: async ({ key }, { write }) => {
        if (random.next() >= share) while (!(await write(key)));
      },
    };
  },
  'drifting filter': (random) => {
    const [peakMs, share] = [random.below(200_000), between(random, 0.01, 0.9)];
    return { handle: relayIf((_, atMs) => random.next() >= share * (1 - Math.abs(atMs - peakMs) / 20_000)) };
  },
  'filter of bursts': (random) => {
    let left = 0;
    const accepts = (): boolean => {
      left = random.next() < 0.0015 ? 3 + random.below(20) : Math.max(0, left - 1);
      return left === 0;
    };
    return { handle: relayIf(accepts) };
  },
  'filter by age': (random) => {
    const ageMsMax = between(random, 500, 6000);
    const waits = random.next() < 0.5;
    return {
      copiesTimestamps: random.next() < 0.3,
      handle: async ({ key, ageMs }, { write }) => {
        const written = ageMs <= ageMsMax && write(key);
        if (waits) await written;
      },
    };
  },
  sampler: (random) => {
    const step = Math.round(between(random, 2, 1000));
    return { handle: relayIf(({ number }) => number % step !== 0) };
  },
  'rate limit': (random) => {
    const perSecond = between(random, 15, 40);
    let [second, count] = [0, 0];
    const accepts = (_: Input, atMs: number): boolean => {
      if (Math.floor(atMs / 1000) !== second) [second, count] = [Math.floor(atMs / 1000), 0];
      return ++count <= perSecond;
    };
    return { handle: relayIf(accepts) };
  },
  aggregation: (random) => {
    const [keys, windowMs] = [Math.round(between(random, 5, 5000)), between(random, 20, 10_000)];
    const pending = new Set<string | null>();
    return {
      keyOf: () => `customer-${random.below(keys)}`,
      handle: ({ key }, { write, sleep }) => {
        void write(key, { topic: 'store-changelog' });
        if (!pending.has(key)) void sleep(windowMs).then(() => pending.delete(key) && write(key));
        pending.add(key);
      },
    };
  },
  join: () => {
    const seen = new Set<string | null>();
    return { hasPartners: true, handle: relayIf(({ key }) => seen.has(key) || !seen.add(key)) };
  },
  'repeated keys': (random) => {
    const share = between(random, 0.001, 0.5);
    const seen = new Set<string | null>();
    return {
      keyOf: (number) => `k-${random.next() < share ? random.below(number + 1) : number}`,
      handle: relayIf(({ key }) => !seen.has(key) && seen.add(key).has(key)),
    };
  },
  'null keys': (random) => {
    const share = between(random, 0.01, 2);
    return { keyOf: (number) => (random.next() < share ? null : `k-${number}`), handle: relay };
  },
  'changed keys': () => ({ handle: ({ number }, { write }) => void write(`invoice-${number}`) }),
  'dead letters': (random) => {
    const namesInput = random.next() < 0.5;
    return {
      deliveryTimeoutMs: 2000,
      handle: ({ key }, { write }) =>
        void write(key).then(async (isWritten) => {
          const value = namesInput ? `{"failed":"${key}"}` : 'failed';
          for (let isDone = isWritten; !isDone;) isDone = await write(null, { topic: 'dlq', value });
        }),
    };
  },
  'late retries': (random) => {
    const backoffMs = between(random, 5000, 90_000);
    const write = async (key: string | null, actions: Actions): Promise<void> => {
      while (!(await actions.write(key))) await actions.sleep(backoffMs);
    };
    return { deliveryTimeoutMs: 2000, handle: ({ key }, actions) => void write(key, actions) };
  },
  slow: (random) => {
    const workMs = between(random, 50, 400);
    return { handle: ({ key }, { write, sleep }) => sleep(workMs).then(() => void write(key)) };
  },
  batches: (random) => {
    const batchMs = between(random, 1000, 60_000);
    return {
      handle: ({ key }, { write, sleep, elapsedMs }) =>
        void sleep(batchMs - (elapsedMs() % batchMs)).then(() => write(key)),
    };
  },
  'early commits': (random) => {
    const delayMs = between(random, 1000, 120_000);
    return { handle: ({ key }, { write, sleep }) => void sleep(delayMs * random.next()).then(() => write(key)) };
  },
} satisfies Kinds;

export const harmlessKinds: Kinds = {
  ...kindsWithOwnKeys,
  'counted relay': withCountedKeys(() => ({ handle: relay })),
  'counted transactions': withCountedKeys(kindsWithOwnKeys.transactions),
  'counted rare filter': withCountedKeys(kindsWithOwnKeys['rare filter']),
  'counted filter by age': withCountedKeys(kindsWithOwnKeys['filter by age']),
  'counted dead letters': withCountedKeys(kindsWithOwnKeys['dead letters']),
  'counted late retries': withCountedKeys(kindsWithOwnKeys['late retries']),
  'fan-out': () => ({ handle: ({ key }, { write }) => void Promise.all([write(key), write(key), write(key)]) }),
};

const expiringSends = (random: Random): Behavior => ({ deliveryTimeoutMs: between(random, 1000, 4000), handle: relay });

export const droppingKinds: Kinds = {
  'counted expiring sends': withCountedKeys(expiringSends),
  'expiring filter': (random) => ({ ...expiringSends(random), handle: relayIf(({ number }) => number % 3 > 0) }),
  'expiring fan-out': (random) => ({
    ...expiringSends(random),
    handle: ({ key }, { write }) => void Promise.all([write(key), write(key), write(key)]),
  }),
  'expiring sends': (random) => ({
    deliveryTimeoutMs: between(random, 1000, 4000),
    sharesOutput: random.next() < 0.3,
    handle: ({ key, number }, { write }) => {
      void write(key, { topic: 'store-changelog' });
      void write(key, { topic: number % 10 === 0 ? 'dlq' : 'out' });
    },
  }),
  'expiring awaited sends': (random) => ({
    deliveryTimeoutMs: between(random, 1000, 4000),
    handle: ({ key }, { write }) => write(key),
  }),
};
