// The errors of encoding and decoding. ProtocolError means that bytes or a value do not match the schema.
// UnsupportedVersionError means that the requested version is unavailable or lacks a field.

/** Thrown for malformed input, or for a value that cannot be encoded. */
export class ProtocolError extends Error {
  override readonly name: string = 'ProtocolError';
  /** The error message without the field path. */
  readonly detail: string;
  /**
   * The path of the field that caused the error, such as `topics[3].partitions[0].fetchOffset`. Empty if the error
   * concerns no particular field.
   */
  field = '';

  constructor(detail: string, options?: ErrorOptions) {
    super(detail, options);
    this.detail = detail;
  }

  /** Prepends one path segment as the error propagates up through the codec. */
  prependPath(step: string): this {
    this.field = this.field === '' ? step : this.field.startsWith('[') ? step + this.field : `${step}.${this.field}`;
    this.message = `${this.field}: ${this.detail}`;
    return this;
  }
}

/** The frame's length prefix is negative or larger than the limit. */
export class FrameSizeError extends ProtocolError {
  override readonly name: string = 'FrameSizeError';
  readonly sizeBytes: number;

  constructor(sizeBytes: number, frameBytesMax: number) {
    super(`frame of ${sizeBytes} bytes is outside 0 to ${frameBytesMax}`);
    this.sizeBytes = sizeBytes;
  }
}

/**
 * Thrown when the required version of a message is unavailable, or when that version cannot encode a field's value. It
 * corresponds to UNSUPPORTED_VERSION (35).
 */
export class UnsupportedVersionError extends ProtocolError {
  override readonly name: string = 'UnsupportedVersionError';
}

/** Adds a path segment to an error from a codec. RangeError and TypeError from Buffer writes become ProtocolError. */
export function addFieldPathToError(error: unknown, step: string): unknown {
  if (error instanceof ProtocolError) return error.prependPath(step);
  if (error instanceof RangeError || error instanceof TypeError) {
    return new ProtocolError(error.message, { cause: error }).prependPath(step);
  }
  return error;
}
