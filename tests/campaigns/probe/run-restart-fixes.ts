// `npm run campaign -- restart-fixes` drills three variants of a service in each library for which the table of advice
// has code, all in one drill. It needs a build of Highwater, Maven, Python 3 and Go.
//
//   --only LIBRARY,…   selects libraries
//   --cache DIR        holds the built programs, the project file and the reports

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import type { summarizeDrill } from '../../../main/service-drill/common/reports.ts';
import { findProjectRoot } from '../benchmarks/clusters/cluster.ts';
import { buildRelays, programsDirectory } from './programs.ts';

/** `abrupt` has every defect, `early` has the fix for SIGTERM, and `fixed` also commits after its writes. */
const variants = {
  abrupt: { verdict: 'failed', staysInGroup: true },
  early: { verdict: 'failed', staysInGroup: false },
  fixed: { verdict: 'passed', staysInGroup: false },
};

const { values } = parseArgs({
  options: { only: { type: 'string' }, cache: { type: 'string', default: join(tmpdir(), 'highwater-clients') } },
});
const cache = resolve(values.cache);
const relays = Object.entries(await buildRelays({ cache, kafkaLibs: null, schemaRegistry: null }));
const services = relays
  .filter(([library]) => values.only?.split(',').includes(library) ?? true)
  .flatMap(([library, start]) =>
    Object.entries(variants).map(([variant, expected]) => {
      const name = `${library}-${variant}`;
      return { name, expected, command: [...start, '{bootstrap}', name, variant] };
    }),
  );
if (services.length === 0) throw new Error(`--only names no library of this campaign: "${values.only}"`);

const load = [process.execPath, join(programsDirectory, 'restart-fixes/orders.mjs'), '{bootstrap}'];
const topic = { partitions: 1, replicationFactor: 3 };
const file = join(cache, 'restart-fixes.yaml');
const project = {
  topics: Object.fromEntries(['orders', ...services.map(({ name }) => name)].map((name) => [name, topic])),
  services: {
    load: { command: load, traffic: true },
    ...Object.fromEntries(services.map(({ name, command }) => [name, { command }])),
  },
};
writeFileSync(file, JSON.stringify(project, null, 1));

const report = join(cache, 'restart-fixes.html');
const { stdout } = spawnSync(
  process.execPath,
  [join(findProjectRoot(), 'dist/cli/main.js'), 'drill', 'services', '--file', file, '--json', '--report', report],
  { stdio: ['ignore', 'pipe', 'inherit'], encoding: 'utf8' },
);
writeFileSync(join(cache, 'restart-fixes.json'), stdout);
const summary = JSON.parse(stdout) as ReturnType<typeof summarizeDrill>;
for (const { name, expected } of services) {
  const result = summary.services.find((each) => each.name === name);
  const isExpected =
    result?.verdict === expected.verdict && (result.derivedDeployPauseMs !== null) === expected.staysInGroup;
  if (!isExpected) process.exitCode = 1;
  console.log(`${isExpected ? 'as expected' : 'UNEXPECTED'}: ${result?.reason ?? name}`);
}
console.log(`The table of the drill is in ${report}.`);
