// Holds the cards, lanes, figures and headlines of every frame to the clients' own accounts, and to each other.

import { mergePeriods } from '../../../../main/results/episodes/periods.ts';
import type { Write } from '../../statements/writers.ts';
import type { Screen, ScreenTruth, ShownClient } from '../screens/watch-screens.ts';

/** A frame is built from the brokers' reports, which are up to this old. */
const reportAgeMsMax = 600;
/** No card may look healthy once a record has waited this long. */
const noticedMs = 3000;
/** The headline must be amber this long after a crash. It covers the session and the judge's interval. */
const namedMs = 15_000;

/** Returns false if the frame's statement about the client is false. */
type Rule = (client: ShownClient, screen: Screen, truth: ScreenTruth) => boolean;

function parseDuration(text: string | null): number | null {
  const [, value, unit] = /([\d.]+)\s(ms|s)\b/.exec(text ?? '') ?? [];
  return value === undefined ? null : Number(value) * (unit === 's' ? 1000 : 1);
}

const findPausedMs = ({ state }: ShownClient): number | null =>
  state.word === 'paused' ? parseDuration(state.text) : null;

const listWriters = ({ role, name }: ShownClient, { writers }: ScreenTruth) =>
  writers.filter(({ plan }) => role === 'producer' && (plan.clientId || 'No client id') === name);

const endOf = ({ doneMs, outcome }: Write): number => (outcome === 'pending' ? Infinity : doneMs);

/** Returns the periods in which a client had a record waiting: unacknowledged, or acknowledged and not fetched. */
function listTrueWaits(client: ShownClient, truth: ScreenTruth): { fromMs: number; toMs: number }[] {
  if (client.role === 'producer')
    return listWriters(client, truth).flatMap(({ writes }) =>
      writes.map((each) => ({ fromMs: each.sentMs, toMs: endOf(each) })),
    );
  const reader = truth.readers.find(({ plan }) => plan.groupId === client.name);
  const writes = truth.writers.flatMap(({ plan, writes: own }) => (plan.topic === reader?.plan.topic ? own : []));
  return writes
    .filter(({ id }) => truth.stored.has(id))
    .map(({ partition, sentMs, doneMs }) => {
      const fetch = reader?.fetches.find(
        (each) =>
          each.atMs >= sentMs &&
          (partition ?? each.partition) === each.partition &&
          each.atMs >= doneMs - reportAgeMsMax,
      );
      return { fromMs: client.state.word === 'paused' ? sentMs : doneMs, toMs: fetch?.atMs ?? Infinity };
    });
}

const waitsByTruth = new WeakMap<ScreenTruth, Map<string, ReturnType<typeof listTrueWaits>>>();

function recallTrueWaits(client: ShownClient, truth: ScreenTruth) {
  const known = waitsByTruth.get(truth) ?? new Map<string, ReturnType<typeof listTrueWaits>>();
  const key = `${client.role} ${client.name} ${client.state.word === 'paused'}`;
  const waits = known.get(key) ?? listTrueWaits(client, truth);
  waitsByTruth.set(truth, known.set(key, waits));
  return waits;
}

const isWaitWord = (word: string): boolean => word === 'paused' || word === 'obstructed';

