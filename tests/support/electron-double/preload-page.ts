// Runs the app's preload script in the Electron test double. As in a sandboxed window, the script runs before the
// page's scripts, can require only `electron`, and passes copies of values to the page. Context isolation is not
// simulated: the script shares the page's globals.

/**
 * Wraps a preload script's source for injection into a page. `names` gives the hidden globals that carry IPC messages
 * from the page (`send`) and to the page (`deliver`).
 */
export function wrapPreloadScript(source: string, names: { send: string; deliver: string }): string {
  return `(${runPreload.toString()})(${JSON.stringify(names)}, function (require, module, exports) {${source}\n});`;
}

type Names = { readonly send: string; readonly deliver: string };
type Preload = (require: (name: string) => unknown, module: object, exports: object) => void;

/** This function is serialized into the page, so it must not reference anything outside itself. */
function runPreload(names: Names, preload: Preload): void {
  type Scope = Record<string, unknown> & { top: unknown };
  const page = globalThis as unknown as Scope;
  const send = page[names.send] as (channel: string, args: unknown[]) => void;
  Reflect.deleteProperty(page, names.send);
  // As in Electron, the preload script does not run in subframes.
  if (page.top !== page) return;

  const listeners = new Map<string, ((event: object, ...args: unknown[]) => void)[]>();
  const ipcRenderer = {
    on: (channel: string, listen: () => void) =>
      void listeners.set(channel, [...(listeners.get(channel) ?? []), listen]),
    send: (channel: string, ...args: unknown[]) => send(channel, structuredClone(args)),
  };
  Object.defineProperty(page, names.deliver, {
    value: (channel: string, args: unknown[]) => {
      for (const listen of listeners.get(channel) ?? []) listen({}, ...args);
    },
  });

  const cross = (value: unknown): unknown => {
    if (typeof value === 'function') {
      const called = value as (...args: unknown[]) => unknown;
      return (...args: unknown[]) => cross(called(...args.map(cross)));
    }
    if (value instanceof Promise) {
      const lose = (reason: unknown): never => {
        throw cross(reason);
      };
      return value.then(cross, lose);
    }
    if (value instanceof Error) return new Error(value.message);
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(cross);
    if (Object.getPrototypeOf(value) === Object.prototype) {
      return Object.freeze(Object.fromEntries(Object.entries(value).map(([key, each]) => [key, cross(each)])));
    }
    return structuredClone(value);
  };
  const contextBridge = {
    exposeInMainWorld: (key: string, api: unknown) =>
      Object.defineProperty(page, key, { value: cross(api), enumerable: true }),
  };
  const require = (name: string): unknown => {
    if (name !== 'electron') throw new Error(`a sandboxed preload can't require ${name}`);
    // Chromium does not reveal paths, so the page uploads its files here.
    return { contextBridge, ipcRenderer, webUtils: { getPathForFile: () => '' } };
  };
  const module = { exports: {} };
  preload(require, module, module.exports);
}
