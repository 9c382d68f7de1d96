import { expect, test } from 'vitest';
import { parseWindowPlacement, restoreWindowBounds } from './window-bounds.ts';

const laptop = { x: 0, y: 0, width: 1440, height: 900 };
const external = { x: 1440, y: -200, width: 2560, height: 1440 };
const placementAt = (x: number, y: number, width = 1280, height = 800) => ({
  bounds: { x, y, width, height },
  maximized: false,
});

test('restores the saved bounds', () => {
  expect(restoreWindowBounds(placementAt(1600, -100), [laptop, external])).toEqual({
    x: 1600,
    y: -100,
    width: 1280,
    height: 800,
  });
});

test('ignores saved window bounds that are no longer on any screen', () => {
  expect(restoreWindowBounds(placementAt(1600, -100), [laptop])).toBeNull();
  expect(restoreWindowBounds(placementAt(100, 890), [laptop])).toBeNull();
  expect(restoreWindowBounds(placementAt(1400, 10), [laptop])).toBeNull();
  expect(restoreWindowBounds(null, [laptop])).toBeNull();
});

test('shrinks a window that is larger than all connected screens together', () => {
  expect(restoreWindowBounds(placementAt(0, 0, 2560, 1400), [laptop])).toEqual(laptop);
  expect(restoreWindowBounds(placementAt(20, 0, 2560, 850), [laptop])).toEqual({
    x: 0,
    y: 0,
    width: 1440,
    height: 850,
  });
  expect(restoreWindowBounds(placementAt(1600, 0, 2560, 1400), [laptop])).toBeNull();
  const both = placementAt(100, 0, 3000, 850);
  expect(restoreWindowBounds(both, [laptop, external])).toEqual(both.bounds);
});

test('enforces the minimum window size', () => {
  expect(restoreWindowBounds(placementAt(0, 0, 10, 10), [laptop])).toEqual({ x: 0, y: 0, width: 900, height: 600 });
});

test('rejects malformed stored bounds', () => {
  expect(parseWindowPlacement({ bounds: { x: 1, y: 2, width: 3, height: 4 }, maximized: true })).toEqual({
    bounds: { x: 1, y: 2, width: 3, height: 4 },
    maximized: true,
  });
  for (const invalidPlacement of [null, 1, {}, { bounds: null }, { bounds: { x: 'a', y: 0, width: 1, height: 1 } }])
    expect(parseWindowPlacement(invalidPlacement)).toBeNull();
});
