// The drill steps that inject faults: one per fault kind, with the settings from core/faults/fault-kinds.ts.

import * as v from 'valibot';
import { type FaultParameter, faultKindNames, faultKindDefinition } from '../../core/faults/fault-kinds.ts';
import type { FaultDirection, FaultKind } from '../../core/faults/faults.ts';
import { faultStepName, type menuNames, slowDownMs } from '../../core/faults/menu-faults.ts';
import {
  durationSchema,
  parseDurationMs,
  signedDurationSchema,
  brokerOrRackSchema,
  brokersSchema,
} from './drill-values.ts';
import {
  advanced,
  choice,
  commonErrors,
  commonRequests,
  field,
  withWords,
  type FormGroup,
  type FormWords,
} from './form-words.ts';

/** A fault step of a drill file, before its broker roles (such as "leader of orders-0") are resolved. */
export type FaultStep = {
  readonly kind: FaultKind;
  readonly brokers: readonly string[];
  /** The peers whose connections to `brokers` are affected. If the list is empty, `defaultPeerForFault` chooses them. */
  readonly from: readonly string[];
  readonly direction: FaultDirection;
  readonly amounts: Readonly<Record<string, unknown>>;
};

type StepSchema = v.GenericSchema<unknown, FaultStep>;
/** Converts a fault kind to its step name in YAML, for example `disk-full` to `diskFull`. */
type CamelCase<Kind extends string> = Kind extends `${infer First}-${infer Rest}`
  ? `${First}${Capitalize<CamelCase<Rest>>}`
  : Kind;
type StepName<Kind extends string> = Kind extends keyof typeof menuNames ? (typeof menuNames)[Kind] : CamelCase<Kind>;

const target = field('Target', brokersSchema);
const peer = withWords(brokerOrRackSchema, { words: ['brokers', 'clients'] });
const from = advanced('Other side', v.optional(v.union([peer, v.array(peer)])));
const direction = advanced('Direction', v.optional(v.picklist(['both', 'in', 'out']), 'both'), {
  optionLabels: { both: 'Both ways', in: 'To the target', out: 'From the target' },
});
const targetSchemas = {
  link: { of: target, from, direction },
  message: { to: target, from },
  requests: { of: target },
  disk: { of: target },
  clock: { of: target },
};

const api = { label: 'Request', suggestions: commonRequests };
const client = { label: 'Only for client id', isAdvanced: true };
/** The builder's words for each fault step and for each of its settings. */
const stepWords: Readonly<Record<FaultKind, readonly [FormGroup, string, Readonly<Record<string, FormWords>>]>> = {
  cut: ['Faults', 'Cut off', {}],
  refuse: ['Network', 'Refuse connections', {}],
  flap: ['Network', 'Flap a link', { every: { label: 'Interval', initial: '2s' } }],
  delay: ['Network', 'Delay traffic', { by: { label: 'Delay', initial: '200ms' }, jitter: { label: 'Jitter' } }],
  loss: ['Network', 'Lose packets', { percent: { label: 'Packet loss', hint: '%', initial: 10 } }],
  bandwidth: [
    'Network',
    'Limit bandwidth',
    { bytesPerSecond: { label: 'Bandwidth', hint: 'bytes per second', initial: 100_000 } },
  ],
  hold: [
    'Network',
    'Hold a message',
    {
      api,
      client,
      message: { label: 'Message to hold', optionLabels: { request: 'The request', answer: 'The response' } },
      for: { label: 'Hold for at most' },
    },
  ],
  error: [
    'Faults',
    'Fail requests',
    {
      api,
      code: { label: 'Error', suggestions: commonErrors },
      topic: { label: 'Only for topic', isAdvanced: true },
      client,
      count: { label: 'Number of requests', fallback: 'until healed' },
      fail: {
        label: 'Moment',
        isAdvanced: true,
        optionLabels: { request: 'Before it takes effect', response: 'After it took effect' },
      },
    },
  ],
  'disk-full': ['Disk and clock', 'Fill the disk', { freeBytes: { label: 'Space left', hint: 'bytes' } }],
  'slow-disk': [
    'Disk and clock',
    'Slow the disk',
    { by: { label: 'Delay per sync', initial: '500ms' }, write: { label: 'Delay per write' } },
  ],
  'disk-error': [
    'Disk and clock',
    'Fail the disk',
    {
      on: { label: 'Operations', hint: 'all, if none is listed', valueLabel: 'Operation' },
      path: { label: 'Only paths that contain', isAdvanced: true },
    },
  ],
  'clock-skew': [
    'Disk and clock',
    'Skew the clock',
    {
      by: { label: 'Offset', hint: 'negative sets it back', initial: '30s' },
      rate: { label: 'Speed', hint: 'times as fast' },
    },
  ],
};

export const faultSteps = Object.fromEntries(
  faultKindNames.map((kind) => [faultStepName(kind), choice(stepWords[kind][0], stepWords[kind][1], stepSchema(kind))]),
) as Readonly<Record<StepName<FaultKind>, StepSchema>>;

