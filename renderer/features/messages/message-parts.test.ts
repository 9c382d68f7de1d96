import { expect, test } from 'vitest';
import type { MessageView } from '../../../main/contract/endpoints/messages.ts';
import { base64Of } from '../../../main/core/bytes.ts';
import { decoderNamed } from '../../../main/serde/decoders/schema-decoders.ts';
import { cellPreview, timestampText } from './message-parts.ts';

test('shows a timestamp that is not a valid date as a number', () => {
  expect(timestampText('1767225600123456789')).toBe('1767225600123456789');
  expect([-1, -5, 8.64e15 + 1].map(timestampText)).toEqual(['-1', '-5', '8640000000000001']);
  expect(timestampText(new Date(2026, 0, 1, 10, 0, 0, 7).getTime())).toBe('2026-01-01 10:00:00.007');
});

test('distinguishes binary data shown as hex from text with the same digits', () => {
  const line = (key: Uint8Array) => {
    const message = { key: base64Of(key), keyBytes: key.length, headers: [], internal: null };
    return cellPreview(message as unknown as MessageView, 'key', decoderNamed('auto', []));
  };
  expect(line(new Uint8Array([0, 255, 1]))).toEqual({ text: '00ff01', isHex: true });
  expect(line(new TextEncoder().encode('00ff01'))).toEqual({ text: '00ff01', isHex: false });
});
