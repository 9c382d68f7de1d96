// Fits a long name and its detail into the lines of a client's card.

import { distinguishName, shortenName } from '../../../text/long-names.ts';
import type { StageCard } from '../model/stage-state.ts';

/** A generous average for the bold text of a card's name. */
const characterWidth = 7.3;
const topicLengthMin = 6;
const detailCharacterWidth = 5.6;
const cardPadding = 20;

/**
 * Returns at most `linesMax` lines, which end after a separator where possible. The last line has the whole rest of the
 * name, and may be too long for the card. It is shortened only if the card would look like that of one of `others`.
 */
export function splitName(
  name: string,
  cardWidth: number,
  linesMax = 3,
  others: readonly string[] = [],
): readonly string[] {
  const lengthMax = Math.floor((cardWidth - cardPadding) / characterWidth);
  const characters = Array.from(name);
  if (characters.length <= lengthMax || linesMax <= 1) return [distinguishName(name, others, lengthMax)];
  const afterSeparator = characters.slice(0, lengthMax).findLastIndex((each) => '.-_@:/ '.includes(each)) + 1;
  const end = afterSeparator > lengthMax / 2 ? afterSeparator : lengthMax;
  const line = characters.slice(0, end).join('');
  const rests = others.filter((other) => other.startsWith(line)).map((other) => other.slice(line.length));
  return [line, ...splitName(name.slice(line.length), cardWidth, linesMax - 1, rests)];
}

/**
 * Shortens a detail such as "reads orders · 1 member" by whole words. A group first loses its members, whereas a
 * producer keeps its acks. The verb is dropped next, and then words of the topic's name.
 */
export function fitDetail({ role, detail }: Pick<StageCard, 'role' | 'detail'>, cardWidth: number): string {
  const lengthMax = Math.floor((cardWidth - cardPadding) / detailCharacterWidth);
  const [, verb, topic, setting = ''] = /^(to|reads) (.+?)( · .*)?$/.exec(detail) ?? [];
  if (detail.length <= lengthMax || topic === undefined) return detail;
  const suffix = role === 'producer' ? setting : '';
  const withVerb = `${verb} ${topic}${suffix}`;
  if (withVerb.length <= lengthMax) return withVerb;
  const room = lengthMax - suffix.length;
  // One or two letters identify no topic, so the setting gets the whole line.
  if (topic.length > room && room < topicLengthMin && suffix !== '') return suffix.slice(' · '.length);
  // A shortened name can have two ellipses, each of which is as wide as two letters.
  return `${topic.length <= room ? topic : shortenName(topic, [], room - 2)}${suffix}`;
}
