// Every rule of a witness must reject a planted falsehood, and accept the true statement that it was made from.

import { describe, expect, test } from 'vitest';
import { groupStatusWitness, localGroupStatusWitness, polledCauseWitness } from '../group-status/falsehoods.ts';
import { statementsWitness } from '../statements/falsehoods.ts';
import type { WitnessUnderTest } from '../../support/planted-falsehoods.ts';
import { captionWitness } from './witnesses/captions/caption-falsehoods.ts';
import { causeWitness } from './controls/cause-falsehoods.ts';
import { waitWitness } from './wait-falsehoods.ts';
import { screenWitness } from './screens/screen-falsehoods.ts';

const witnesses: readonly WitnessUnderTest[] = [
  captionWitness,
  causeWitness,
  waitWitness,
  screenWitness,
  statementsWitness,
  groupStatusWitness,
  polledCauseWitness,
  localGroupStatusWitness,
];

test('the witnesses have distinct names', () => {
  expect(new Set(witnesses.map(({ name }) => name)).size).toBe(witnesses.length);
});

describe.each(witnesses)('the witness of $name', ({ rules, falsehoods }) => {
  test('has a planted falsehood for every rule, and for no other', () => {
    expect(new Set(falsehoods.map(({ rule }) => rule))).toEqual(new Set(rules));
  });

  for (const { rule, description, plant } of falsehoods) {
    test(`rejects ${description} by the rule "${rule}"`, async () => {
      const { truthRejectedBy, falsehoodRejectedBy } = await plant();
      expect(truthRejectedBy).toEqual([]);
      expect(falsehoodRejectedBy).toContain(rule);
    });
  }
});
