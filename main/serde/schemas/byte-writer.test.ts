import { expect, test } from 'vitest';
import { seededRandom } from '../../runtime/simulated/seeded-random.ts';
import { ByteWriter } from './byte-writer.ts';

function zigzag(value: bigint): number[] {
  const bytes = [];
  let rest = value < 0n ? -2n * value - 1n : 2n * value;
  for (; rest >= 128n; rest /= 128n) bytes.push(Number(rest % 128n) + 128);
  return [...bytes, Number(rest)];
}

test('writes zigzag varints on both sides of every power of two', () => {
  for (let bits = 0n; bits < 63n; bits++) {
    for (const value of [-1n, 0n, 1n].flatMap((step) => [2n ** bits + step, -(2n ** bits) + step])) {
      const out = new ByteWriter();
      out.zigzag(value);
      expect([...out.toBytes()], `${value}`).toEqual(zigzag(value));
    }
  }
});

test('writes Avro strings of any length and alphabet, and pooled results do not overwrite each other', () => {
  const random = seededRandom(1, 'avro strings');
  const others = ['a', '\x7f', '\x80', 'é', '\u0100', '😀', '\ud800'];
  const letters = () => 'x'.repeat(random.below(random.below(50) === 0 ? 20_000 : 50));
  const texts = Array.from({ length: 2000 }, () => `${letters()}${others[random.below(others.length)]}${letters()}`);
  const out = new ByteWriter();
  const written = texts.map((text) => {
    out.truncate(0);
    out.avroString(text);
    return out.toPooledBytes();
  });
  const expected = texts.map((text) =>
    Buffer.concat([Buffer.from(zigzag(BigInt(Buffer.byteLength(text)))), Buffer.from(text)]),
  );
  expect(expected.findIndex((bytes, index) => !bytes.equals(written[index] ?? Buffer.of()))).toBe(-1);
});

test.each([0, 127, 128, 16_383, 16_384])('a reserved byte is replaced with the length %i', (length) => {
  const [patched, direct] = [new ByteWriter(), new ByteWriter()];
  const contents = Uint8Array.from({ length }, (_, index) => index);
  patched.byte(0);
  patched.bytes(contents);
  patched.replaceWithVarint(0, length);
  direct.varint(length);
  direct.bytes(contents);
  expect(patched.toBytes().toHex()).toBe(direct.toBytes().toHex());
});
