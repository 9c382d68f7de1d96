// The rule for "Safe": the text is recognized as the settings of a producer, and every part of it that can change the
// verdict was read. code-doubts.ts and file-doubts.ts apply the rule, and return the first part that breaks it.

import { producerPropertyNames } from '../../drills/clients/producer-presets.ts';
import type { SettingDefinition } from './library.ts';

export type Doubt = {
  /** A sentence that names the line. It never quotes the text, which may hold a secret. */
  readonly message: string;
  /** True if the library's defaults may not apply, so that only the text's own values can show a risk. */
  readonly hidesDefaults: boolean;
};

export const wayForward =
  'To see the settings in effect, attach the client to a Highwater cluster and choose it under Producers, “Check a configuration…”, “Start from…”, or check the “ProducerConfig values:” block that Java logs.';

export const lineAt = (text: string, index: number): number => text.slice(0, Math.max(0, index)).split('\n').length;

export const doubtAt = (line: number, predicate: string, hidesDefaults = false): Doubt => ({
  message: `Line ${line} ${predicate}.`,
  hidesDefaults,
});

export const fromElsewhere = 'takes settings from a place that the text does not show';

/** Matches the end of a deciding setting's name in any spelling, but not the same word in a longer name or in prose. */
const mention =
  /(?:(?<![a-z])acks|Acks|(?<![A-Z])ACKS|[Ii]dempoten(?:ce|cy|t)|IDEMPOTEN(?:CE|CY|T)|[Rr]etries|RETRIES)(?:_CONFIG|Write|(?![-\w]| [a-z]))|(?:max|MAX)[._-]?(?:[Ii]n[._-]?[Ff]light|IN_FLIGHT)|Retry\.Max\b/g;

export const findMentions = (text: string): readonly RegExpExecArray[] => [...text.matchAll(mention)];

/** `read` holds the settings that were read elsewhere in the text. Only acks and idempotence can cure an unsafe default. */
export function unreadMention(line: number, word: string, read: readonly { definition: SettingDefinition }[]): Doubt {
  const [isAcks, isIdempotence] = [/acks/i.test(word), /idempoten/i.test(word)];
  const other = /retr/i.test(word) ? 'retries' : 'maxInFlightRequestsPerConnection';
  const key = isAcks ? 'acks' : isIdempotence ? 'enableIdempotence' : other;
  const hidesDefaults = key !== other && !read.some(({ definition }) => definition.key === key);
  return doubtAt(line, `mentions ${producerPropertyNames[key]} in a form that cannot be read`, hidesDefaults);
}
