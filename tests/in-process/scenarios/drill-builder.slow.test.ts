// Tests the builder's editing logic against the engine's grammar, its planner and every drill of the library.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { DrillShape } from '../../../main/contract/drill-grammar.ts';
import { buildScenarioDrill, drillScenarios } from '../../../main/drills/common/templates/drill-scenarios.ts';
import { probeFaultKinds } from '../../../main/contract/moment-kinds.ts';
import { DrillFileError } from '../../../main/drills/file-format/parse-drill-file.ts';
import { buildDrillGrammar } from '../../../main/drills/file-format/drill-grammar.ts';
import { planDrill } from '../../../main/drills/planning/plan-drill.ts';
import { assignProblems, problemsAt } from '../../../main/drills/common/drill-problems.ts';
import { applyRemedy } from '../../../main/drills/common/what-if/drill-variants.ts';
import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { keepLineEndings } from '../../../main/serde/file-text.ts';
import {
  asYamlList,
  asYamlMap,
  insertYamlItem,
  moveYamlItem,
  readYamlMap,
  removeYamlItem,
  updateYaml,
} from '../../../main/serde/yaml/edit-yaml.ts';
import { completeDrill } from '../../../renderer/features/drills/builder/complete-drill.ts';
import {
  describeAlternative,
  describeLimit,
  describeSettings,
  filterSteps,
  initialValue,
  joinDuration,
  limitShape,
  splitDuration,
  listAlternatives,
  withSection,
} from '../../../renderer/features/drills/builder/drill-forms.ts';
import { listNames, memberShape, renameEverywhere } from '../../../renderer/features/drills/builder/drill-names.ts';
import { actionNames } from '../../../main/drills/file-format/drill-file.ts';
import { describeFileProblem, type FileProblem } from '../../../main/core/text/file-problems.ts';

const grammar = buildDrillGrammar();
const catalog = new URL('../../../main/drills/catalog/', import.meta.url);
const library = readdirSync(catalog).map((name) => [name, readFileSync(new URL(name, catalog), 'utf8')] as const);
const scopeOf = (source: string) => ({ grammar, file: asYamlMap(readYamlMap(source)) });
const shapeAt = (...path: (string | number)[]): DrillShape =>
  path.reduce<DrillShape | undefined>(memberShape, grammar.file) ?? expect.unreachable(`no shape at ${path.join('.')}`);
