// Performs generated steps on a real cluster and on the model, and compares the two after each step.

import { rejects } from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assertDefined } from '../../../main/core/assert.ts';
import { createTemporaryDirectory, eventually } from '../../support/cluster.ts';
import { Model, type Data, type ExpectedStart } from './model.ts';
import { launchApp, spawnCommand, type RunningApp } from './running-app.ts';
import type { Flags, Life, ProjectFile, Step, Values } from './steps.ts';
import { appendAndRead, compare, compareRegistry, createOrders, listDifferences } from './witness.ts';
import { setTimeout as sleep } from 'node:timers/promises';
import type { StartReport } from '../../../main/contract/workspace-views.ts';

export type LifeOptions = {
  /** The path of the command line's script. */
  readonly cli: string;
  /** Only differences that start with this text fail the run. */
  readonly only?: string | undefined;
  /** Called for each step that was performed and checked. */
  readonly onStep?: (step: Step) => void;
};

const quickSettings = { 'offsets.topic.num.partitions': '1', 'group.initial.rebalance.delay.ms': '0' };
const noFlags: Flags = { configs: {}, users: {} };
/** A change at run time reaches the brokers shortly after the controller has acknowledged it. */
const propagationMs = 3000;

/** Throws at the first difference. */
export async function runLife({ brokers, controllers = 0, steps }: Life, options: LifeOptions): Promise<void> {
  const directory = createTemporaryDirectory();
  const life = new ClusterLife(directory.path, new Model(brokers, controllers), options);
  try {
    await life.begin();
    for (const [index, generated] of steps.entries()) {
      const step = life.adapt(generated);
      if (step === null) continue;
      try {
        await life.perform(step);
        await life.check();
      } catch (error) {
        throw new Error(`step ${index + 1} (${step.kind}): ${String(error)}`, { cause: error });
      }
      options.onStep?.(step);
    }
  } finally {
    await life.quit();
    directory.remove();
  }
}

class ClusterLife {
  readonly #root: string;
  readonly #options: LifeOptions;
  readonly #model: Model;
  #running: RunningApp | null = null;
  #id = 'default';
  #flags = noFlags;
  #file: ProjectFile = { configs: {}, users: { alice: 'one', bob: 'one' }, retention: { orders: '3600000' } };
  #usesFile = true;
  #isLinked = false;
  #checkpoint: Data | null = null;
  #sequence = 0;

  constructor(root: string, model: Model, options: LifeOptions) {
    this.#root = root;
    this.#options = options;
    this.#model = model;
  }

  get #app(): RunningApp {
    return assertDefined(this.#running, 'the app');
  }

