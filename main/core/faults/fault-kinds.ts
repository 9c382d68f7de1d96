// Defines each kind of fault and its parameters. Validation schemas, command-line options, help, drill steps, limits,
// descriptions and docs/DRILLS.md are all derived from these definitions. The module does no I/O.

import type {
  ErrorResponseFault,
  Fault,
  FaultDirection,
  FaultKind,
  FaultOf,
  FaultPeer,
  FaultTarget,
} from './faults.ts';

type FaultParameters<F extends Fault> = Omit<F, 'kind' | 'sockets' | keyof FaultTarget>;

type ParameterBase<T> = {
  /** The command-line option, without leading dashes. */
  readonly option: string;
  /** The parameter's name in the YAML of a drill (a scripted failure scenario), such as `by` for a delay. */
  readonly setting: string;
  /** The default value, or undefined if the parameter is required. */
  readonly otherwise?: T;
};
export type NumericFaultParameter = ParameterBase<number | null> & {
  readonly form: 'number';
  /**
   * The parameter's unit. In YAML files, 'ms' values are written as durations such as `10s`. 'percent' values are
   * entered in percent and stored as fractions.
   */
  readonly unit: 'ms' | 'percent' | 'bytes' | 'count' | 'times';
  readonly least: number;
  readonly most: number;
  /** The parameter's name in out-of-range error messages. */
  readonly name: string;
};
type TextParameter<T> = ParameterBase<T> & { readonly form: 'text'; readonly placeholder: string };
type ChoiceParameter<T> = ParameterBase<T> & { readonly form: 'word'; readonly words: readonly T[] };
type ChoiceListParameter<T> = ParameterBase<readonly T[]> & { readonly form: 'words'; readonly words: readonly T[] };

type ParameterFor<T> = [T] extends [number | null]
  ? NumericFaultParameter
  : [T] extends [readonly (infer Word)[]]
    ? ChoiceListParameter<Word>
    : [string] extends [T]
      ? TextParameter<T>
      : ChoiceParameter<T>;

export type FaultParameter =
  | NumericFaultParameter
  | TextParameter<string | null>
  | ChoiceParameter<string>
  | ChoiceListParameter<string>;

/**
 * The phrases that name the affected broker, its peers and the traffic between them. They are inserted into sentences
 * such as "Cut broker 1 off from the other brokers".
 */
type StepPhrases = {
  readonly broker: string;
  readonly others: string;
  /** The affected traffic, as a phrase such as "traffic from broker 1 to broker 2". */
  readonly traffic: string;
  readonly isBothWays: boolean;
};

type FaultKindRow<F extends Fault> = {
  /**
   * The target of the fault. 'link' is the traffic between a broker and a peer, in one or both directions. 'message'
   * is a single request from a peer, or its response.
   */
  readonly on: F extends { direction: FaultDirection }
    ? 'link'
    : F extends { peer: FaultPeer }
      ? 'message'
      : 'requests' | 'disk' | 'clock';
  /** Describes the effect, for the help text and docs/DRILLS.md. */
  readonly does: string;
  readonly amounts: {
    readonly [Name in keyof FaultParameters<F>]-?: ParameterFor<Exclude<FaultParameters<F>[Name], undefined>>;
  };
  /** If true, the user must give at least one of the fault's optional parameters. */
  readonly requiresAnyParameter?: boolean;
  /**
   * Describes the active fault. The text is appended to the name of the broker or link, as in `broker 1 ↔ broker 2
   * cut`.
   */
  state(amounts: FaultParameters<F>): string;
  /** Returns an imperative sentence for the fault, such as "Fill the disk of broker 2". */
  step(amounts: FaultParameters<F>, words: StepPhrases): string;
} & (F extends { direction: FaultDirection }
  ? {
      /** A short label for a link that has this fault, such as `+200 ms`. */
      cell(amounts: FaultParameters<F>): string;
    }
  : unknown);

const longestMs = 600_000;
const durationParameter = (
  option: string,
  setting: string,
  name: string,
  limits: Partial<NumericFaultParameter> = {},
): NumericFaultParameter => ({
  form: 'number',
  unit: 'ms',
  option,
  setting,
  least: 0,
  most: longestMs,
  name: `${name} in ms`,
  ...limits,
});