const actions = listAlternatives({ grammar, file: {} }, shapeAt('steps', 0));
const linesOf = (text: string) => text.split('\n');
const commentsOf = (text: string) =>
  linesOf(text)
    .filter((line) => /^ *#/.test(line))
    .toSorted();

/** Counts the lines of `before` that `after` no longer has. */
function countChangedLines(before: string, after: string): number {
  const rest = linesOf(after);
  return linesOf(before).filter((line) => !rest.includes(line) || rest.splice(rest.indexOf(line), 1).length === 0)
    .length;
}

/** Returns the paths of the values for which the forms have no field. */
function findUncovered(value: unknown, shape: DrillShape | undefined, path: string): string[] {
  if (shape === undefined) return path.includes('.event.') ? [] : [path];
  const members = Array.isArray(value) ? [...value.entries()] : Object.entries(asYamlMap(value));
  return members.flatMap(([key, member]) => findUncovered(member, memberShape(shape, key), `${path}.${key}`));
}

test.each(library)('%s opens in the builder and is saved unchanged', (_, source) => {
  const { file } = scopeOf(source);
  expect(asYamlList(file['steps'])).toHaveLength(planDrill(source, 'the drill').steps.length);
  // A remedy's change is a fragment of a file, for which there is no form.
  expect(findUncovered(file, grammar.file, '').filter((path) => !path.startsWith('.remedy.change'))).toEqual([]);
  expect(updateYaml(source, structuredClone(file))).toBe(source);
});

test.each(library)('random edits of %s change only the lines of the edited entry', (name, original) => {
  const random = seededRandom('builder', name);
  let source = original;
  for (let round = 0; round < 8; round++) {
    const scope = scopeOf(source);
    const steps = asYamlList(scope.file['steps']);
    const [index, other] = [random.below(steps.length), random.below(steps.length)];
    const action = actions[random.below(actions.length)] ?? expect.unreachable();
    const step = {
      [action.key]: initialValue(scope, action.shape),
      ...(random.below(2) === 0 ? { note: 'a: #b' } : {}),
    };
    const stepLines = Object.keys(asYamlMap(steps[index])).length;
    const section = ['cluster', 'groups', 'expect'][random.below(3)] ?? '';
    const extended = withSection(scope, section, {
      ...asYamlMap(scope.file[section]),
      [`new-${round}`]: { n: [round] },
    });
    const changed = { ...scope.file, steps: steps.with(index, step) };
    const edits = [
      () => [
        insertYamlItem(source, 'steps', index, step),
        { ...scope.file, steps: steps.toSpliced(index, 0, step) },
        0,
      ],
      () => [
        moveYamlItem(source, 'steps', index, other),
        { ...scope.file, steps: steps.toSpliced(index, 1).toSpliced(other, 0, steps[index]) },
        0,
      ],
      () => [updateYaml(source, changed), changed, stepLines],
      () => [updateYaml(source, extended), extended, 1],
      () => [removeYamlItem(source, 'steps', index), { ...scope.file, steps: steps.toSpliced(index, 1) }, stepLines],
    ] satisfies (() => [string, unknown, number])[];
    const [edited, expected, changedLinesMax] =
      edits[random.below(steps.length > 1 ? 5 : 4)]?.() ?? expect.unreachable();
    expect(readYamlMap(edited)).toEqual(expected);
    expect(commentsOf(edited)).toEqual(commentsOf(original));
    expect(countChangedLines(source, edited), edited).toBeLessThanOrEqual(changedLinesMax);
    source = edited;
  }
});

test.each(library.filter(([, source]) => !source.includes('\nincident:')))(
  '%s stays valid when its topics and clients are renamed',
  (_, original) => {
    let source = original;
    for (const section of ['topics', 'producers', 'groups', 'copiers', 'registrars'])
      for (const name of Object.keys(asYamlMap(scopeOf(source).file[section])))
        source = updateYaml(source, renameEverywhere(scopeOf(source), section, name, `new-${name}`));
    expect(source).toContain('new-');
    expect(planDrill(source, 'the drill').steps).toHaveLength(planDrill(original, 'the drill').steps.length);
    const { topics, groups } = planDrill(applyRemedy(source) ?? source, 'the remedy');
    expect([...topics, ...groups].filter(({ name }) => !name.startsWith('new-'))).toEqual([]);
  },
);

const everyClient = `name: all
title: All
topics: { orders: {}, copies: {} }
producers: { shop: { topic: orders } }
groups: { billing: { topic: orders, deadLetters: copies } }
copiers: { mirror: { from: orders, to: copies, mode: exactly-once } }
programs: { service: { command: [node], from: orders, to: copies, match: key, verify: [node] } }
registrars: { releases: { subject: orders-value } }
steps:
`;

const everyScope = scopeOf(everyClient);
const withStep = (step: unknown) => insertYamlItem(everyClient, 'steps', 0, step);

function findProblems(source: string): readonly FileProblem[] {
  try {
    planDrill(source, 'the drill');
    return [];
  } catch (error) {
    if (error instanceof DrillFileError) return error.located;
    throw error;
  }
}

test('every action is offered, and the groups of the broker menu come first', () => {
  expect(actions.map(({ key }) => key).toSorted()).toEqual(actionNames.toSorted());
  expect([...new Set(actions.map(({ group }) => group))].slice(0, 3)).toEqual(['Time', 'Broker', 'Faults']);
});

// A copier uses every topic of this scope, so none can be recreated or extended. default-steps.test.ts covers both.
test.each(actions.filter(({ key }) => key !== 'recreateTopic' && key !== 'addPartitions'))(
  'the form of the step $key starts with a valid value',
  ({ key, shape }) => {
    expect(findProblems(withStep({ [key]: initialValue(everyScope, shape) }))).toEqual([]);
  },
);

test.each(listAlternatives(everyScope, shapeAt('steps', 0, 'wait')))(
  'the form of the condition $key starts with a valid value',
  ({ key, shape }) => expect(findProblems(withStep({ wait: { [key]: initialValue(everyScope, shape) } }))).toEqual([]),
);

test.each(probeFaultKinds)('the initial values of a disturb step also suit the fault %s', (by) => {
  const initial = asYamlMap(initialValue(everyScope, shapeAt('steps', 0, 'disturb')));
  expect(findProblems(withStep({ disturb: { ...initial, by } }))).toEqual([]);
});

test('the form of every topic, client and expectation starts with a valid value', () => {
  const source = withStep({ wait: '1s' });
  const scope = scopeOf(source);
  const check = (section: string, name: string, shape: DrillShape) => {
    const entries = { ...asYamlMap(scope.file[section]), [name]: initialValue(scope, shape) };
    return findProblems(updateYaml(source, withSection(scope, section, entries)));
  };
  const sections = ['topics', 'producers', 'groups', 'copiers', 'programs', 'registrars'];
  expect(sections.flatMap((section) => check(section, 'added', shapeAt(section, 'added')))).toEqual([]);
  expect(listNames(scope, 'measures').flatMap((name) => check('expect', name, limitShape(scope, name)))).toEqual([]);
});

test('every field of a form has a label of its own', () => {
  const findUnlabeled = (shape: DrillShape, path: string): string[] => {
    if (shape.kind === 'list') return findUnlabeled(shape.item, path);
    if (shape.kind === 'map') return findUnlabeled(shape.value, path);
    return (shape.kind === 'fields' ? shape.fields : []).flatMap((field) => [
      ...(field.label === field.key ? [`${path}.${field.key}`] : []),
      ...findUnlabeled(field.shape, `${path}.${field.key}`),
    ]);
  };
  const sections = ['cluster', 'topics', 'producers', 'groups', 'copiers', 'programs', 'registrars', 'steps', 'expect'];
  expect(sections.flatMap((section) => findUnlabeled(shapeAt(section), section))).toEqual([]);
});

test('an action is disabled with a reason if the drill lacks its client', () => {
  const options = actions.map((action) => describeAlternative(scopeOf('topics: { orders: {} }'), action));
  expect(options).toContainEqual(
    expect.objectContaining({ label: 'Crash a consumer (needs a group)', isDisabled: true }),
  );
  expect(options).toContainEqual(expect.objectContaining({ label: 'Kill', isDisabled: false }));
});

test('a duration is written with its unit, and a bare number in a file is shown as milliseconds', () => {
  expect(['10', '250 ms', '-2', ''].map((text) => joinDuration(text, 's'))).toEqual(['10s', '250ms', '-2s', undefined]);
  expect(splitDuration(10)).toEqual({ amount: '10', unit: 'ms' });
  expect(memberShape(limitShape(everyScope, 'writesUnavailableMs.shop'), 'atMost')?.kind).toBe('duration');
});

test.each([
  ['slowDisk', { of: 'broker 1' }, 'by', 'Fill in “Delay per sync” or “Delay per write”.'],
  ['slowDisk', { of: 'broker 7', by: '1s' }, 'of', 'there is no broker 7'],
  ['delay', { of: 'broker 1', by: 'ten' }, 'by', 'expected a duration'],
  ['delay', { of: 'broker 1', by: '60m' }, 'by', 'must be 0 to 600000'],
  ['loss', { of: 'broker 1' }, 'percent', 'is missing'],
  ['failRequests', { of: 'broker 1', api: 'Produce', code: 'NOPE' }, 'code', 'NOPE'],
  ['rate', { of: 'nobody', perSecond: 1 }, 'of', 'there is no producer'],
])('the problem of %s: %j is shown at the field %s', (action, value, key, text) => {
  const shape = shapeAt('steps', 0, action);
  const problems = problemsAt(findProblems(withStep({ [action]: value })), ['steps', 0, action]);
  expect(
    assignProblems(
      shape.kind === 'fields' ? shape.fields : [],
      value,
      problems,
    )(key)
      .map(describeFileProblem)
      .join(),
  ).toContain(text);
});

test.each([[[null]], [[null, null, null]], [['1', '2', '3', '1']], [['eu: a', 'eu: a', 'true']], [['a', null, 'b']]])(
  'every scenario is a valid drill for a cluster with the racks %j',
  (racks) => {
    for (const scenario of drillScenarios) {
      const plan = planDrill(buildScenarioDrill('mine', scenario, { racks, controllers: 1 }), scenario.title);
      expect(plan).toMatchObject({ brokers: Math.max(racks.length, scenario.brokersMin), controllers: 1 });
      const fallback = scenario.needsRacks ? ['a', 'b', 'c'] : undefined;
      expect(plan.racks).toEqual(racks.every((rack) => rack !== null) ? racks : fallback);
    }
  },
);

test.each([
  ['  - ki|', 'kill: '],
  ['  - kill: leader o|', 'leader of orders-0'],
  ['  - kill: broker 1\n    a|', 'as: '],
  ['  - kill: broker 1\n    as: victim\n  - start: [broker 2, v|]', 'victim'],
  ['  - kill:\n      - bro|', 'broker 3'],
  ['  - wait: new|', '{ newLeader: '],
  ['  - wait: { acknowledged: { by: |', 'shop'],
  ['  - cutOff: { of: broker 1, dir| }', 'direction: '],
  ['  - crashMember: b|\n  - wait: 1s', 'billing'],
  ['  - config: { topic: o| }', 'orders'],
  ['  - wa|: 1s', 'wait'],
  ['  - wait: 1s\nexpect:\n  lo|', 'lost: '],
  ['  - wait: 1s\nexp|', 'expect: '],
])('completes %j with %j', (typed, expected) => {
  const text = everyClient + typed;
  const found = completeDrill(grammar, text.replace('|', ''), text.indexOf('|'));
  expect(found?.options.map(({ insert }) => insert)).toContain(expected);
});

test('completes nothing in a comment', () => {
  const text = `${everyClient}  # ki`;
  expect(completeDrill(grammar, text, text.length)).toBeNull();
});

test.each([
  ['writesUnavailableMs', { atMost: 15_000 }, 'at most 15 s'],
  ['writesUnavailableMs.shop', { atLeast: 250, atMost: '10s' }, 'at least 250 ms, at most 10 s'],
  ['lost', { atLeast: 1500 }, 'at least 1,500'],
  ['lost', 0, '0'],
])('the expectation %s: %j is shown as "%s"', (measure, limit, text) => {
  expect(describeLimit(measure, limit)).toBe(text);
});

test('an edit in the editor or the builder keeps the line endings of the file', () => {
  expect(keepLineEndings('a: 1\r\n', 'a: 1\nb: 2\n')).toBe('a: 1\r\nb: 2\r\n');
  expect(keepLineEndings('a: 1\r\n', 'a: 2\r\n')).toBe('a: 2\r\n');
  expect(keepLineEndings('a: 1\n', 'a: 1\nb: 2\n')).toBe('a: 1\nb: 2\n');
});

test('six steps are offered at first, and the filter finds every step by its label and by its key', () => {
  const scope = { grammar, file: {}, presetNames: [] };
  const shape = memberShape(memberShape(grammar.file, 'steps'), 0) ?? { kind: 'scalar' };
  const steps = listAlternatives(scope, shape).map((field) => describeAlternative(scope, field));
  const labelsFor = (filter: string) => filterSteps(steps, filter).map(({ label }) => label);
  for (const [word, key] of Object.entries({ crash: 'kill', pause: 'freeze', latency: 'delay', stall: 'hold' }))
    expect(filterSteps(steps, word).map(({ value }) => value)).toContain(key);
  expect(labelsFor(' ')).toEqual(['Wait', 'Kill', 'Start', 'Restart', 'Cut off', 'Heal']);
  expect(labelsFor('network')).toContain('Lose packets');
  expect(labelsFor('no such step')).toEqual([]);
  for (const { label, value } of steps) expect([labelsFor(label)[0], labelsFor(value)[0]]).toEqual([label, label]);
});

test.each(drillScenarios)('the new drill "$title" lists an advanced setting only once it is changed', (scenario) => {
  const file = readYamlMap(buildScenarioDrill('new', scenario, { racks: ['a', 'b', 'c'], controllers: 0 }));
  const cluster = asYamlMap(file?.['cluster']);
  const shape = memberShape(grammar.file, 'cluster');
  expect(describeSettings(shape, cluster)).toBe('Brokers: 3 · Racks: a, b, c');
  expect(describeSettings(shape, { ...cluster, deadHosts: 'closing' })).toContain('Connections after a power loss');
});

test('a problem of the topic orders.eu is not shown at the topic orders', () => {
  const problems = findProblems('topics:\n  orders: {}\n  orders.eu: { partitions: many }');
  expect(problemsAt(problems, ['topics', 'orders'])).toEqual([]);
  expect(problemsAt(problems, ['topics', 'orders.eu'])).toMatchObject([{ line: 3, path: ['partitions'] }]);
});
