// A log that was cut and written on holds one history after a power loss, whichever of its pages reached the device.

import { expect, test } from 'vitest';
import { SimulatedWorld } from '../../runtime/simulated/simulated-world.ts';
import { append, batchOf, contents, openKitLog } from './log.test-kit.ts';

const pageBytes = 4096;

/** Its batch fills a page: an old one fits exactly in the place of a new one, as records of one size do now and then. */
function pageOf(name: string): string {
  const overheadBytes = batchOf(['.'.repeat(4000)]).length - 4000;
  return name.padEnd(pageBytes - overheadBytes, '.');
}

test('a batch that was cut away never stands again before those that followed the cut', () => {
  const before = ['0:first', '1:old', '2:old'];
  const after = ['0:first', '1:new', '2:new', '3:new', '4:new'];
  for (let seed = 0; seed < 100; seed++) {
    const world = new SimulatedWorld({ seed });
    const { disk } = world.runtimeFor(1);
    disk.makeDirectory('/data');
    const log = openKitLog({ disk });
    for (const name of ['first', 'old', 'old']) append(log, [pageOf(name)]);
    log.flush();
    log.truncateTo(1);
    for (let count = 0; count < 4; count++) append(log, [pageOf('new')], {}, 1);

    world.crash(1, { torn: true });
    const opened = openKitLog({ disk: world.runtimeFor(1).disk, hadCleanShutdown: false, recoveryPoint: 1 });
    const found = contents(opened).map((line) => line.replace(/\.+$/, ''));
    expect([before.slice(0, found.length), after.slice(0, found.length)], `seed ${seed}`).toContainEqual(found);
  }
});