/** The items of the broker menu that are a fault kind with preset settings. */
export const presetFaultSteps: Readonly<Record<'cutClientsOff' | 'slowDown', StepSchema>> = {
  cutClientsOff: choice(
    'Faults',
    'Cut clients off',
    withShortForm(v.strictObject({ of: target, direction }), (given) => toStep('cut', { ...given, from: 'clients' })),
  ),
  slowDown: choice(
    'Faults',
    'Slow down',
    withShortForm(
      v.strictObject({
        ...settingsOf('delay'),
        by: field('Delay', v.optional(durationSchema), { fallback: `${slowDownMs.delayMs}ms` }),
      }),
      (given) => {
        const preset = given['by'] === undefined ? { by: slowDownMs.delayMs, jitter: slowDownMs.jitterMs } : {};
        return toStep('delay', { from: ['brokers', 'clients'], ...preset, ...given });
      },
    ),
  ),
};

/** Lists the YAML settings that are specific to a fault kind, as Markdown for docs/DRILLS.md. */
export function formatFaultStepSettings(kind: FaultKind): string {
  return Object.values(faultKindDefinition(kind).amounts)
    .map(({ setting }) => `\`${setting}\``)
    .join(' ');
}

function stepSchema(kind: FaultKind): StepSchema {
  const { amounts, requiresAnyParameter } = faultKindDefinition(kind);
  const parameters = Object.values(amounts);
  const settings = v.pipe(
    v.strictObject(settingsOf(kind)),
    v.check(
      (given: Readonly<Record<string, unknown>>) =>
        requiresAnyParameter !== true || parameters.some(({ setting }) => setting in given),
      `it needs ${parameters.map(({ setting }) => setting).join(' or ')}`,
    ),
    v.transform((given) => toStep(kind, given)),
  );
  const needsNone = requiresAnyParameter !== true && parameters.every(({ otherwise }) => otherwise !== undefined);
  return needsNone ? withShortForm(v.strictObject(settingsOf(kind)), (given) => toStep(kind, given)) : settings;
}

/** If a fault has no required settings, its step can name just the target, as in `diskFull: broker 1`. */
function withShortForm(
  settings: v.StrictObjectSchema<v.ObjectEntries, undefined>,
  convert: (given: Readonly<Record<string, unknown>>) => FaultStep,
): StepSchema {
  const shortForm = v.pipe(
    brokersSchema,
    v.transform((brokers) => convert({ of: brokers })),
  );
  const longForm = v.pipe(settings, v.transform(convert));
  return {
    ...v.union([shortForm, longForm]),
    '~run': (dataset, config) => {
      const { value } = dataset;
      const hasSettings = typeof value === 'object' && value !== null && !Array.isArray(value);
      return (hasSettings ? longForm : shortForm)['~run'](dataset, config);
    },
  };
}

/** Returns the schemas of a fault step's settings as they are written in YAML, for example a duration as `10s`. */
function settingsOf(kind: FaultKind): v.ObjectEntries {
  const { on, amounts, requiresAnyParameter = false } = faultKindDefinition(kind);
  const entries = Object.values(amounts).map((amount) => {
    const { otherwise } = amount;
    const schema = withWords(parameterSchema(amount), {
      isOneOf: requiresAnyParameter,
      ...(typeof otherwise === 'string' || typeof otherwise === 'number' ? { fallback: String(otherwise) } : {}),
      ...stepWords[kind][2][amount.setting],
    });
    return [amount.setting, otherwise === undefined ? schema : v.optional(schema)];
  });
  return { ...targetSchemas[on], ...(Object.fromEntries(entries) as v.ObjectEntries) };
}

function parameterSchema(amount: FaultParameter): v.GenericSchema {
  switch (amount.form) {
    case 'text':
      return v.pipe(v.string(), v.minLength(1));
    case 'word':
      return v.picklist(amount.words);
    case 'words':
      return v.pipe(v.array(v.picklist(amount.words)), v.minLength(1));
    case 'number': {
      const { unit, least, most } = amount;
      if (unit === 'ms') return least < 0 ? signedDurationSchema : durationSchema;
      if (unit === 'bytes' || unit === 'count') return v.pipe(v.number(), v.integer(), v.minValue(least));
      const scale = unit === 'percent' ? 100 : 1;
      return v.pipe(v.number(), v.minValue(least * scale), v.maxValue(most * scale));
    }
  }
}

function toStep(kind: FaultKind, given: Readonly<Record<string, unknown>>): FaultStep {
  const amounts = Object.entries(faultKindDefinition(kind).amounts).map(([name, amount]) => {
    const written = given[amount.setting];
    return [name, written === undefined ? amount.otherwise : valueOf(amount, written)];
  });
  return {
    kind,
    brokers: [given['of'] ?? given['to']].flat() as string[],
    from: given['from'] === undefined ? [] : ([given['from']].flat() as string[]),
    direction: (given['direction'] ?? 'both') as FaultDirection,
    amounts: Object.fromEntries(amounts) as Record<string, unknown>,
  };
}

function valueOf(amount: FaultParameter, written: unknown): unknown {
  if (amount.form !== 'number') return written;
  if (amount.unit === 'ms') return parseDurationMs(written as string | number);
  return amount.unit === 'percent' ? (written as number) / 100 : written;
}
