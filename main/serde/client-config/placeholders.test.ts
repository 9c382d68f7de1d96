import { expect, test } from 'vitest';
import { isPlaceholder } from './placeholders.ts';

test.each(['YOUR_API_KEY', 'your-password', 'MY_PASSWORD'])('%s is a placeholder', (value) => {
  expect(isPlaceholder(value)).toBe(true);
});

test.each(['my-user', 'my_password'])('%s is a real value', (value) => {
  expect(isPlaceholder(value)).toBe(false);
});
