import type { EventEmitter } from 'node:events';

const firstPaintMsMax = 5000;

/**
 * Calls `show` once, when a hidden window has rendered its page, or else after a deadline. On Wayland, Electron may
 * never emit `ready-to-show` for a hidden window.
 */
export function afterFirstPaint(window: EventEmitter, show: () => void): void {
  const finish = (): void => {
    clearTimeout(timer);
    window.off('ready-to-show', finish);
    show();
  };
  const timer = setTimeout(finish, firstPaintMsMax).unref();
  window.on('ready-to-show', finish);
}
