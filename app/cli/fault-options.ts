// Defines the options and help of `highwater fault add`, and converts the options into a fault. Most of this is derived
// from the table of fault kinds.

import {
  type FaultParameter,
  faultKindNames,
  makeFault,
  type NumericFaultParameter,
  faultKindDefinition,
  defaultPeerForFault,
} from '../../main/core/faults/fault-kinds.ts';
import type { Fault, FaultDirection, FaultKind, FaultPeer } from '../../main/core/faults/faults.ts';
import { findMeantName } from '../../main/core/text/closest-name.ts';
import { slowDownMs, toCommandWord } from '../../main/core/faults/menu-faults.ts';
import { flagOption, valueOption, type OptionValues, type ParsedArguments } from './parse-options.ts';
import { UsageError } from './usage.ts';

/**
 * `fault add` also accepts `power-loss`. It is not in the table of fault kinds, because it is a one-off action that
 * leaves no active fault to heal.
 */
const powerLoss = 'power-loss';

type FaultKindArgument = FaultKind | typeof powerLoss;

/** The words of the app's broker menu, each with its kind of fault and its default options. */
const menuWords = new Map<string, readonly [FaultKindArgument, Readonly<Record<string, string>>]>([
  ['cut-off', ['cut', {}]],
  ['cut-clients-off', ['cut', { peer: 'clients' }]],
  ['slow-down', ['delay', { peer: 'everyone', ms: String(slowDownMs.delayMs), jitter: String(slowDownMs.jitterMs) }]],
  ['fail-requests', ['error', {}]],
  ['power-off', [powerLoss, {}]],
]);

/** Every word that `fault add` accepts. */
export const faultWords = [...faultKindNames, powerLoss, ...menuWords.keys(), 'freeze'];

/** Adds the default options of a menu word, such as the delay of `slow-down`. */
export function withMenuDefaults<Parsed extends FaultArguments>(name: string, parsed: Parsed): Parsed {
  // The default jitter belongs to the default delay, and could exceed a delay that the user gives.
  const defaults = Object.entries(menuWords.get(toCommandWord(name))?.[1] ?? {}).filter(
    ([option]) => option !== 'jitter' || !('ms' in parsed.values),
  );
  return { ...parsed, values: { ...Object.fromEntries(defaults), ...parsed.values } };
}

const targetOptionSynopses = {
  link: ['--peer PEER', '--direction both|in|out'],
  message: ['--peer PEER'],
  requests: [],
  disk: [],
  clock: [],
} as const;

/** The options that only some kinds of faults take. `faultKindsHelp` explains them kind by kind. */
export const faultKindOptions = {
  peer: valueOption('PEER', `add: for ${kindsWith('peer')}`),
  direction: valueOption('both|in|out', `add: for ${kindsWith('direction')}`),
  ...Object.fromEntries(
    faultKindNames
      .flatMap((kind) => Object.values(faultKindDefinition(kind).amounts))
      .map((amount) => [amount.option, valueOption(placeholderOf(amount), `add: for ${kindsWith(amount.option)}`)]),
  ),
  torn: flagOption(`add: for ${powerLoss}`),
};

type FaultArguments = ParsedArguments<OptionValues<typeof faultKindOptions>>;

/** Returns the value of a fault's parameter. The table of fault kinds defines both the option and this lookup. */
function parameterValue({ values }: FaultArguments, { option }: FaultParameter): string | undefined {
  return (values as Readonly<Record<string, string | undefined>>)[option];
}

function kindsWith(option: string): string {
  return faultKindNames.filter((kind) => optionNames(kind).includes(option)).join(', ');
}

/** Lists each fault kind with its options and its effect. */
export const faultKindsHelp = [
  'Kinds of faults:',
  ...faultKindNames.map((kind) => formatHelpEntry(kind, faultKindSynopsis(kind), faultKindDefinition(kind).does)),
  formatHelpEntry(
    powerLoss,
    '[--torn]',
    'kills the process and discards the data that it has not synced, but none of an earlier process; takes --broker 1,2 or all',
  ),
  `  The broker menu's words work too: freeze, ${[...menuWords.keys()].join(', ')}.`,
  '  PEER is the ID of a broker, brokers, clients or everyone. Directions are relative to the broker: in is incoming traffic.',
].join('\n');

/** Returns a fault kind's synopsis, such as `--ms N [--jitter N] [--peer …]`, for the help and the manual. */
export function faultKindSynopsis(kind: FaultKind): string {
  const { on, amounts, requiresAnyParameter } = faultKindDefinition(kind);
  const kindOptions = Object.values(amounts).map((amount) => {
    // Show signed values as `--option=N`, because the parser rejects a negative number that is a separate argument.
    const isSigned = amount.form === 'number' && amount.least < 0;
    const option = `--${amount.option}${isSigned ? '=' : ' '}${placeholderOf(amount)}`;
    return amount.otherwise === undefined || requiresAnyParameter === true ? option : `[${option}]`;
  });
  const target = targetOptionSynopses[on].map((option) => `[${option}]`);
  return [kindOptions.join(requiresAnyParameter === true ? ' and/or ' : ' '), ...target]
    .filter((each) => each !== '')
    .join(' ');
}

