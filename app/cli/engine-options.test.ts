// Tests how `up --file` treats paths outside a project's repository, and the cluster of another project.

import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { commands } from './command-table.ts';
import { confirmOnTerminal } from './confirm-risks.ts';
import { parseEngineOptions } from './engine-options.ts';
import { resolveDataDir } from './options.ts';
import { parseArguments } from './parse-options.ts';
import { confirmReview } from './review-risks.ts';
import { listSavedClusters } from './target/saved-clusters.ts';
import { listRisks, type RiskSources } from '../../main/cluster/risks/list-risks.ts';
import { reviewOnce } from '../../main/project/risk-review.ts';

let root = '';
beforeEach(() => {
  root = realpathSync.native(mkdtempSync(join(tmpdir(), 'engine-options-')));
  vi.stubEnv('HIGHWATER_HOME', join(root, 'home'));
  vi.stubEnv('HIGHWATER_DATA', '');
  write('outside/private.txt', 'private');
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(root, { recursive: true });
});

function write(path: string, text: string): string {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
  return join(root, path);
}

/** Parses the options of a start. `answer` is typed at the prompt, or null if there is no terminal. */
async function start(file: string, answer: string | null, ...args: string[]) {
  const ask = vi.fn((_question: string) => Promise.resolve(answer));
  const parsed = parseArguments(['--file', file, ...args], commands.up);
  const dataDir = resolveDataDir(parsed, join(root, 'usual', 'default'));
  const options = await parseEngineOptions(parsed, dataDir, confirmOnTerminal({ ask }));
  const { claim, launch } = options.project ?? {};
  return { ...options, claim, warnings: launch?.warnings ?? [], question: ask.mock.calls[0]?.[0] ?? null };
}

/** Leaves the files behind that a started cluster with the name `backend` would. */
function saveCluster(owner: unknown): void {
  write('home/backend/node-1/meta.properties', '');
  if (owner !== null) write('home/backend/highwater/origin.json', JSON.stringify(owner));
}

describe('paths', () => {
  const seeded = (path: string) => `name: backend\ntopics: { copy: { seed: ${path} } }`;

  test('a script gets a warning with the resolved path, and a terminal is asked first', async () => {
    const file = write('shop/highwater.yaml', seeded('../outside/private.txt'));
    const text = `topic copy publishes ${join(root, 'outside', 'private.txt')}, which is outside`;
    expect((await start(file, null)).warnings).toEqual([expect.stringContaining(text)]);
    await expect(start(file, '')).rejects.toThrow('the cluster was not started');
    expect((await start(file, '', '--yes', '--ephemeral')).question).toBeNull();
    expect((await start(file, 'y')).question).toContain(text);
  });

  test('a script needs --yes to publish an outside file on a cluster that other machines can reach', async () => {
    const file = write('shop/highwater.yaml', seeded('../outside/private.txt'));
    await expect(start(file, null, '--advertise', 'laptop.example')).rejects.toThrow('your secrets');
  });

  test('a path that was confirmed in version 0.9 is not asked for again', async () => {
    const file = write('shop/highwater.yaml', seeded('../outside/private.txt'));
    saveCluster({
      file,
      checksum: '',
      confirmedAccess: [`topic copy publishes ${join(root, 'outside', 'private.txt')}`],
    });
    expect((await start(file, 'n')).question).toBeNull();
  });

  test('a confirmed path is not asked for again, but a new one is', async () => {
    const file = write('shop/highwater.yaml', seeded('../outside/private.txt'));
    saveCluster((await start(file, null)).claim?.owner);
    const confirmed = await start(file, 'y');
    expect(confirmed.question).not.toBeNull();
    saveCluster(confirmed.claim?.owner);
    expect((await start(file, 'y')).question).toBeNull();
    write('shop/highwater.yaml', seeded(write('outside/other.txt', '')));
    expect((await start(file, 'y')).question).toContain('other.txt');
  });

  test("any path in the repository is allowed, except for the version control system's own files", async () => {
    write('shop/.git/config', '');
    write('shop/data/orders.txt', '');
    const allowed = await start(write('shop/dev/highwater.yaml', seeded('../data/orders.txt')), '');
    expect(allowed).toMatchObject({ question: null, warnings: [] });
    const { question } = await start(write('shop/dev/highwater.yaml', seeded('../.git/config')), 'y');
    expect(question).toContain('version control data');
  });

  test('a symbolic link that leads out of the repository counts as its target', async () => {
    const file = write('shop/highwater.yaml', seeded('data/private.txt'));
    symlinkSync(join(root, 'outside'), join(root, 'shop', 'data'), 'junction');
    expect((await start(file, 'y')).question).toContain(join(root, 'outside', 'private.txt'));
  });

  test.each(['metadata.log.dir', 'ssl.keystore.location', 'listener.name.ssl.ssl.truststore.location'])(
    'the broker setting %s is checked too',
    async (name) => {
      const path = join(root, 'outside', 'new');
      const file = write('shop/highwater.yaml', `cluster: { configs: { ${name}: '${path}' } }`);
      expect((await start(file, 'y')).question).toContain(`${path}, which is outside`);
    },
  );
});

