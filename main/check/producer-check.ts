// Reports the observed producers whose own settings can lose records. Weak topics have their own checks.

import type { CheckedProducer } from '../contract/observed-producers.ts';
import { nameWriter } from '../contract/service-views.ts';
import { formatList } from '../core/text/format.ts';
import { describeFix, fixProducer } from '../producers/common/fix-producer.ts';
import { recognizeLibrary } from '../producers/common/library-table.ts';
import { findProducerWeakness } from '../producers/judge-producer.ts';
import { defineCheck } from './define-check.ts';
import { buildFix, distinct, formatCountWithPlural } from './finding.ts';

export const unsafeProducerCheck = defineCheck({
  needs: [],
  worstLevel: 'warning',
  run({ producers = [] }) {
    const unsafe = producers.filter((producer) => findProducerWeakness(producer) !== null);
    if (unsafe.length === 0) return [];
    const nameOf = createProducerNamer(unsafe);
    const count = distinct(unsafe.map(nameOf)).length;
    return [
      {
        id: 'unsafe-producer',
        check: 'unsafe-producer',
        level: 'warning',
        title: `${formatCountWithPlural(count, 'producer', 'producers')} can lose records if a leader fails`,
        consequence: distinct(unsafe.flatMap((producer) => findProducerWeakness(producer) ?? [])).join(' '),
        affected: { topics: distinct(unsafe.map(({ topic }) => topic)), partitions: [], groups: [], brokers: [] },
        details: distinct(
          unsafe.map(
            (each) =>
              `${nameOf(each)} wrote to ${each.topic} with ${each.acks === -1 ? 'reused sequence numbers' : `acks=${each.acks}`}`,
          ),
        ),
        outage: null,
        fix: buildFix(`${describeFixes(unsafe)} This finding does not affect --fail-on.`, []),
      },
    ];
  },
});

/** Each fix names its producers, because the fix for one release of a library can make another release lose records. */
function describeFixes(producers: readonly CheckedProducer[]): string {
  const fixes = producers.flatMap((producer) => {
    const fix = fixProducer(recognizeLibrary(producer), producer);
    return fix === null ? [] : { name: nameWithRelease(producer), text: describeFix(fix), effect: fix.effect };
  });
  const effects = distinct(fixes.map(({ effect }) => effect));
  const sharedEffects = effects.length === 1 ? effects : [];
  const byAdvice = Map.groupBy(fixes, ({ text, effect }) => (effects.length === 1 ? text : `${text} ${effect}`));
  const advice = [...byAdvice].map(
    ([text, own]) => `For ${formatList(distinct(own.map(({ name }) => name)))}: ${text}`,
  );
  return [...advice, ...sharedEffects].join(' ');
}

const nameProducer = (producer: CheckedProducer): string => nameWriter(producer) || 'a client without an id';

/** Processes with different libraries can share a name. A library that reports no name often has it in its client id. */
function nameWithRelease(producer: CheckedProducer): string {
  const { clientId, software, softwareVersion = '' } = producer;
  const library = software ? `${software} ${softwareVersion}`.trimEnd() : clientId;
  const name = nameProducer(producer);
  return library === '' || library === name ? name : `${name} (${library})`;
}

/** Returns a function that adds the release only to a name that several different producers have. */
function createProducerNamer(producers: readonly CheckedProducer[]): (producer: CheckedProducer) => string {
  const byName = [...Map.groupBy(producers, nameProducer)];
  const shared = new Set(byName.flatMap(([name, own]) => (distinct(own.map(nameWithRelease)).length > 1 ? name : [])));
  return (producer) => (shared.has(nameProducer(producer)) ? nameWithRelease(producer) : nameProducer(producer));
}
