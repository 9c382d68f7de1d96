import { expect, test, vi } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { JwksCache } from './web-keys.ts';

test.each([
  ['file:///etc/my%20keys.json', '/etc/my keys.json'],
  ['file:///C:/my%20keys.json', 'C:/my keys.json'],
])('a JWKS with the URL %s is read from the path %s', (url, path) => {
  const { clock, disk, network } = new SimulatedWorld({ seed: 1 }).runtimeFor(1);
  const readFile = vi.spyOn(disk, 'readFile').mockReturnValue(Buffer.from('{"keys":[]}'));
  const intervals = { refreshMs: 1000, retryBackoffMs: 100, retryBackoffMsMax: 1000 };
  new JwksCache({ clock, disk, network, url: new URL(url), ...intervals, log: () => undefined });
  expect(readFile.mock.calls).toEqual([[path]]);
});
