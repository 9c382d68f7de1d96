import { expect, test } from 'vitest';
import { toSaveOptions } from './save-options.ts';

test('the first filter of a Save dialog has the extension of the proposed name', () => {
  expect(toSaveOptions('shop.orders.csv').filters?.[0]).toEqual({ name: 'CSV file', extensions: ['csv'] });
  expect(toSaveOptions('orders').filters).toEqual([{ name: 'All files', extensions: ['*'] }]);
});
