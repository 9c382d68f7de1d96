import { expect, test } from 'vitest';
import { seededRandom } from '../runtime/simulated/seeded-random.ts';
import { bytesOfName, nameOfBytes, shownName } from './header-name.ts';

test('round-trips arbitrary bytes through a header name', () => {
  const random = seededRandom(16, 'names');
  for (let round = 0; round < 500; round++) {
    const bytes = new Uint8Array(random.bytes(random.below(9)));
    expect(bytesOfName(JSON.parse(JSON.stringify(nameOfBytes(bytes))) as string)).toEqual(bytes);
  }
});

test('decodes valid UTF-8 and shows other bytes as escapes', () => {
  const name = nameOfBytes(Uint8Array.of(0x5a, 0xfc, 0x72, 0xc3, 0xbc, 0xff));
  expect(shownName(name)).toBe('Z\\xfcrü\\xff');
  expect(nameOfBytes(Buffer.from('trace 🌊'))).toBe('trace 🌊');
});
