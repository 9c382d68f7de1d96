// Writes the drill that runs a user's configuration and the recommended one through the same faults, and words its
// result. The module does no I/O.

import type { ProducerRisk } from '../contract/producer-config-views.ts';
import type { ProducerProofSide } from '../contract/producer-views.ts';
import { formatList, plural } from '../core/format.ts';
import { formatYamlValue } from '../serde/yaml/edit-yaml.ts';
import { toPresetDefinition } from '../presets/preset-definition.ts';
import type { ProducerSettings } from '../presets/producer-presets.ts';
import { printDrill } from '../what-if/print-drill.ts';

export type ProofCandidate = Pick<ProducerProofSide, 'name' | 'topic'> & { readonly settings: ProducerSettings };

/**
 * Each configuration writes to its own topic, because the fix may change the topic. Broker 1 leads both in every
 * fault, and the controller is a separate node, so both producers see the same failure and no quorum election.
 */
export function writeProofDrill(candidates: readonly ProofCandidate[]): string {
  const brokers = Math.max(3, ...candidates.map(({ topic }) => topic.replicas));
  const followers = Array.from({ length: brokers - 1 }, (_, index) => `broker ${index + 2}`);
  const forEach = (write: (candidate: ProofCandidate) => string): string => candidates.map(write).join('\n');
  const recover = forEach(
    ({ name, topic }) => `  - wait: { inSync: { of: ${name}, size: ${topic.replicas} }, within: 60s }
  - electPreferred: ${name}-0
  - wait: { leader: { of: ${name}-0, is: broker 1 } }
  - wait: { acknowledged: { by: ${name}, more: 50 }, orAfter: 10s }`,
  );
  // With acks=all, a record is lost only if the leader acknowledges it alone and then loses its disk cache.
  const [given] = candidates;
  const acknowledgesAlone = given !== undefined && Math.min(given.topic.replicas, given.topic.minInSyncReplicas) === 1;
  const powerLoss = `
  # The leader becomes the only in-sync replica, and then loses power.
  - cutOff: { of: broker 1, from: [${followers.join(', ')}] }
  - wait: { inSync: { of: given, size: 1 } }
  - wait: { acknowledged: { by: given, more: 50 }, orAfter: 5s }
  - powerOff: broker 1
  - wait: { fenced: broker 1 }
  - heal: all
  - start: broker 1
${recover}`;
  return `name: prove-it
title: A producer’s configuration in a leader’s crash and a cut-off leader
cluster: { brokers: ${brokers}, controllers: 1 }
topics:
${forEach(({ name, topic }) => `  ${name}: { replicationFactor: ${topic.replicas}, leadBy: broker 1, configs: { min.insync.replicas: ${topic.minInSyncReplicas} } }`)}
presets:
${forEach(({ name, settings }) => `  ${name}: ${formatYamlValue(toPresetDefinition(settings))}`)}
producers:
${forEach(({ name }) => `  ${name}: { topic: ${name}, preset: ${name} }`)}
steps:
${forEach(({ name }) => `  - wait: { acknowledged: { by: ${name}, more: 100 }, orAfter: 10s }`)}
  # The leader dies after it has replicated records, but before its responses arrive. A retry can duplicate them.
  - cutOff: { of: broker 1, from: clients, direction: out }
  - wait: 1s
  - kill: broker 1
  - wait: { fenced: broker 1 }
  - heal: all
  - start: broker 1
${recover}
  # The leader is replaced while clients still reach it. Whatever it acknowledges alone is truncated.
  - cutOff: broker 1
  - wait: { fenced: broker 1 }
  - wait: 2s
  - heal: all
  - wait: { unfenced: broker 1 }
${recover}${acknowledgesAlone && given.settings.acks === 'all' ? powerLoss : ''}
expect: { lost: 0, duplicated: 0, reordered: 0, failed: 0 }
`;
}

/** The changed lines in the syntax of the user's library, and the settings that result from them. */
type ProducerFix = { readonly lines: readonly string[]; readonly settings: ProducerSettings };

/** Writes the drill that _Find what breaks it_ searches. Three controllers keep the quorum out of the producer's result. */
export const writeSearchDrill = (
  settings: ProducerSettings,
  topic: ProofCandidate['topic'],
  fix: ProducerFix | null,
): string =>
  printDrill({
    name: 'your-producer',
    title: 'Your producer',
    cluster: { brokers: Math.max(3, topic.replicas), controllers: 3 },
    topics: {
      'your-topic': { replicationFactor: topic.replicas, configs: { 'min.insync.replicas': topic.minInSyncReplicas } },
    },
    presets: { yours: toPresetDefinition(settings) },
    producers: { writer: { topic: 'your-topic', preset: 'yours' } },
    groups: { reader: { topic: 'your-topic' } },
    steps: [{ wait: '1s' }],
    ...(fix && {
      remedy: {
        say: fix.lines.join('\n'),
        change: { presets: { yours: toPresetDefinition(fix.settings) } },
        expect: {},
      },
    }),
  });

const harms = [
  ['loss', 'lost', 'losses', (count: number) => `lost ${plural(count, 'acknowledged record')}`],
  ['duplicates', 'duplicated', 'duplicates', (count: number) => `wrote ${plural(count, 'duplicate')}`],
  ['reordering', 'reordered', 'reordering', (count: number) => `reordered ${plural(count, 'record')}`],
  ['failed-sends', 'failed', 'failed sends', (count: number) => `gave up on ${plural(count, 'record')}`],
] as const;

/** States what happened. A risk that the check found stays in the text even if this run did not show it. */
export function describeProof(sides: readonly ProducerProofSide[], risks: readonly ProducerRisk[]): string {
  const sentences = sides.flatMap((side) => {
    const subject = side.name === 'given' ? 'Your configuration' : 'The recommended one';
    const seen = harms.flatMap(([, measure, , describe]) => (side[measure] > 0 ? [describe(side[measure])] : []));
    const unseen = harms.flatMap(([risk, measure, noun]) =>
      side.name === 'given' && side[measure] === 0 && risks.includes(risk) ? [noun] : [],
    );
    return [
      `${subject} ${seen.length === 0 ? 'delivered every record once in this run' : formatList(seen)}.`,
      ...(unseen.length === 0 ? [] : [`It still risks ${formatList(unseen)}, which this run did not show.`]),
    ];
  });
  return sentences.join(' ');
}