describe('programs and providers', () => {
  const withEngine = () => write('shop/highwater.yaml', 'name: backend\ncluster: { engine: apache-kafka@./kafka }');

  test('a script needs --yes for an engine path, and a terminal is still asked afterwards', async () => {
    await expect(start(withEngine(), null)).rejects.toMatchObject({
      message: expect.stringContaining(`the Java code in ${join(root, 'shop', 'kafka')}`),
      advice: expect.stringContaining('--yes'),
    });
    await expect(start(withEngine(), 'n')).rejects.toThrow('the cluster was not started');
    expect((await start(withEngine(), null, '--yes')).engine).toContain('kafka');
  });

  test('a script runs the programs of a drill, but not its config providers', async () => {
    const review = (sources: RiskSources) =>
      confirmReview(
        () => reviewOnce(listRisks(sources), 'apache-kafka'),
        () => Promise.resolve(false),
      );
    await review({ engine: `apache-kafka@${write('kafka.jar', 'one')}` });
    await expect(review({ configs: { 'config.providers.file.class': 'a.Provider' } })).rejects.toThrow('your secrets');
  });

  test('an acceptance ends when a jar changes, but not when a log is added', async () => {
    write('shop/kafka/libs/kafka.jar', 'one');
    expect((await start(withEngine(), 'y')).question).toContain('Java code');
    write('shop/kafka/logs/server.log', '');
    expect((await start(withEngine(), 'n')).question).toBeNull();
    write('shop/kafka/libs/kafka.jar', 'two');
    expect((await start(withEngine(), 'y')).question).toContain('Java code');
  });

  test('a Java class is asked about only once the chosen engine can load it', async () => {
    const file = write('shop/highwater.yaml', 'name: backend\ncluster: { configs: { metric.reporters: a.Plugin } }');
    expect((await start(file, 'n')).question).toBeNull();
    expect((await start(file, 'y', '--engine', 'apache-kafka')).question).toContain('a.Plugin');
    expect((await start(withEngine(), 'n', '--engine', 'highwater')).question).toBeNull();
  });

  test('a temporary cluster remembers an answer in the home directory, for one file and one content', async () => {
    const ask = async (file: string, answer: string | null) => {
      const { question, dataDir } = await start(file, answer, '--ephemeral');
      rmSync(dataDir, { recursive: true });
      return question;
    };
    write('shop/kafka/libs/kafka.jar', 'one');
    await expect(ask(withEngine(), null)).rejects.toThrow('your secrets');
    expect(await ask(withEngine(), 'y')).toContain('Java code');
    expect(await ask(withEngine(), 'n')).toBeNull();
    expect(readdirSync(join(root, 'shop')).sort()).toEqual(['highwater.yaml', 'kafka']);
    expect(listSavedClusters()).toEqual({ clusters: [], damaged: [] });
    expect(await ask(write('shop/other.yaml', 'cluster: { engine: apache-kafka@./kafka }'), 'y')).not.toBeNull();
    write('shop/kafka/libs/kafka.jar', 'two');
    expect(await ask(withEngine(), 'y')).toContain('Java code');
  });

  test('a drill does not run a jar that is replaced while its prompt waits', async () => {
    const risks = listRisks({ engine: `apache-kafka@${write('kafka.jar', 'one')}` });
    const confirm = async () => Boolean(write('kafka.jar', 'two'));
    await expect(confirmReview(() => reviewOnce(risks, 'apache-kafka'), confirm)).rejects.toThrow('a program changed');
  });

  test('a jar that is replaced while the prompt waits does not run', async () => {
    write('shop/kafka/libs/kafka.jar', 'one');
    const ask = async () => {
      write('shop/kafka/libs/kafka.jar', 'two');
      return 'y';
    };
    const parsed = parseArguments(['--file', withEngine()], commands.up);
    await expect(
      parseEngineOptions(parsed, join(root, 'usual', 'default'), confirmOnTerminal({ ask })),
    ).rejects.toThrow('a program changed');
  });

  test('the prompt names a config provider and the file that it reads', async () => {
    const configs = {
      'config.providers': 'file',
      'config.providers.file.class': 'org.apache.kafka.common.config.provider.FileConfigProvider',
      'sasl.oauthbearer.expected.issuer': `\${file:${root}/note.txt:note}`,
    };
    const file = write('shop/highwater.yaml', JSON.stringify({ cluster: { engine: 'apache-kafka@4.3.1', configs } }));
    expect((await start(file, 'y')).question).toMatch(/FileConfigProvider.*\n.*note\.txt:note/);
  });
});