export const faultKinds: { readonly [K in FaultKind]: FaultKindRow<FaultOf<K>> } = {
  cut: {
    on: 'link',
    does: 'traffic stalls and new connections time out; once healed, buffered data is delivered in order',
    amounts: {},
    state: () => 'cut',
    step: (_, { broker, others, traffic, isBothWays }) =>
      isBothWays ? `Cut ${broker} off from ${others}` : `Drop ${traffic}`,
    cell: () => 'cut',
  },
  refuse: {
    on: 'link',
    does: 'open connections are reset, and new ones fail at once',
    amounts: {},
    state: () => 'refuses connections',
    step: (_, { broker, others }) => `Refuse connections between ${broker} and ${others}`,
    cell: () => 'refused',
  },
  flap: {
    on: 'link',
    does: 'alternates between cut and connected every N ms, starting with cut',
    // The flap interval has a lower limit, because shorter intervals would be indistinguishable from timer jitter.
    amounts: { everyMs: durationParameter('ms', 'every', 'the interval of a flapping link', { least: 10 }) },
    state: ({ everyMs }) => `flaps every ${everyMs} ms`,
    step: ({ everyMs }, { traffic }) => `Cut and restore ${traffic} every ${formatFaultDuration(everyMs)}`,
    cell: ({ everyMs }) => `flaps ${formatFaultDuration(everyMs)}`,
  },
  delay: {
    on: 'link',
    does: 'everything arrives later, in order; a new connection takes a round trip',
    amounts: {
      delayMs: durationParameter('ms', 'by', 'the delay'),
      jitterMs: durationParameter('jitter', 'jitter', 'the jitter', { otherwise: 0 }),
    },
    state: ({ delayMs, jitterMs }) => `delayed by ${delayMs} ms${jitterMs > 0 ? ` ± ${jitterMs} ms` : ''}`,
    step: ({ delayMs }, { traffic }) => `Delay ${traffic} by ${formatFaultDuration(delayMs)}`,
    cell: ({ delayMs }) => `+${delayMs} ms`,
  },
  loss: {
    on: 'link',
    does: "lost segments are sent again after TCP's timeout (200 ms, doubling), and everything behind them waits",
    amounts: {
      share: {
        form: 'number',
        unit: 'percent',
        option: 'percent',
        setting: 'percent',
        least: 0,
        // Packet loss is limited to 99 %. For 100 %, use a `cut` fault.
        most: 0.99,
        name: 'the percentage of lost segments',
      },
    },
    state: ({ share }) => `loses ${formatRounded(share * 100)} % of segments`,
    step: ({ share }, { traffic }) => `Lose ${formatRounded(share * 100)} % of ${traffic}`,
    cell: ({ share }) => `−${formatRounded(share * 100)} %`,
  },
  bandwidth: {
    on: 'link',
    does: 'one bandwidth limit, shared by all connections on the link',
    amounts: {
      bytesPerSecond: bytesParameter('bytes-per-second', 'bytesPerSecond', 'the bandwidth in bytes per second', 1),
    },
    state: ({ bytesPerSecond }) => `limited to ${bytesText(bytesPerSecond)}/s`,
    step: ({ bytesPerSecond }, { traffic }) => `Limit ${traffic} to ${bytesPerSecond} bytes/s`,
    cell: ({ bytesPerSecond }) => `${bytesText(bytesPerSecond)}/s`,
  },
  hold: {
    on: 'message',
    does: 'holds the next matching message until it is released (`heal`), dropped (`drop`) or N ms have passed',
    amounts: {
      api: { form: 'text', placeholder: 'NAME', option: 'api', setting: 'api' },
      clientId: { form: 'text', placeholder: 'ID', option: 'client', setting: 'client', otherwise: null },
      message: {
        form: 'word',
        words: ['request', 'answer'],
        option: 'message',
        setting: 'message',
        otherwise: 'request',
      },
      forMs: durationParameter('ms', 'for', 'how long a message is held', { least: 100, otherwise: 30_000 }),
    },
    state: () => 'held',
    step: ({ api, message, forMs }, { broker, others }) =>
      `Hold ${message === 'answer' ? 'the response to ' : ''}the next ${api} from ${others} to ${broker} for up to ${formatFaultDuration(forMs)}`,
  },
  error: {
    on: 'requests',
    does: 'responds to client requests with this error code, N times or until healed',
    amounts: {
      api: { form: 'text', placeholder: 'NAME', option: 'api', setting: 'api' },
      code: { form: 'text', placeholder: 'NAME', option: 'code', setting: 'code' },
      topic: { form: 'text', placeholder: 'T', option: 'topic', setting: 'topic', otherwise: null },
      clientId: { form: 'text', placeholder: 'ID', option: 'client', setting: 'client', otherwise: null },
      count: {
        form: 'number',
        unit: 'count',
        option: 'count',
        setting: 'count',
        least: 1,
        most: 1_000_000_000,
        name: 'the number of requests',
        otherwise: null,
      },
      fail: { form: 'word', words: ['request', 'response'], option: 'fail', setting: 'fail', otherwise: 'request' },
    },
    state: (fault) => `fails ${failedRequestsText(fault)}`,
    step: (fault, { broker }) => `Make ${broker} fail ${failedRequestsText(fault)}`,
  },
  'disk-full': {
    on: 'disk',
    does: 'files stop growing after N more bytes; the last write is truncated',
    amounts: { freeBytes: { ...bytesParameter('free-bytes', 'freeBytes', 'the free bytes', 0), otherwise: 0 } },
    state: ({ freeBytes }) => `disk full${freeBytes > 0 ? ` after ${bytesText(freeBytes)} more` : ''}`,
    step: ({ freeBytes }, { broker }) =>
      `Fill the disk of ${broker}${freeBytes > 0 ? `: ${bytesText(freeBytes)} left` : ''}`,
  },
  'slow-disk': {
    on: 'disk',
    does: 'syncs and writes take longer; the metadata quorum adapts its timeouts',
    amounts: {
      syncMs: durationParameter('sync-ms', 'by', 'the sync delay', { otherwise: 0 }),
      writeMs: durationParameter('write-ms', 'write', 'the write delay', { otherwise: 0 }),
    },
    requiresAnyParameter: true,
    state: ({ syncMs, writeMs }) => `slow disk: sync + ${syncMs} ms${writeMs > 0 ? `, write + ${writeMs} ms` : ''}`,
    step: ({ syncMs, writeMs }, { broker }) => {
      const slower = [
        ...(syncMs > 0 ? [`each sync takes ${formatFaultDuration(syncMs)} more`] : []),
        ...(writeMs > 0 ? [`each write takes ${formatFaultDuration(writeMs)} more`] : []),
      ];
      return `Slow the disk of ${broker}: ${slower.join(', ')}`;
    },
  },
  'disk-error': {
    on: 'disk',
    does: 'these operations fail with an I/O error, on all files or on those whose path contains PART',
    amounts: {
      operations: {
        form: 'words',
        words: ['read', 'write', 'sync'],
        option: 'on',
        setting: 'on',
        otherwise: ['read', 'write', 'sync'],
      },
      path: { form: 'text', placeholder: 'PART', option: 'path', setting: 'path', otherwise: null },
    },
    state: ({ operations, path }) => `I/O errors on ${operations.join(', ')}${path === null ? '' : ` of …${path}…`}`,
    step: ({ operations, path }, { broker }) =>
      `Fail every ${operations.join(' and ')} on the disk of ${broker}${path === null ? '' : ` where the path contains "${path}"`}`,
  },
  'clock-skew': {
    on: 'clock',
    does: 'the wall clock is N ms off, or runs N times as fast; timers use the monotonic clock',
    amounts: {
      offsetMs: durationParameter('offset-ms', 'by', 'the offset of the clock', {
        least: -100 * 365 * 86_400_000,
        most: 100 * 365 * 86_400_000,
        otherwise: 0,
      }),
      rate: {
        form: 'number',
        unit: 'times',
        option: 'rate',
        setting: 'rate',
        least: 0,
        most: 1000,
        name: 'the rate of the clock',
        otherwise: 1,
      },
    },
    requiresAnyParameter: true,
    state: ({ offsetMs, rate }) => {
      const offset =
        offsetMs === 0 ? [] : [`${formatRounded(Math.abs(offsetMs) / 1000)} s ${offsetMs < 0 ? 'behind' : 'ahead'}`];
      return `clock ${[...offset, ...(rate === 1 ? [] : [`${formatRounded(rate)} times as fast`])].join(', ') || 'exact'}`;
    },
    step: ({ offsetMs, rate }, { broker }) => {
      const jump = `Set the clock of ${broker} ${offsetMs < 0 ? 'back' : 'forward'} by ${formatFaultDuration(Math.abs(offsetMs))}`;
      if (rate === 1) return jump;
      const pace = `${formatRounded(rate)} times as fast`;
      return offsetMs === 0 ? `Let the clock of ${broker} run ${pace}` : `${jump} and let it run ${pace}`;
    },
  },
};

