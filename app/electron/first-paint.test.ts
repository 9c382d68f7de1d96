import { EventEmitter } from 'node:events';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { afterFirstPaint } from './first-paint.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('shows the window as soon as its page has rendered, and not again at the deadline', () => {
  const [window, show] = [new EventEmitter(), vi.fn<() => void>()];
  afterFirstPaint(window, show);
  window.emit('ready-to-show');
  expect(show).toHaveBeenCalledOnce();
  vi.runAllTimers();
  expect(show).toHaveBeenCalledOnce();
});

test('shows the window after five seconds without ready-to-show, and ignores a late event', () => {
  const [window, show] = [new EventEmitter(), vi.fn<() => void>()];
  afterFirstPaint(window, show);
  vi.advanceTimersByTime(4999);
  expect(show).not.toHaveBeenCalled();
  vi.advanceTimersByTime(1);
  expect(show).toHaveBeenCalledOnce();
  window.emit('ready-to-show');
  expect(show).toHaveBeenCalledOnce();
});
