// Classes for decoded values that have no JSON type, such as decimals and times. They are displayed and exported as
// strings, but message filters compare them as numbers or times. Decoders can return them anywhere inside
// `DecodeResult.value`. The module does no I/O.

import { formatDecimal } from './decimals.ts';

/**
 * The largest scale that `DecimalValue.of` accepts. Without a limit, a corrupt scale in a record could produce billions
 * of digits.
 */
const scaleMax = 20_000;

export abstract class TypedText {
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
  /**
   * Creates a decimal with the value `unscaled / 10^scale`. Returns null unless `scale` is an integer within
   * ±`scaleMax`.
   */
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

/** A Protobuf duration such as "1.5s". Message filters compare it as an amount of time. */
export class DurationValue extends TypedText {}

/**
 * A decoded Protobuf message, together with the default values of its fields. The map holds only the fields that were
 * written. Message filters use `defaults` for the others.
 */
export class DecodedProtoMessage extends Map<string, unknown> {
  readonly defaults: ReadonlyMap<string, unknown>;

  constructor(defaults: ReadonlyMap<string, unknown>) {
    super();
    this.defaults = defaults;
  }
}