  async begin(): Promise<void> {
    this.#writeFile();
    const flags = { configs: quickSettings, users: {}, advertise: '127.0.0.1', controllers: this.#model.controllers };
    await this.#launch(flags, true, ['--brokers', String(this.#model.brokers.length), '--cluster-port', '0']);
    await this.check();
  }

  async quit(): Promise<void> {
    await this.#running?.quit();
    this.#running = null;
  }

  /** Replaces a step that is not possible now by the one that makes it possible. Returns null for an empty step. */
  adapt(step: Step): Step | null {
    const { brokers, data } = this.#model;
    if (step.kind === 'restore' && this.#checkpoint === null) return { kind: 'checkpoint' };
    if (step.kind === 'replicate' && this.#model.initialBrokers >= 3) return null;
    // Topics with three replicas need three brokers.
    if (step.kind === 'removeBroker' && brokers.at(-1)?.isReplicated === true) return null;
    if (step.kind === 'removeBroker' && !brokers.some(({ isAdded }) => isAdded))
      return { kind: 'addBroker', rack: 'b' };
    if (step.kind === 'deleteUser' && !(step.user in data.passwords))
      return { kind: 'setPassword', user: step.user, password: 'one' };
    return step.kind === 'alterCluster' && Object.keys(step.configs).length === 0 ? null : step;
  }

  async perform(step: Step): Promise<unknown> {
    const model = this.#model;
    const { request } = this.#app;
    switch (step.kind) {
      case 'relaunch':
        return this.#launch(step.flags, step.withFile);
      case 'up':
        return this.#runUp(step.flags, step.withFile);
      case 'killedStart': {
        const command = await this.#spawnUp(step.flags, step.withFile);
        await sleep(step.afterMs);
        await command.quit('SIGKILL');
        // The killed start may already have reported the changes, so only their effect is compared.
        await this.#spawn(this.#toArguments(step.flags, step.withFile));
        return this.#startModel(step.flags, step.withFile);
      }
      case 'refusedStart': {
        const args = [
          `--${step.field}`,
          step.field === 'engine' ? 'apache-kafka' : '3',
          '--config',
          'num.partitions=9',
        ];
        await rejects(this.#spawn(args), /ENGINE_UNSUPPORTED|TOPOLOGY_DIFFERS/);
        return this.#launch(noFlags, false);
      }
      case 'killApp':
        await this.#app.quit('SIGKILL');
        this.#running = null;
        return this.#launch(noFlags, false);
      case 'killBroker':
        await request('broker.kill', { brokerId: 1 });
        return request('broker.start', { brokerId: 1 });
      case 'replicate': {
        while (model.brokers.length < 3) await this.perform({ kind: 'addBroker', rack: 'c' });
        const topicIds = (await request('broker.replicationPlan', {}))?.topics.map(({ topicId }) => topicId) ?? [];
        model.replicate();
        return request('broker.replicate', { topicIds, waitsForMoves: true });
      }
      case 'failedStart': {
        const args = [
          '--config',
          'num.partitions=9',
          '--config',
          'min.insync.replicas=4',
          '--racks',
          'z',
          '--topic',
          'bad:1:9',
        ];
        await rejects(this.#spawn(args), /INVALID_REPLICATION_FACTOR/);
        return this.#launch(noFlags, false);
      }
      case 'restart':
        return this.#stopAndStart();
      case 'editFile':
        this.#file = step.file;
        this.#writeFile();
        return this.#usesFile ? this.#stopAndStart() : this.#launch(noFlags, true);
      case 'editForm':
        return this.#stopAndStart(() => this.#editForm(step));
      case 'reset':
        model.deleteData();
        // A cluster without data gets its linked file again, even in a launch without --file.
        return this.#stopAndStart(() => request('workspaces.reset', { id: this.#id }), this.#isLinked);
      case 'alterCluster':
        for (const [name, value] of Object.entries(step.configs)) {
          await request('broker.alterConfig', { brokerId: null, name, value, validateOnly: false });
        }
        return Object.assign(model.data.dynamic, step.configs);
      case 'alterTopic':
        model.data.retention['orders'] = step.retention;
        return request('topic.alterConfigs', {
          topic: 'orders',
          set: { 'retention.ms': step.retention },
          unset: [],
          validateOnly: false,
        });
      case 'setPassword':
        model.data.passwords[step.user] = step.password;
        if (step.user in model.savedPasswords) model.savedPasswords[step.user] = step.password;
        return request('access.setPassword', { user: step.user, password: step.password });
      case 'deleteUser':
        model.data.passwords = without(model.data.passwords, [step.user]);
        model.savedPasswords = without(model.savedPasswords, [step.user]);
        return request('access.deleteUser', { user: step.user });
      case 'addBroker': {
        const { brokerId } = await request('broker.add', { rack: step.rack, waitsForMoves: true });
        return model.brokers.push({ id: brokerId, rack: step.rack, isAdded: true });
      }
      case 'removeBroker':
        if (model.data.schemaReplicas === model.brokers.length) {
          const brokerId = model.brokers.at(-1)?.id ?? -1;
          return rejects(request('broker.remove', { brokerId, waitsForMoves: true }), /REPLICAS_NEED_BROKER/);
        }
        // A checkpoint needs all the brokers that it was saved with.
        this.#checkpoint = null;
        return request('broker.remove', { brokerId: model.brokers.pop()?.id ?? -1, waitsForMoves: true });
      case 'checkpoint':
        this.#checkpoint = structuredClone(model.data);
        return request('checkpoints.save', { name: 'saved', replace: true });
      case 'restore':
        model.restore(assertDefined(this.#checkpoint, 'a checkpoint'));
        return request('checkpoints.restore', { name: 'saved' });
      case 'duplicate':
        return this.#moveToCopy(step.withData, (name) =>
          request('workspaces.duplicate', { id: this.#id, name, withData: step.withData }),
        );
      case 'export': {
        const { text } = await request('workspaces.export', { id: this.#id });
        this.#require(compare('passwords in the export', text.match(/"(?:one|two)"/g), null));
        model.savedPasswords = {};
        return this.#moveToCopy(false, (name) => request('workspaces.import', { text, name }));
      }
    }
  }

  async #editForm({ configs, rack, address, switches }: Extract<Step, { kind: 'editForm' }>): Promise<void> {
    const model = this.#model;
    const { id, name, settings } = await this.#app.home();
    if (settings.kind !== 'local') throw new Error('the cluster is not local');
    model.configs = { ...quickSettings, ...configs };
    Object.assign(model.switches, switches);
    model.savedAddress = address;
    model.flagAddress = undefined;
    for (const broker of model.brokers) broker.rack = rack ?? broker.rack;
    const racks = settings.racks.map((each) => rack ?? each);
    await this.#app.request('workspaces.update', {
      id,
      name,
      settings: { ...settings, ...switches, configs: model.configs, racks, advertise: address },
    });
  }

  /** Continues with a copy of the cluster. It gets free ports, because other runs would pick the same default range. */
  async #moveToCopy(hasData: boolean, copy: (name: string) => Promise<{ id: string }>): Promise<void> {
    await this.#app.request('workspaces.stop', { id: this.#id });
    this.#id = (await copy(`copy-${this.#sequence}`)).id;
    this.#checkpoint = null;
    this.#isLinked = false;
    if (!hasData) {
      this.#model.deleteData();
      for (const broker of this.#model.brokers) broker.isAdded = false;
    }
    await this.#launch(noFlags, false, ['--cluster-port', '0']);
  }

  #writeFile(): void {
    const { users, retention, ...cluster } = this.#file;
    const topics = Object.entries(retention).map(
      ([topic, value]) => [topic, { partitions: 1, configs: { 'retention.ms': value } }] as const,
    );
    writeFileSync(
      join(this.#root, 'highwater.yaml'),
      JSON.stringify({ cluster, users, topics: Object.fromEntries(topics) }),
    );
  }

  get #activeFile(): ProjectFile {
    return this.#usesFile ? this.#file : { ...noFlags, retention: {} };
  }

  async #spawn(args: readonly string[]): Promise<void> {
    await this.quit();
    this.#running = await launchApp(this.#options.cli, this.#root, ['--data', join(this.#root, this.#id), ...args]);
  }

  async #launch(flags: Flags, withFile: boolean, otherArgs: readonly string[] = []): Promise<void> {
    await this.#spawn([...this.#toArguments(flags, withFile), ...otherArgs]);
    const { report } = await this.#app.home();
    this.#checkReport(report, this.#startModel(flags, withFile));
    this.#require(compare('report in the terminal', this.#app.report, report));
  }

  #toArguments(flags: Flags, withFile: boolean): string[] {
    return [...toArguments(flags), ...(withFile ? ['--file', join(this.#root, 'highwater.yaml'), '--yes'] : [])];
  }

  async #spawnUp(flags: Flags, withFile: boolean): Promise<ReturnType<typeof spawnCommand>> {
    await this.quit();
    const args = ['up', '--data', join(this.#root, this.#id), ...this.#toArguments(flags, withFile)];
    return spawnCommand(this.#options.cli, this.#root, args);
  }

  /** Checks the cluster while `highwater up` runs it, and then returns to the app. */
  async #runUp(flags: Flags, withFile: boolean): Promise<void> {
    const command = await this.#spawnUp(flags, withFile);
    try {
      const { address, report } = await command.waitUntilReady('bootstrap');
      this.#checkReport(report, this.#startModel(flags, withFile));
      await this.#requireSoon(() => listDifferences(address, this.#model));
    } finally {
      await command.quit();
    }
    await this.#launch(noFlags, false);
  }

  #startModel(flags: Flags, withFile: boolean): ExpectedStart {
    this.#flags = flags;
    this.#usesFile = withFile;
    this.#isLinked ||= withFile;
    const file = this.#activeFile;
    const source = {
      ...file,
      ...flags,
      configs: { ...file.configs, ...flags.configs },
      users: { ...file.users, ...flags.users },
    };
    this.#model.flagAddress = flags.advertise;
    return this.#model.start(source, file.retention);
  }

  async #stopAndStart(whileStopped?: () => Promise<unknown>, appliesLinkedFile = false): Promise<void> {
    const file = appliesLinkedFile ? this.#file : this.#activeFile;
    const app = this.#app;
    const model = this.#model;
    await app.request('workspaces.stop', { id: this.#id });
    await whileStopped?.();
    await app.request('workspaces.start', { id: this.#id });
    const risks = (await app.home()).riskQuestion;
    if (risks !== undefined) await app.request('workspaces.start', { id: this.#id, confirmed: risks.token });
    const confirmed = (await app.home()).retentionQuestion;
    if (confirmed !== undefined) await app.request('workspaces.start', { id: this.#id, confirmed });
    await eventually('the start ends', async () => (await app.home()).state !== 'starting', 90_000);
    const { state, problem, report } = await app.home();
    if (state !== 'running') throw new Error(`the cluster is ${state}: ${problem}`);
    // The file does not replace a stored value for which the launch had an option.
    const source = { ...file };
    source.configs = without(
      source.configs,
      Object.keys(this.#flags.configs).filter((name) => name in model.configs),
    );
    source.users = {
      ...source.users,
      ...without(
        model.savedPasswords,
        Object.keys(model.savedPasswords).filter(
          (name) => !(this.#usesFile || appliesLinkedFile) || !(name in this.#flags.users),
        ),
      ),
    };
    if (this.#flags.racks !== undefined) delete source.racks;
    if (this.#flags.host !== undefined) delete source.host;
    if (this.#flags.profile !== undefined) delete source.profile;
    if (this.#flags.quickRejoin !== undefined) delete source.quickRejoin;
    if (this.#flags.schemaRegistry !== undefined) delete source.schemaRegistry;
    const expected = model.start(source, source.retention);
    this.#require(compare('question before the start', confirmed !== undefined, expected.asks));
    this.#checkReport(report, expected);
  }

  #checkReport(report: StartReport | undefined, { changed, overridden }: ExpectedStart): void {
    const namesIn = (lines: readonly string[] = [], pattern = /^\w+ broker setting (\S+)(?: to \S+)?$/) =>
      lines.flatMap((line) => pattern.exec(line)?.[1] ?? []).sort();
    this.#require([
      ...compare('report of changes', namesIn(report?.changes), changed.sort()),
      ...compare(
        'report of overrides',
        namesIn(report?.warnings, /^broker setting (\S+) is not in effect/),
        overridden.sort(),
      ),
    ]);
  }

  /** Compares the cluster with the model, and writes one more record for the next step to keep. */
  async check(): Promise<void> {
    const model = this.#model;
    const { figures, settings } = await this.#app.home();
    if (figures === null || settings.kind !== 'local') throw new Error('the cluster is not running');
    if (model.data.records.length === 0) await createOrders(figures.bootstrap);
    await this.#requireSoon(async () => {
      const { view } = await this.#app.request('cluster.snapshot', {});
      return [
        ...(await listDifferences(figures.bootstrap, model)),
        ...(await compareRegistry(view.schemaRegistryUrl, model)),
        ...compare('voters', view.quorum.voterIds?.length, model.data.voters),
      ];
    });
    this.#require([
      ...compare('listed quick rejoin', settings.quickRejoin === true, model.switches.quickRejoin),
      ...compare('listed engine', settings.engine, undefined),
      ...compare('listed configs', settings.configs, model.configs),
      ...compare('listed address', settings.advertise, model.savedAddress),
    ]);
    const value = `record ${++this.#sequence}`;
    model.data.records.push(value);
    this.#require(compare('records', await appendAndRead(figures.bootstrap, value), model.data.records));
  }

  async #requireSoon(read: () => Promise<string[]>): Promise<void> {
    let differences = await read();
    const deadlineMs = Date.now() + propagationMs;
    while (this.#select(differences).length > 0 && Date.now() < deadlineMs) differences = await read();
    this.#require(differences);
  }

  #select(differences: readonly string[]): string[] {
    return differences.filter((text) => text.startsWith(this.#options.only ?? ''));
  }

  #require(differences: readonly string[]): void {
    const selected = this.#select(differences);
    if (selected.length > 0) throw new Error(selected.join('\n'));
  }
}

function without(values: Values, names: readonly string[]): Values {
  return Object.fromEntries(Object.entries(values).filter(([name]) => !names.includes(name)));
}

function toArguments({ configs, users, quickRejoin, schemaRegistry, ...flags }: Flags): string[] {
  const single = {
    '--racks': flags.racks?.join(','),
    '--host': flags.host,
    '--log-dirs': flags.logDirs,
    '--advertise': flags.advertise,
    '--controllers': flags.controllers,
    '--engine': flags.engine,
    '--profile': flags.profile,
  };
  return [
    ...(quickRejoin === undefined ? [] : [quickRejoin ? '--quick-rejoin' : '--no-quick-rejoin']),
    ...(schemaRegistry === true ? ['--schema-registry'] : []),
    ...Object.entries(configs).flatMap(([name, value]) => ['--config', `${name}=${value}`]),
    ...Object.entries(users).flatMap(([name, password]) => ['--user', `${name}:${password}`]),
    ...Object.entries(single).flatMap(([flag, value]) => (value === undefined ? [] : [flag, String(value)])),
  ];
}
