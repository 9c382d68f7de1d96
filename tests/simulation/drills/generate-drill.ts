// Generates a drill for the simulation from a seed. It takes the overlapping failures of tests/campaigns/random-drills, and adds
// what real brokers are too slow for: power losses, unclean elections, retention and a group that falls behind it.

import { seededRandom } from '../../../main/runtime/simulated/seeded-random.ts';
import { formatStep, generateRandomDrill } from '../../campaigns/random-drills/generate-drill.ts';

export const topic = 'payments';
export const partitions = [0, 1, 2];
export const brokerIds = [1, 2, 3];

export function generateSimulatedDrill(seed: number): string {
  const random = seededRandom(seed, 'simulated drill');
  const isOneIn = (count: number): boolean => random.below(count) === 0;
  const base = generateRandomDrill(seed, { isShort: !isOneIn(3) });
  const [hasRetention, isUnclean, losesPower] = [isOneIn(2), isOneIn(3), isOneIn(3)];
  const stopsGroup = hasRetention !== isOneIn(4);
  const frozen = new Set(base.steps.flatMap((step) => (step.verb === 'pause' ? step.brokerId : [])));
  const failures = base.steps
    .filter((step) => step.verb !== 'wait' || !/witness|booking/.test(step.until))
    .map((step) => {
      const text = formatStep(step);
      return step.verb === 'kill' && losesPower && !frozen.has(step.brokerId) ? text.replace('kill', 'powerOff') : text;
    });
  const steps = [
    'wait: { consumed: { by: billing, more: 20 } }',
    ...(stopsGroup ? ['stopMember: billing'] : []),
    ...failures,
    ...(stopsGroup ? ['wait: 1500ms', 'addMember: billing'] : []),
  ];
  const topicConfigs = [
    `min.insync.replicas: ${isOneIn(2) ? 1 : 2}`,
    ...(isUnclean ? ['unclean.leader.election.enable: true'] : []),
    ...(hasRetention ? ['segment.ms: 1000', `retention.ms: ${500 + random.below(2500)}`] : []),
  ];
  const hastyPreset = ['leader-only', 'no-idempotence', 'fire-and-forget'][random.below(3)];
  const hastyTimeouts = isOneIn(2) ? ', request.timeout.ms: 800, delivery.timeout.ms: 2000' : '';
  const timeoutMs = 1000 + random.below(5000);
  return `name: simulated-${seed}
title: Simulated failures, seed ${seed}
cluster:
  controllers: ${base.voterIds.includes(1) ? 0 : base.voterIds.length}
  configs: { offsets.topic.num.partitions: 1, log.retention.check.interval.ms: 500, log.cleaner.backoff.ms: 500 }
topics:
  ${topic}: { partitions: ${partitions.length}, replicationFactor: ${isUnclean ? 2 : 3}, rotateLeaders: true, configs: { ${topicConfigs.join(', ')} } }
producers:
  checkout: { topic: ${topic}, rate: 25, keys: 60, settings: { compression.type: none, request.timeout.ms: ${timeoutMs} } }
  hasty: { topic: ${topic}, preset: ${hastyPreset}, rate: 15, keys: 60, settings: { compression.type: none${hastyTimeouts} } }
groups:
  billing: { topic: ${topic} }
steps:
${steps.map((step) => `  - ${isUnclean ? step.replace('size: 3', 'size: 2') : step}`).join('\n')}
`;
}
