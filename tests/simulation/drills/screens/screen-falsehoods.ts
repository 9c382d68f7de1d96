// Falsifies one statement of a real frame for each rule of `check-screens.ts`.

import { assertDefined } from '../../../../main/core/assert.ts';
import type { WitnessUnderTest } from '../../../support/planted-falsehoods.ts';
import { checkScreens, type ScreenRule, screenRules } from '../witnesses/check-screens.ts';
import { type Screen, type ScreenTruth, type ShownClient, watchScreens } from './watch-screens.ts';

type Falsehood = {
  readonly description: string;
  /** The last statement that matches is falsified. */
  readonly matches: (client: ShownClient, screen: Screen, truth: ScreenTruth) => boolean;
  readonly client?: Partial<ShownClient>;
  readonly screen?: (client: ShownClient) => Partial<Screen>;
};

const writing = { tone: 'plain', word: 'writing', text: '20 records/s' } as const;
const longPause = { tone: 'degraded', word: 'paused', text: 'Paused for 50.0 s' } as const;
const isPaused = ({ role, state, waited }: ShownClient): boolean =>
  role === 'producer' && state.word === 'paused' && waited !== null;
const isHealthy = ({ role, state }: ShownClient): boolean => role === 'producer' && state.word === 'writing';

const falsehoods: Readonly<Record<ScreenRule, Falsehood>> = {
  'a paused client has records waiting for that long': {
    description: 'a pause of a producer that writes',
    matches: isHealthy,
    client: { state: longPause },
  },
  'a client whose records wait does not look healthy': {
    description: 'a rate on the card of a paused producer',
    matches: (client, { atMs }, { writers, repairedMs }) =>
      isPaused(client) &&
      atMs < repairedMs - 1000 &&
      writers.every(({ plan }) => plan.clientId !== client.name || plan.intervalMs <= 200),
    client: { state: writing },
  },
  'a card counts no more lost records than were lost': {
    description: 'an invented loss',
    matches: isHealthy,
    client: { state: { tone: 'lost', word: 'lost records', text: '9,000 lost', lostCount: 9000 } },
  },
  'a client with a bar does not look healthy': {
    description: 'a bar below a healthy card',
    matches: isHealthy,
    client: { bar: 'no leader' },
  },
  'a waiting client has a bar': {
    description: 'a blank lane below a paused card',
    matches: isPaused,
    client: { bar: null },
  },
  'a card states no longer wait than its figure': {
    description: 'a figure that lags behind its card',
    matches: isPaused,
    client: { waited: '1 ms' },
  },
  'the headline states the wait on the card': {
    description: 'another duration in the headline',
    matches: isPaused,
    screen: ({ name }) => ({ ongoing: `Writes from “${name}” have been paused for 50.0 s.` }),
  },
  'a replay does not doubt what its result knows': {
    description: 'a doubt in a replay',
    matches: (client, { isReplayed }) => isReplayed && isPaused(client),
    client: { state: { tone: 'degraded', word: 'obstructed', text: 'Maybe paused' } },
  },
  'the headline is amber only for a service in trouble': {
    description: 'a warning about a healthy producer',
    matches: isHealthy,
    screen: ({ name }) => ({ alarming: [name] }),
  },
  'the headline is amber for a consumer that crashed': {
    description: 'a green headline above a crashed consumer',
    matches: ({ name }, _screen, { crash }) => name === crash.groupId,
    screen: () => ({ alarming: [] }),
  },
};

/** This seed freezes a broker, at which steady producers wait for seconds. */
const seed = 1;
let watched: ReturnType<typeof watchScreens> | undefined;

export const screenWitness: WitnessUnderTest = {
  name: 'cards, lanes, figures and headlines',
  rules: Object.keys(screenRules),
  falsehoods: Object.entries(falsehoods).map(([rule, falsehood]) => ({
    rule,
    description: falsehood.description,
    async plant() {
      const { screens, truth } = await (watched ??= watchScreens(seed));
      const statements = screens.flatMap((screen) => screen.clients.map((client) => ({ screen, client })));
      const found = statements.findLast((each) => falsehood.matches(each.client, each.screen, truth));
      const { screen, client } = assertDefined(found, 'a statement to falsify');
      const falsified = { ...screen, ...falsehood.screen?.(client), clients: [{ ...client, ...falsehood.client }] };
      const listRules = (each: Screen): string[] => checkScreens([each], truth).map((problem) => problem.rule);
      return { truthRejectedBy: listRules(screen), falsehoodRejectedBy: listRules(falsified) };
    },
  })),
};
