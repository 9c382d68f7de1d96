// A result counts the partitions that paused together, and gives the cause of one. This states where the others differ.

import type { ClientOutage } from '../../contract/drill-views.ts';
import { formatList, plural } from '../../core/text/format.ts';
import { coversMostOf } from '../../results/timeline/client-gaps.ts';
import { listStated, type CauseSentence } from './cause-sentence.ts';

const comparedPartitionsMax = 24;
const namedPartitionsMax = 3;
const statedCausesMax = 2;

/** Two sentences give the same cause if they differ only in their partitions, brokers and durations. */
const toPattern = (sentence: string, { partition }: ClientOutage): string =>
  sentence
    .replaceAll(partition, '')
    .replace(/^For .+? of that time, |, which explains .+ of the pause/, '')
    .replaceAll(/[\d.,]+( m?s\b)?/g, '')
    .toLowerCase();

/** Returns an empty string if all partitions that paused together with `main` did so for its reason. */
export function explainOtherPartitions(
  main: ClientOutage,
  gaps: readonly ClientOutage[],
  explain: (gap: ClientOutage) => readonly CauseSentence[],
): string {
  const others = gaps
    .filter(
      ({ client, kind, partition }) => client === main.client && kind === main.kind && partition !== main.partition,
    )
    .filter((gap) => coversMostOf(gap, main))
    .slice(0, comparedPartitionsMax);
  if (others.length === 0) return '';
  const listSentences = (gap: ClientOutage): string[] => listStated(explain(gap)).map(({ text }) => text);
  const known = listSentences(main).map((sentence) => toPattern(sentence, main));
  const differences = others.flatMap((gap) => {
    const all = listSentences(gap);
    const sentences = all.filter((sentence) => !known.includes(toPattern(sentence, gap)));
    const isSame = all.length === 0 ? known.length === 0 : sentences.length === 0;
    return isSame ? [] : { gap, sentences };
  });
  const byCause = Map.groupBy(differences, ({ gap, sentences }) =>
    sentences.map((each) => toPattern(each, gap)).join(),
  );
  return [...byCause.values()]
    .slice(0, statedCausesMax)
    .map((alike) =>
      describeDifference(
        alike.map(({ gap }) => gap.partition),
        alike[0]?.sentences ?? [],
      ),
    )
    .join(' ');
}

/** `sentences` explain the first of the partitions. */
function describeDifference([first = '', ...rest]: readonly string[], sentences: readonly string[]): string {
  const more = rest.length < namedPartitionsMax ? rest : [plural(rest.length, 'other partition')];
  if (sentences.length === 0) return `The run shows no cause for the pause on ${formatList([first, ...more])}.`;
  const text = sentences.join(' ');
  const own =
    sentences[0]?.includes(first) === true ? text : `On ${first}, ${text.charAt(0).toLowerCase()}${text.slice(1)}`;
  return more.length === 0 ? own : `${own} The cause was similar on ${formatList(more)}.`;
}
