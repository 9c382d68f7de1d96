// Writes a fix in the user's syntax, both as the changed lines and as all of the producer's settings.

import type { ProducerConfigFix, ProducerLibrary } from '../../contract/producer-config-views.ts';
import { describeSideEffect } from '../../core/settings/setting-effects.ts';
import { acksAllEffect } from '../common/fix-producer.ts';
import { describeIdempotenceLimit, type ClientLibrary } from '../common/library-table.ts';
import { libraries } from './libraries.ts';
import { formatValue, type GivenValues } from './library.ts';
import { listEffective, type ProducerSource, type SettingLine } from './source.ts';

export function writeFix(
  name: ProducerLibrary,
  source: ProducerSource,
  changes: GivenValues,
  topicChange: string | null,
): ProducerConfigFix {
  const { syntax } = source;
  const comments = (texts: readonly string[]): readonly string[] =>
    syntax.comment === null ? [] : texts.map((text) => `${syntax.comment} ${text}`);
  const effective = listEffective(source);
  const removed = source.problems.flatMap(({ rejectedName }) => rejectedName ?? []);
  const changed = libraries[name].settings.flatMap((definition): SettingLine | [] => {
    const value = changes.get(definition.key);
    if (value === undefined) return [];
    const { scope, written } = effective.find((each) => each.definition === definition) ?? syntax.locate(definition);
    // franz-go has no option that turns idempotence back on, so a default is restored by removing the option.
    const isRemoved =
      definition.key === 'transactionalId' ||
      (name === 'franz-go' && value === definition.fallback && definition.key !== 'acks');
    if (isRemoved) removed.push(written);
    return isRemoved ? [] : { scope, written, definition, value: formatValue(definition, value) };
  });
  const omitted: string[] = [];
  const kept = effective.flatMap(({ scope, written, definition, value, placeholder }): SettingLine | [] => {
    if (changes.has(definition.key)) return changed.find((each) => each.definition === definition) ?? [];
    const text =
      placeholder ??
      (typeof value === 'number' && definition.key !== 'transactionalId' ? formatValue(definition, value) : null);
    if (text === null) omitted.push(`Keep your value of ${written}.`);
    return text === null ? [] : { scope, written, definition, value: text };
  });
  const place = source.name === 'default' ? [] : [`These settings belong to the profile ${source.name}.`];
  const header = [
    'Producer settings only: merge them into your configuration, which keeps its addresses and secrets.',
    ...place,
    ...omitted,
  ];
  const all = [...new Set([...kept, ...changed]), ...source.others];
  return {
    lines: [...syntax.write(changed, false), ...removed.map((each) => `${syntax.comment ?? '//'} Remove ${each}.`)],
    text: `${[...comments(header), ...syntax.write(all, true)].join('\n')}\n`,
    topicChange,
  };
}

/** Lists the effects of a fix, and the limits of the library that no fix removes. */
export function listFixNotes(
  client: ClientLibrary,
  changes: GivenValues | null,
  topicChange: string | null,
): readonly string[] {
  const { hasPassed, fault, caveat = null } = client;
  return [
    changes?.has('acks') === true ? acksAllEffect : null,
    topicChange === null ? null : describeSideEffect('min.insync.replicas', '2'),
    describeIdempotenceLimit(client) ?? null,
    fault === undefined || hasPassed
      ? null
      : `If you have upgraded, state your version in a comment, such as “${fault.library} v${fault.lowestGoodVersion}”.`,
    caveat,
  ].filter((note) => note !== null);
}