export const faultKindNames = Object.keys(faultKinds) as readonly FaultKind[];

/** An entry of `faultKinds` with loosely typed parameters, for code that handles every fault kind in the same way. */
export type FaultKindDefinition = {
  readonly on: 'link' | 'message' | 'requests' | 'disk' | 'clock';
  readonly does: string;
  readonly amounts: Readonly<Record<string, FaultParameter>>;
  readonly requiresAnyParameter?: boolean;
  state(amounts: unknown): string;
  step(amounts: unknown, words: StepPhrases): string;
};

export function faultKindDefinition(kind: FaultKind): FaultKindDefinition {
  return faultKinds[kind] as unknown as FaultKindDefinition;
}

/**
 * Builds a fault from parameters known only at run time. The caller must ensure that `amounts` holds the parameters of
 * this fault kind.
 */
export function makeFault(kind: FaultKind, target: FaultTarget, amounts: Readonly<Record<string, unknown>>): Fault {
  const { brokerId, peer, direction } = target;
  const { on } = faultKinds[kind];
  return {
    kind,
    brokerId,
    ...(on === 'link' || on === 'message' ? { peer } : {}),
    ...(on === 'link' ? { direction } : {}),
    ...amounts,
  } as unknown as Fault;
}

export function defaultPeerForFault(kind: FaultKind): FaultPeer {
  return faultKinds[kind].on === 'message' ? 'everyone' : 'brokers';
}

