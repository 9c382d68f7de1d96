// `npm run campaign -- bench-idle` measures the CPU and memory of the desktop app and its three brokers: in use, left
// alone with the stage visible, and with the window hidden. It needs Linux, Electron and a build.
//
//   --other PATH   runs the built checkout of another version at the same time; the screen must be 2,880 pixels wide
//   --write-docs   writes the table to tests/campaigns/figures

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { writeFiguresToReport } from '../../support/reports.ts';
import { findProjectRoot, pause } from './clusters/cluster.ts';
import { startDesktopApp, type DesktopApp } from './desktop-app.ts';
import { listProcessTree, readCpuSeconds, readPssBytes, trackStealTime } from './processes.ts';
import { formatSamples } from './report.ts';

const settleMs = 15_000;
/** The last input is one sample old when this wait begins, and the stage rests 30 s after it. */
const untilRestMs = 22_000;
const sampleMs = 10_000;
const sampleCount = 3;
const windowSize = { width: 1440, height: 900 };

/** Returns the median and range of the percentage of a core that the app's processes use. */
async function measureCpu(app: DesktopApp, { movesPointer = false } = {}): Promise<string> {
  const tree = listProcessTree(app.pid);
  const percentages: number[] = [];
  for (let sample = 0; sample < sampleCount; sample++) {
    if (movesPointer) await app.callWindow(`webContents.sendInputEvent({ type: 'mouseMove', x: ${sample + 1}, y: 1 })`);
    const before = readCpuSeconds(tree);
    await pause(sampleMs);
    percentages.push(((readCpuSeconds(tree) - before) * 100_000) / sampleMs);
  }
  return formatSamples(percentages);
}

/** Returns the cells of one row. `position` places the windows side by side, so that none covers another. */
async function measureApp(app: DesktopApp, position: number): Promise<readonly string[]> {
  await app.callWindow(`setBounds(${JSON.stringify({ ...windowSize, x: position * windowSize.width, y: 0 })})`);
  await pause(settleMs);
  const inUse = await measureCpu(app, { movesPointer: true });
  await pause(untilRestMs);
  const leftAlone = await measureCpu(app);
  await app.waitForPage(`!document.hidden && document.querySelector('[aria-label=Stage]') !== null`);
  await app.callWindow('hide()');
  await app.waitForPage('document.hidden');
  await pause(settleMs);
  return [inUse, leftAlone, await measureCpu(app)];
}

/** PSS divides shared pages among processes, so the other app must have exited. */
async function measureMegabytes(app: DesktopApp): Promise<number> {
  await app.callWindow('show()');
  await pause(sampleMs);
  return Math.round(readPssBytes(listProcessTree(app.pid)) / 1e6);
}

function readVersion(checkout: string): string {
  return (JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { version: string }).version;
}

const { values } = parseArgs({ options: { other: { type: 'string' }, 'write-docs': { type: 'boolean' } } });
const checkouts = [...(values.other === undefined ? [] : [resolve(values.other)]), findProjectRoot()];
const describeStealTime = trackStealTime();
const rows = [
  '| % of a core, all processes | stage in use | stage left alone | window hidden | memory (PSS), MB |',
  '| - | -: | -: | -: | -: |',
];
for (const [title, flags] of Object.entries({ 'with the demo': [], 'without the demo': ['--no-demo'] })) {
  const apps: { readonly app: DesktopApp; readonly version: string }[] = [];
  try {
    for (const checkout of checkouts)
      apps.push({ version: readVersion(checkout), app: await startDesktopApp(checkout, flags) });
    const cells = await Promise.all(apps.map(({ app }, position) => measureApp(app, position)));
    for (const [position, { app, version }] of apps.entries()) {
      const memory = position === apps.length - 1 ? await measureMegabytes(app) : 'not measured';
      rows.push(`| ${version} ${title} | ${cells[position]?.join(' | ')} | ${memory} |`);
      console.error(rows.at(-1));
      await app.close();
    }
  } finally {
    await Promise.all(apps.map(({ app }) => app.close()));
  }
}
rows.push('', describeStealTime());
console.log(rows.join('\n'));
if (values['write-docs'] === true) {
  const command = `npm run campaign -- bench-idle${values.other === undefined ? '' : ' --other PATH'}`;
  writeFiguresToReport(command, rows.join('\n'), 'idle app');
}
