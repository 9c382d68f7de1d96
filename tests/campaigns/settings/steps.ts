// Generates the changes that a user makes to one long-lived cluster. Every step is valid in every state, so fast-check
// can shrink a failing sequence by removing any of them.

import * as fc from 'fast-check';

export type Values = Record<string, string>;
export const userNames = ['alice', 'bob'];
export const passwords = ['one', 'two'];

/** The values that the form shows as well. */
export type Switches = { profile?: 'laptop' | 'kafka'; quickRejoin?: boolean; schemaRegistry?: boolean };
/** The values that options and the project file both can set. */
export type Source = {
  configs: Values;
  users: Values;
  racks?: string[];
  host?: string;
  logDirs?: number;
  controllers?: number;
  engine?: 'highwater';
} & Switches;
/** `retention` has the `retention.ms` of each topic. */
export type ProjectFile = Source & { retention: Values };
export type Flags = Source & { advertise?: string };

export type Step =
  | { kind: 'relaunch' | 'up'; flags: Flags; withFile: boolean }
  | { kind: 'killedStart'; flags: Flags; withFile: boolean; afterMs: number }
  | { kind: 'refusedStart'; field: 'engine' | 'controllers' }
  | { kind: 'killApp' | 'killBroker' | 'replicate' }
  | { kind: 'editFile'; file: ProjectFile }
  | { kind: 'editForm'; configs: Values; rack: string | undefined; address: string | undefined; switches?: Switches }
  | { kind: 'alterCluster'; configs: Values }
  | { kind: 'alterTopic'; retention: string }
  | { kind: 'setPassword'; user: string; password: string }
  | { kind: 'deleteUser'; user: string }
  | { kind: 'addBroker'; rack: string }
  | { kind: 'duplicate'; withData: boolean }
  | { kind: 'restart' | 'failedStart' | 'removeBroker' | 'checkpoint' | 'restore' | 'export' | 'reset' };

export type Life = { brokers: number; controllers?: number; steps: Step[] };

const some = <Fields>(fields: { [Name in keyof Fields]: fc.Arbitrary<Fields[Name]> }) =>
  fc.record(fields, { requiredKeys: [], noNullPrototype: true });
const optional = <Value>(value: fc.Arbitrary<Value>) => fc.option(value, { nil: undefined, freq: 2 });

/** Every retention outlasts a run, so no record may ever be missing. */
const retention = fc.constantFrom('3600000', '-1', '86400000');
const dynamicSettings = {
  'min.insync.replicas': fc.constantFrom('1', '2', '3'),
  'message.max.bytes': fc.constantFrom('2000000', '9000000'),
  'log.retention.ms': retention,
};
const configs = some({
  ...dynamicSettings,
  'log.retention.hours': fc.constantFrom('24', '720'),
  'num.partitions': fc.constantFrom('2', '7'),
});
const user = fc.constantFrom(...userNames);
const password = fc.constantFrom(...passwords);
const rack = fc.constantFrom('a', 'b', 'c');
const switches = {
  profile: fc.constantFrom('laptop', 'laptop', 'kafka'),
  quickRejoin: fc.boolean(),
  schemaRegistry: fc.boolean(),
};
const source = {
  ...switches,
  engine: fc.constant('highwater'),
  configs,
  users: some({ alice: password, bob: password }),
  racks: fc.constantFrom(['a'], ['a', 'b', 'c'], ['b', 'c']).map((racks) => [...racks]),
  host: fc.constantFrom('127.0.0.1', 'localhost'),
  logDirs: fc.constant(2),
};
const empty = { configs: {}, users: {} };
// No option turns the registry off.
const flags = some({ ...source, schemaRegistry: fc.constant(true), advertise: fc.constant('127.0.0.1') }).map(
  (given) => ({ ...empty, ...given }),
);
const file = some({
  ...source,
  controllers: fc.constantFrom(0, 1),
  retention: some({ orders: retention, payments: retention }),
}).map((given) => ({
  ...empty,
  retention: {},
  ...given,
}));

const step = fc.oneof<fc.WeightedArbitrary<Step>[]>(
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('relaunch'), flags, withFile: fc.boolean() }) },
  { weight: 3, arbitrary: fc.record({ kind: fc.constant('editFile'), file }) },
  {
    weight: 3,
    arbitrary: fc.record({
      kind: fc.constant('editForm'),
      configs,
      rack: optional(rack),
      address: optional(fc.constant('localhost')),
      switches: some(switches),
    }),
  },
  { weight: 2, arbitrary: fc.record({ kind: fc.constant('up'), flags, withFile: fc.boolean() }) },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('killedStart'), flags, withFile: fc.boolean(), afterMs: fc.nat(1500) }),
  },
  {
    weight: 1,
    arbitrary: fc.record({ kind: fc.constant('refusedStart'), field: fc.constantFrom('engine', 'controllers') }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('killApp', 'killBroker', 'replicate') }) },
  { weight: 7, arbitrary: fc.record({ kind: fc.constant('alterCluster'), configs: some(dynamicSettings) }) },
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('alterTopic'), retention }) },
  { weight: 9, arbitrary: fc.record({ kind: fc.constant('setPassword'), user, password }) },
  { weight: 6, arbitrary: fc.record({ kind: fc.constant('deleteUser'), user }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('addBroker'), rack }) },
  { weight: 1, arbitrary: fc.record({ kind: fc.constant('duplicate'), withData: fc.boolean() }) },
  {
    weight: 4,
    arbitrary: fc.record({ kind: fc.constantFrom('checkpoint', 'restore', 'restore', 'restore', 'removeBroker') }),
  },
  { weight: 3, arbitrary: fc.record({ kind: fc.constantFrom('restart', 'failedStart', 'export', 'reset') }) },
);

export const lives = (stepsMax: number): fc.Arbitrary<Life> =>
  fc.record({
    brokers: fc.constantFrom(1, 1, 1, 1, 1, 1, 1, 3),
    controllers: fc.constantFrom(0, 0, 0, 1),
    steps: fc.array(step, { maxLength: stepsMax, size: 'max' }),
  });
