// 64-bit base-128 varints, least significant group first, as Protobuf, Avro and Kafka write them. Values are processed
// in two 32-bit halves, which avoids a bigint for each byte. The module does no I/O.

const halfWidthBits = 32n;

/** Encodes a varint. Negative numbers take all ten bytes. */
export function encodeVarint(value: bigint): readonly number[] {
  let low = Number(BigInt.asUintN(32, value));
  let high = Number(BigInt.asUintN(32, value >> halfWidthBits));
  const bytes: number[] = [];
  while (high > 0 || low >= 0x80) {
    bytes.push((low & 0x7f) | 0x80);
    low = ((low >>> 7) | (high << 25)) >>> 0;
    high >>>= 7;
  }
  bytes.push(low);
  return bytes;
}

const bytesMax = 10;

/** Reads an unsigned varint from the bytes that `next` returns. Returns null if it is longer than ten bytes. */
export function readVarint64(next: () => number): bigint | null {
  let low = 0;
  let high = 0;
  for (let count = 0; count < bytesMax; count++) {
    const byte = next();
    const bits = byte & 0x7f;
    if (count < 4) low |= bits << (7 * count);
    else if (count > 4) high |= bits << (7 * count - 32);
    else {
      low |= bits << 28;
      high |= bits >>> 4;
    }
    if (byte < 0x80) return high === 0 ? BigInt(low >>> 0) : (BigInt(high >>> 0) << halfWidthBits) | BigInt(low >>> 0);
  }
  return null;
}