describe('two projects with the same name', () => {
  const first = 'name: backend\ntopics: { orders: {} }';
  const second = 'name: backend\ncluster: { configs: { log.retention.hours: 1, num.partitions: 2 } }';
  beforeEach(async () => saveCluster((await start(write('one/highwater.yaml', first), null)).claim?.owner));

  test('the owner can shorten the retention without a question while no topic has records', async () => {
    const started = await start(write('one/highwater.yaml', second), '');
    expect(started).toMatchObject({ question: null, warnings: [], configs: { 'log.retention.hours': '1' } });
  });

  test('the second project is refused in a script, and needs confirmation on a terminal', async () => {
    const file = write('two/highwater.yaml', second);
    await expect(start(file, null)).rejects.toMatchObject({ code: 'ANOTHER_PROJECT' });
    await expect(start(file, 'n')).rejects.toThrow('the cluster was not started');
    const confirmed = await start(file, 'y');
    expect(confirmed.question).toContain(join(root, 'one', 'highwater.yaml'));
    expect(confirmed.claim).toMatchObject({ owner: { file }, protectsRecords: false });
  });

  test('a script that selects the directory starts with a warning, and without the shorter retention', async () => {
    const started = await start(write('two/highwater.yaml', second), null, '--data', join(root, 'home', 'backend'));
    expect(started.configs).toEqual({ 'num.partitions': '2' });
    expect(started.claim).toEqual({ owner: null, protectsRecords: true });
    expect(started.warnings.join()).toMatch(/another project file.*log\.retention\.hours is not applied/);
  });

  test('a script can start a second checkout of the project, and a moved project keeps its cluster', async () => {
    const file = write('two/highwater.yaml', first);
    expect(await start(file, null)).toMatchObject({ claim: { owner: null }, warnings: { length: 1 } });
    rmSync(join(root, 'one'), { recursive: true });
    expect((await start(file, null)).claim).toMatchObject({ owner: { file } });
  });

  test('a cluster of an earlier version is adopted without a question, unless records would be deleted', async () => {
    rmSync(join(root, 'home', 'backend', 'highwater'), { recursive: true });
    const file = write('two/highwater.yaml', first);
    expect(await start(file, '')).toMatchObject({ question: null, warnings: [], claim: { owner: { file } } });
    expect((await start(write('two/highwater.yaml', second), '')).claim?.owner).toBeNull();
  });
});
