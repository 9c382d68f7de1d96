// Reads each `ProducerConfig values:` block of a Java log. Older clients log the block before they decide on idempotence,
// so the lines after it count too.

import { defaultProfile } from '../../serde/client-config/profiles.ts';
import { doubtAt, lineAt } from './doubt.ts';
import { readFile } from './read-file.ts';
import { findVersion } from './releases.ts';
import { findDefinition, type ProducerSource } from './source.ts';

/** A block consists of settings, each after the logger's prefix, and of any comments that the user has added. */
const blockPattern =
  /ProducerConfig values:.*((?:\s*?\n(?:(?:.*?\s)?[a-z][\w.]* =(?: .*)?|[ \t]*(?:#|\/\/)(?!.*ProducerConfig values:).*)$)*)/gm;

export function readLog(given: string): readonly ProducerSource[] {
  // JSON logging puts a whole block on one line.
  const text = given.replaceAll(/ProducerConfig values: *\\[rn].*/g, (line) =>
    line.replaceAll(/(?:\\r)?\\n/g, '\n').replaceAll('\\t', '\t'),
  );
  const version = findVersion('java', text);
  const blocks = [...text.matchAll(blockPattern)];
  return blocks.flatMap(({ index, 1: block = '' }, position) => {
    const values = new Map(
      [...block.matchAll(/([a-z][\w.]*) = (\S+)(?: *|[ \t]+(?:#|\/\/).*)$/gm)].flatMap(([, name = '', value]) =>
        findDefinition('java', name, false) === undefined || value === 'null' ? [] : [[name, value] as const],
      ),
    );
    const line = lineAt(text, index);
    const isComplete = ['acks', 'enable.idempotence', 'retries'].every((name) => values.has(name));
    const doubt = isComplete
      ? null
      : doubtAt(line, 'starts a block that lacks acks, enable.idempotence or retries', true);
    const isEnabled = values.get('enable.idempotence') === 'true';
    const following = text.slice(index, blocks[position + 1]?.index);
    const isConfirmed = following.includes('Instantiated an idempotent producer') || /^[0-2]\./.test(version ?? '');
    const isIdempotent = values.has('transactional.id') || (isEnabled && isConfirmed);
    if (isIdempotent && !following.includes('ConfigException')) {
      values.set('acks', 'all').set('enable.idempotence', 'true');
      if (values.get('retries') === '0') values.delete('retries');
    } else if (isEnabled && !isIdempotent) {
      // The value may be only the default, whose effect depends on the release.
      values.delete('enable.idempotence');
    }
    const isAmbiguous = isEnabled && !isIdempotent && version === null && values.get('acks') === '1';
    const { message } = doubtAt(
      line,
      'starts a block whose meaning depends on the “Kafka version:” line that follows it in the log',
    );
    const name = blocks.length > 1 ? `producer-${position + 1}` : defaultProfile;
    return readFile('java', [...values].map((pair) => pair.join('=')).join('\n')).map((source): ProducerSource => ({
      ...source,
      name,
      doubt,
      problems: isAmbiguous ? [{ kind: 'unreadable', message }] : source.problems,
    }));
  });
}