export const screenRules = {
  'a paused client has records waiting for that long': (client, { atMs }, truth) => {
    const pausedMs = findPausedMs(client);
    if (pausedMs === null || pausedMs < 2 * reportAgeMsMax) return true;
    const waits = recallTrueWaits(client, truth).filter(({ fromMs, toMs }) => toMs - fromMs >= 100);
    const padded = waits.map(({ fromMs, toMs }) => ({ fromMs: fromMs - reportAgeMsMax, toMs: toMs + reportAgeMsMax }));
    return mergePeriods(padded).some(({ fromMs, toMs }) => fromMs <= atMs - pausedMs && atMs <= (toMs ?? Infinity));
  },
  'a client whose records wait does not look healthy': (client, { atMs, isReplayed }, truth) => {
    if (client.state.tone !== 'plain' || atMs > truth.crash.atMs) return true;
    // No broker sees the first write of a producer that was resting when its leader failed.
    const isSteady = listWriters(client, truth).every(
      ({ plan }) => plan.intervalMs <= 200 && plan.script === undefined,
    );
    if (!isSteady || (client.role === 'group' && !isReplayed)) return true;
    // KafkaJS retries each send by itself, so an old record can wait in the client while newer ones are acknowledged.
    const isServed = listWriters(client, truth).some(({ writes }) =>
      writes.some(
        ({ partition, outcome, doneMs }) =>
          partition === null && outcome === 'acknowledged' && Math.abs(doneMs - atMs) <= reportAgeMsMax,
      ),
    );
    const isWaiting = recallTrueWaits(client, truth).some(
      ({ fromMs, toMs }) => fromMs < atMs - noticedMs && toMs > atMs + reportAgeMsMax,
    );
    return isServed || !isWaiting;
  },
  'a card counts no more lost records than were lost': (client, _screen, truth) => {
    const writes = listWriters(client, truth).flatMap((each) => each.writes);
    const { lostCount = 0 } = client.state;
    return (
      lostCount === 0 ||
      lostCount <= writes.filter(({ id, outcome }) => outcome === 'acknowledged' && !truth.stored.has(id)).length
    );
  },
  'a client with a bar does not look healthy': ({ bar, state }) =>
    bar === null || state.tone !== 'plain' || state.word === 'stopped',
  'a waiting client has a bar': ({ bar, state }, { isReplayed }) =>
    // The live stage shows the loss of a leader at once, whether or not the client turns out to need it.
    bar !== null || !(isReplayed ? isWaitWord(state.word) : state.word === 'paused'),
  'a card states no longer wait than its figure': (client) =>
    (findPausedMs(client) ?? 0) <= (parseDuration(client.waited) ?? Infinity),
  'the headline states the wait on the card': (client, { ongoing }) => {
    const pausedMs = findPausedMs(client);
    const isNamed = client.role === 'producer' && ongoing.includes(`“${client.name}” have been`);
    return !isNamed || pausedMs === null || pausedMs === parseDuration(ongoing.slice(ongoing.lastIndexOf('”')));
  },
  'a replay does not doubt what its result knows': ({ state }, { isReplayed }) =>
    !isReplayed || !/maybe|lost its leader/i.test(state.text),
  'the headline is amber only for a service in trouble': ({ name, state }, { alarming, atMs }, { crash }) =>
    !alarming?.includes(name) || (state.tone !== 'plain' && name === crash.groupId && atMs >= crash.atMs),
  'the headline is amber for a consumer that crashed': ({ name }, { alarming, atMs }, { crash }) =>
    name !== crash.groupId || atMs < crash.atMs + namedMs || alarming?.includes(name) === true,
} satisfies Record<string, Rule>;

export type ScreenRule = keyof typeof screenRules;

/** Returns the first false statement for each rule and client, live and replayed. */
export function checkScreens(screens: readonly Screen[], truth: ScreenTruth): { rule: string; statement: string }[] {
  const problems = new Map<string, { rule: string; statement: string }>();
  for (const screen of screens) {
    for (const client of screen.clients) {
      for (const [rule, holds] of Object.entries<Rule>(screenRules)) {
        const key = `${rule} ${client.role} ${client.name} ${screen.isReplayed}`;
        if (problems.has(key) || holds(client, screen, truth)) continue;
        const when = `${screen.isReplayed ? 'Replayed' : 'Live'} at ${Math.round(screen.atMs - truth.failedMs)} ms`;
        const shown = `"${client.state.text}", the bar ${client.bar} and the figure ${client.waited}`;
        problems.set(key, {
          rule,
          statement: `${when}, ${client.role} ${client.name} has ${shown}. ${screen.ongoing}`,
        });
      }
    }
  }
  return [...problems.values()];
}
