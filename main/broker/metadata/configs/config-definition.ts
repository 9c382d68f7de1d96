// The definition of a setting (type, default and valid values) and its validation, with Kafka's error messages. Values
// are always stored as text, as in the metadata log and on the wire.

export type ConfigType = 'BOOLEAN' | 'STRING' | 'INT' | 'SHORT' | 'LONG' | 'DOUBLE' | 'LIST' | 'CLASS' | 'PASSWORD';

export type ConfigDefinition = {
  readonly name: string;
  readonly type: ConfigType;
  /** The default value. Absent if the setting is required, and null if it is optional and has no default. */
  readonly default?: string | null;
  /** The valid values in Kafka's notation, such as `[0,...]`. */
  readonly validValues?: string;
  /** For a broker setting, the scope in which it can be changed dynamically. Absent if a change requires a restart. */
  readonly dynamic?: 'per-broker' | 'cluster-wide';
  /**
   * The broker setting that provides the default of this topic or group setting. If absent,
   * `findInheritedBrokerConfigName` looks for a known synonym or a broker setting of the same name.
   */
  readonly brokerDefaultFrom?: string;
  /** True for Kafka's internal settings, which DescribeConfigs lists only if they are set. */
  readonly isInternal?: boolean;
};

const integerLimits = {
  SHORT: [-32768n, 32767n],
  INT: [-2147483648n, 2147483647n],
  LONG: [-(2n ** 63n), 2n ** 63n - 1n],
} as const;

export function isSensitive(definition: ConfigDefinition): boolean {
  return definition.type === 'PASSWORD';
}

/** Splits a comma-separated setting into trimmed elements. */
export function parseListSetting(value: string): string[] {
  const text = value.trim();
  return text === '' ? [] : text.split(',').map((element) => element.trim());
}

/** Returns Kafka's error message if `value` is invalid for the setting, or null. */
export function findConfigValueError(definition: ConfigDefinition, value: string): string | null {
  return typeError(definition, value.trim()) ?? rangeError(definition, value.trim());
}

function invalidValueMessage(definition: ConfigDefinition, value: string, reason: string): string {
  return `Invalid value ${value} for configuration ${definition.name}: ${reason}`;
}

function typeError(definition: ConfigDefinition, value: string): string | null {
  switch (definition.type) {
    case 'BOOLEAN':
      return /^(true|false)$/i.test(value)
        ? null
        : invalidValueMessage(definition, value, 'Expected value to be either true or false');
    case 'SHORT':
    case 'INT':
    case 'LONG': {
      const [min, max] = integerLimits[definition.type];
      const isInteger =
        /^[+-]?\d{1,20}$/.test(value) && BigInt(value.replace('+', '')) >= min && BigInt(value.replace('+', '')) <= max;
      return isInteger ? null : invalidValueMessage(definition, value, `Not a number of type ${definition.type}`);
    }
    case 'DOUBLE':
      return value !== '' && Number.isFinite(Number(value))
        ? null
        : invalidValueMessage(definition, value, 'Not a number of type DOUBLE');
    case 'LIST':
      return parseListSetting(value).some((element) => element === '')
        ? `Configuration '${definition.name}' values must not be empty.`
        : null;
    default:
      return null;
  }
}

const throttledReplicasFormat = '[partitionId]:[brokerId],[partitionId]:[brokerId],...';

function rangeError(definition: ConfigDefinition, value: string): string | null {
  const rule = definition.validValues;
  if (rule === undefined) return null;
  if (definition.type === 'LIST') return listError(definition, value, rule);
  if (definition.type === 'STRING') return stringError(definition, value, rule);
  const except = /^\[(-?\d+),\.\.\.,(-?\d+)\] or (-?\d+)$/.exec(rule);
  if (except !== null) {
    const [, min, max, other] = except;
    const number = Number(value);
    const isValid = number === Number(other) || (number >= Number(min) && number <= Number(max));
    return isValid
      ? null
      : invalidValueMessage(definition, value, `Value must be between ${min} and ${max} or equal to ${other}`);
  }
  const range = /^\[(-?\d+),\.\.\.(?:,(-?\d+))?\]$/.exec(rule);
  if (range === null) return null;
  const [, lowerBound, upperBound] = range;
  const shown =
    definition.type === 'DOUBLE' && Number.isInteger(Number(value)) ? `${Number(value)}.0` : String(Number(value));
  if (Number(value) < Number(lowerBound))
    return invalidValueMessage(definition, shown, `Value must be at least ${lowerBound}`);
  if (upperBound !== undefined && Number(value) > Number(upperBound))
    return invalidValueMessage(definition, shown, `Value must be no more than ${upperBound}`);
  return null;
}

function choices(rule: string): string[] | null {
  const match = /^(?:\(case insensitive\) )?\[([^[\]]*)\]$/.exec(rule);
  return match === null || rule.includes('...') ? null : (match[1] ?? '').split(', ');
}

function stringError(definition: ConfigDefinition, value: string, rule: string): string | null {
  if (rule.startsWith('[latest, earliest, by_duration')) return offsetResetError(definition, value);
  const allowed = choices(rule);
  if (allowed === null) return null;
  if (rule.startsWith('(case insensitive)')) {
    const isKnown = allowed.some((choice) => choice.toUpperCase() === value.toUpperCase());
    return isKnown
      ? null
      : invalidValueMessage(definition, value, `String must be one of (case insensitive): ${allowed.join(', ')}`);
  }
  return allowed.includes(value)
    ? null
    : invalidValueMessage(definition, value, `String must be one of: ${allowed.join(', ')}`);
}

function offsetResetError(definition: ConfigDefinition, value: string): string | null {
  if (/^(latest|earliest|by_duration:P(?=.)(\d+D)?(T(?=.)(\d+H)?(\d+M)?(\d+(\.\d+)?S)?)?)$/i.test(value)) return null;
  return invalidValueMessage(
    definition,
    value,
    'Invalid value `' +
      value +
      '` for configuration ' +
      definition.name +
      ". The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.",
  );
}

function listError(definition: ConfigDefinition, value: string, rule: string): string | null {
  const elements = parseListSetting(value);
  if (rule === throttledReplicasFormat) {
    const isValid =
      elements.length === 0 ||
      (elements.length === 1 && elements[0] === '*') ||
      elements.every((element) => /^\d+:\d+$/.test(element));
    const reason = `${definition.name} must be the literal '*' or a list of replicas in the following format: ${throttledReplicasFormat}`;
    return isValid ? null : invalidValueMessage(definition, `[${elements.join(', ')}]`, reason);
  }
  if (rule === 'non-empty list') return null;
  const allowed = choices(rule);
  const unknown = allowed === null ? undefined : elements.find((element) => !allowed.includes(element));
  return unknown === undefined || allowed === null
    ? null
    : invalidValueMessage(definition, unknown, `String must be one of: ${allowed.join(', ')}`);
}

/**
 * Parses a validated numeric setting. Values outside JavaScript's safe integer range, such as Java's Long.MAX_VALUE,
 * are clamped to that range.
 */
export function parseNumberSetting(value: string): number {
  const number = Number(value.trim());
  return Math.max(-Number.MAX_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, number));
}
