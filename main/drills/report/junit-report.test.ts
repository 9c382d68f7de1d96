import { expect, test } from 'vitest';
import type { DrillRunRecord } from '../../contract/drill-views.ts';
import { renderJunitReport } from './junit-report.ts';

test('a program’s output appears without color codes or characters that XML forbids', () => {
  const failure = 'it exited\n  \u001b[31mERROR\u001b[0m <db>\u0000 \ud800 \uffff 🙂';
  const run = {
    drill: 'mine',
    seed: 1,
    elapsedMs: 1,
    snapshot: {},
    deltas: [],
    verdict: { failure, expectations: [] },
  };
  expect(renderJunitReport([run as unknown as DrillRunRecord])).toContain(
    '<error message="it exited">it exited\n  ERROR &lt;db&gt;\ufffd \ufffd \ufffd 🙂</error>',
  );
});

test('a failed expectation has its reason as the content too', () => {
  const verdict = { failure: null, expectations: [{ measure: 'lost', expected: '0', actual: 3, passed: false }] };
  const run = { drill: 'mine', seed: 1, elapsedMs: 1, snapshot: {}, deltas: [], verdict };
  expect(renderJunitReport([run as unknown as DrillRunRecord])).toContain('>lost is 3, expected 0</failure>');
});
