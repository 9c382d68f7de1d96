// Decoded values that JSON has no type for. They are displayed and exported as strings, but filters compare them by
// their type. A decoder returns them in `DecodeResult.value`, at any depth. Pure.

import { formatDecimal } from './decimals.ts';

/** The largest scale that is accepted. A scale read from a record could otherwise produce billions of digits. */
const scaleMax = 20_000;

abstract class TypedText {
  readonly text: string;

  constructor(text: string) {
    this.text = text;
  }

  toJSON(): string {
    return this.text;
  }

  toString(): string {
    return this.text;
  }
}

/** A decimal such as "19.90". Filters compare it as an exact number. */
export class DecimalValue extends TypedText {
  /** The value is unscaled / 10^scale. Returns null if the scale is implausible. */
  static of(unscaled: bigint, scale: number): DecimalValue | null {
    if (!Number.isInteger(scale) || Math.abs(scale) > scaleMax) return null;
    const decimal = scale < 0 ? { unscaled: unscaled * 10n ** BigInt(-scale), scale: 0 } : { unscaled, scale };
    return new DecimalValue(formatDecimal(decimal));
  }
}

/**
 * A date, a time of day or both, in ISO 8601. Filters compare it as an instant if it has a time zone, and as a
 * wall-clock time otherwise.
 */
export class TimeValue extends TypedText {}

/** A Protobuf duration such as "1.5s". Filters compare it by its length. */
export class DurationValue extends TypedText {}

/**
 * A decoded message whose absent fields have default values, as in proto3. Only the fields that were written are
 * displayed, but filters also see the defaults.
 */
export class MembersWithDefaults extends Map<string, unknown> {
  readonly defaults: ReadonlyMap<string, unknown>;

  constructor(defaults: ReadonlyMap<string, unknown>) {
    super();
    this.defaults = defaults;
  }
}