/**
 * Parses the name of a fault kind. Throws UsageError if the kind is unknown or does not accept one of the given
 * options.
 */
export function parseFaultKind(name: string, parsed: FaultArguments): FaultKindArgument {
  const known: readonly FaultKindArgument[] = [...faultKindNames, powerLoss];
  const kind = menuWords.get(toCommandWord(name))?.[0] ?? known.find((each) => each === toCommandWord(name));
  if (kind === undefined) {
    const near = findMeantName(name, faultWords);
    throw new UsageError(
      `there is no fault "${name}"${near === null ? `; valid kinds: ${known.join(', ')}` : `; did you mean ${near}?`}`,
    );
  }
  // Reject options that belong to other fault kinds, because they would be ignored silently.
  const kindOptions = kind === powerLoss ? ['torn'] : optionNames(kind);
  const allowed = ['cluster', 'data', 'json', 'yes', 'broker', ...kindOptions];
  const foreign = Object.keys(parsed.values).find((each) => !allowed.includes(each));
  if (foreign === undefined) return kind;
  const allowedOptions = ['broker', ...kindOptions].map((each) => `--${each}`).join(', ');
  throw new UsageError(`fault ${kind} does not take --${foreign}; it takes ${allowedOptions}`);
}

export function buildFaultFromOptions(kind: FaultKind, brokerId: number, parsed: FaultArguments): Fault {
  const { amounts, requiresAnyParameter } = faultKindDefinition(kind);
  const kindOptions = Object.entries(amounts);
  if (requiresAnyParameter === true && kindOptions.every(([, amount]) => parameterValue(parsed, amount) === undefined))
    throw new UsageError(`fault ${kind} needs ${kindOptions.map(([, { option }]) => `--${option}`).join(' or ')}`);
  const values = kindOptions.map(([name, amount]) => [
    name,
    parseParameterValue(kind, amount, parameterValue(parsed, amount)),
  ]);
  const target = { brokerId, peer: parsePeer(kind, parsed), direction: parseDirection(parsed) };
  return makeFault(kind, target, Object.fromEntries(values));
}

function formatHelpEntry(kind: string, options: string, does: string): string {
  return `  ${kind.padEnd(12)}${options}\n${' '.repeat(14)}${does}`;
}

function optionNames(kind: FaultKind): readonly string[] {
  const { on, amounts } = faultKindDefinition(kind);
  const target = { link: ['peer', 'direction'], message: ['peer'], requests: [], disk: [], clock: [] }[on];
  return [...Object.values(amounts).map(({ option }) => option), ...target];
}

function placeholderOf(amount: FaultParameter): string {
  switch (amount.form) {
    case 'number':
      return 'N';
    case 'text':
      return amount.placeholder;
    case 'word':
      return amount.words.join('|');
    case 'words':
      return amount.words.join(',');
  }
}

function parseParameterValue(kind: FaultKind, amount: FaultParameter, given: string | undefined): unknown {
  if (given === undefined) {
    if (amount.otherwise !== undefined) return amount.otherwise;
    throw new UsageError(`fault ${kind} needs --${amount.option} ${placeholderOf(amount)}`);
  }
  switch (amount.form) {
    case 'number':
      return parseNumericParameter(amount, given);
    case 'text':
      return given;
    case 'word':
      if (amount.words.includes(given)) return given;
      throw new UsageError(`--${amount.option} must be ${amount.words.join(' or ')}, not "${given}"`);
    case 'words': {
      const words = given.split(',');
      const invalidWord = words.find((each) => !amount.words.includes(each));
      if (invalidWord === undefined) return words;
      throw new UsageError(
        `--${amount.option} takes ${amount.words.join(', ')}, separated by commas, not "${invalidWord}"`,
      );
    }
  }
}

function parseNumericParameter({ option, unit }: NumericFaultParameter, given: string): number {
  if (!/^-?\d+(\.\d+)?$/.test(given)) throw new UsageError(`--${option} must be a number, not "${given}"`);
  return unit === 'percent' ? Number(given) / 100 : Number(given);
}

function parsePeer(kind: FaultKind, parsed: FaultArguments): FaultPeer {
  const given = parsed.values.peer;
  if (given === undefined) return defaultPeerForFault(kind);
  if (given === 'brokers' || given === 'clients' || given === 'everyone') return given;
  if (/^\d+$/.test(given)) return Number(given);
  throw new UsageError(`--peer must be a broker's id, brokers, clients or everyone, not "${given}"`);
}

function parseDirection(parsed: FaultArguments): FaultDirection {
  const given = parsed.values.direction ?? 'both';
  if (given === 'both' || given === 'in' || given === 'out') return given;
  throw new UsageError(`--direction must be both, in or out (as the broker sees it), not "${given}"`);
}
