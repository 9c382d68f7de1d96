import { expect, test } from 'vitest';
import { decideLaunch } from './launch-choices.ts';

test.each<[Parameters<typeof decideLaunch>[0], boolean, boolean, boolean]>([
  [{}, false, true, true],
  [{}, true, false, false],
  [{ json: true }, true, true, true],
  [{ topic: ['orders'] }, true, true, false],
  [{ file: 'highwater.yaml' }, true, true, false],
  [{ json: true, 'no-cluster': true, 'no-demo': true }, false, false, false],
])(
  'a launch with %j (stopped before: %s) starts the cluster: %s, and the demo: %s',
  (values, wasStopped, ...starts) => {
    const choices = decideLaunch(
      values,
      { wasHomeStopped: wasStopped },
      { wasDemoStopped: wasStopped, retentionQuestion: null, hasProject: false },
    );
    expect([choices.startsCluster, choices.startsDemo]).toEqual(starts);
  },
);

test('a launch that shortens a retention waits for a confirmation, unless it has --yes or --json', () => {
  const engine = { wasDemoStopped: false, retentionQuestion: 'shorter', hasProject: false };
  const workspaces = { wasHomeStopped: false };
  expect(decideLaunch({}, workspaces, engine)).toMatchObject({ startsCluster: false, question: 'shorter' });
  expect(decideLaunch({ yes: true }, workspaces, engine)).toMatchObject({ startsCluster: true, question: null });
  expect(decideLaunch({ json: true }, workspaces, engine)).toMatchObject({ startsCluster: true, question: null });
});

test('a launch without --file does not start the demo in a project’s cluster', () => {
  const engine = { wasDemoStopped: false, retentionQuestion: null, hasProject: true };
  expect(decideLaunch({}, { wasHomeStopped: false }, engine)).toMatchObject({ startsCluster: true, startsDemo: false });
});