/** `parameter` is the invalid field of the fault. */
export type FaultProblem = { readonly parameter: string; readonly message: string };

/** Returns a problem if a numeric parameter is invalid or a list parameter is empty, and null otherwise. */
export function findFaultParameterError(fault: Fault): FaultProblem | null {
  for (const [name, amount] of Object.entries(faultKindDefinition(fault.kind).amounts)) {
    const value = (fault as Readonly<Record<string, unknown>>)[name];
    if (amount.form === 'words' && (value as readonly string[]).length === 0)
      return { parameter: name, message: `a ${fault.kind} needs at least one of ${amount.words.join(', ')}` };
    if (amount.form !== 'number') continue;
    if (amount.otherwise === null && (value === null || value === undefined)) continue;
    if (amount.unit === 'count' && !Number.isInteger(value))
      return { parameter: name, message: `${amount.name} must be a whole number, not ${String(value)}` };
    const { least, most } = amount;
    const format = (stored: unknown): string =>
      amount.unit === 'percent' && typeof stored === 'number'
        ? String(Number((stored * 100).toPrecision(12)))
        : String(stored);
    // The range check is negated as a whole, so that it also rejects NaN and undefined.
    if (!((value as number) >= least && (value as number) <= most))
      return {
        parameter: name,
        message: `${amount.name} must be ${format(least)} to ${format(most)}, not ${format(value)}`,
      };
  }
  return null;
}

/** Returns a phrase such as "3 Produce requests for orders with NOT_ENOUGH_REPLICAS". */
function failedRequestsText({ api, code, topic, clientId, count, fail }: FaultParameters<ErrorResponseFault>): string {
  const isResponse = fail === 'response';
  return [
    typeof count === 'number' ? `${count} ${api}` : api,
    `${isResponse ? 'response' : 'request'}${count === 1 ? '' : 's'}`,
    ...(typeof clientId === 'string' ? [`${isResponse ? 'to' : 'from'} ${clientId}`] : []),
    ...(typeof topic === 'string' ? [`for ${topic}`] : []),
    `with ${code}`,
  ].join(' ');
}

function bytesParameter(option: string, setting: string, name: string, min: number): NumericFaultParameter {
  return { form: 'number', unit: 'bytes', option, setting, least: min, most: Number.MAX_SAFE_INTEGER, name };
}

export function formatFaultDuration(milliseconds: number): string {
  return milliseconds >= 1000 ? `${Number((milliseconds / 1000).toFixed(1))} s` : `${milliseconds} ms`;
}

function bytesText(count: number): string {
  if (count >= 1_000_000) return `${formatRounded(count / 1_000_000)} MB`;
  return count >= 1000 ? `${formatRounded(count / 1000)} kB` : `${count} B`;
}

/** Rounds to at most two decimal places. */
function formatRounded(value: number): string {
  return String(Math.round(value * 100) / 100);
}
