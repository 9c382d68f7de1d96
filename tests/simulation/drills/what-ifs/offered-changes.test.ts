// Checks that every offered change gives a valid drill. episode-drill.test.ts does the same for live failures, and
// what-ifs.sweep.ts for every bundled drill.

import { expect, test } from 'vitest';
import { planDrill } from '../../../../main/drills/planning/plan-drill.ts';
import { writeTopicDrill } from '../../../../main/drills/common/explore/topic-drill.ts';
import { simulateDrill } from '../../../../main/host/simulation/simulate-drill.ts';
import { buildDrillTemplate } from '../../../../main/drills/common/templates/drill-template.ts';
import { changeDrillSetting, listDrillSettings } from '../../../../main/drills/common/what-if/drill-variants.ts';
import { sampledDrills } from '../witnesses/check-what-ifs.ts';
import { generateSimulatedDrill } from '../generate-drill.ts';
import { library } from '../library/library.ts';
import { expectValidChanges } from './offered-changes.ts';
import { generateOperatorDrill } from '../operator-drills.ts';
import { generateShape } from '../searches/search-clusters.ts';

test.each(sampledDrills)('every offered change of %s is valid', (name) => {
  expectValidChanges(library.find(name).source);
});

test('every offered change of a new drill is valid', () => {
  expectValidChanges(buildDrillTemplate('new'));
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])('every offered change of the generated drills %i is valid', (seed) => {
  expectValidChanges(generateSimulatedDrill(seed));
  expectValidChanges(generateOperatorDrill(seed));
  expectValidChanges(writeTopicDrill(generateShape(seed), 'orders', { name: 'durable' }).source);
});

test.each([
  ['1', [1]],
  ['3', [1, 2, 4]],
])(
  'a placed topic with %s replicas keeps its leader, spreads over the racks and can be restarted',
  async (factor, ids) => {
    const source = `name: placed
title: Placed
cluster: { brokers: 4, racks: [a, b, a, c] }
topics: { t: { replicas: [[1, 2]] } }
steps: [rollingRestart: { between: { inSync: { of: t, size: 2 } } }]
`;
    const setting = listDrillSettings(source).at(-1) ?? expect.fail('the drill has no setting');
    const plan = planDrill(changeDrillSetting(source, setting, factor), 'placed');
    expect(plan.topics[0]?.replicas).toEqual([ids]);
    expect((await simulateDrill({ plan, seed: 1 })).verdict?.failure).toBeNull();
  },
);
