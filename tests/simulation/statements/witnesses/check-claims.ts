// Checks that a result's rows are its claims, and that removing evidence only widens their bounds.

import { isDeepStrictEqual } from 'node:util';
import type { Claim } from '../../../../main/contract/claims.ts';
import type { Gap } from '../../../../main/contract/producer-views.ts';
import { unknown } from '../../../../main/core/interval.ts';
import { makeEpisodeClaims } from '../../../../main/results/episodes/episode-claims.ts';
import type { EpisodeEvidence, WriterEvidence } from '../../../../main/results/episodes/episode-evidence.ts';
import { forEachResult, type Rules } from './rules.ts';

type Removal = (evidence: EpisodeEvidence) => EpisodeEvidence;

const changeWriters =
  (change: (writer: WriterEvidence) => Partial<WriterEvidence>): Removal =>
  (evidence) => ({ ...evidence, writers: evidence.writers.map((writer) => ({ ...writer, ...change(writer) })) });

const changeGaps = (changes: Partial<Gap>): Removal =>
  changeWriters(({ gaps }) => ({ gaps: gaps.map((each) => ({ ...each, gap: { ...each.gap, ...changes } })) }));

const removals: Readonly<Record<string, Removal>> = {
  'the rhythms': changeGaps({ restMsMax: null }),
  'the presence of the producers': changeGaps({ presentMs: -Infinity }),
  'the identities': changeWriters(({ instances, gaps }) => ({
    instances: instances.map((each) => ({ ...each, sharedMs: Infinity })),
    gaps: gaps.filter(({ scope }) => scope !== 'connection'),
  })),
  'the logs': (evidence) => ({
    ...changeWriters(({ harms }) => ({
      harms: harms.map((each) => ({ ...each, lost: unknown, duplicated: unknown })),
    }))(evidence),
    totals: { lost: unknown, duplicated: unknown, limits: [] },
  }),
  'the responses': (evidence) => ({
    ...changeWriters(() => ({ gaps: [], rejections: [], leaderWaits: [] }))(evidence),
    areAllProducersObserved: false,
  }),
  'the fetches': (evidence) => ({
    ...evidence,
    readers: evidence.readers.map((each) => ({ ...each, reads: null, outages: [] })),
  }),
  'all but the first second': (evidence) => ({
    ...evidence,
    unmeasured: [{ fromMs: evidence.episode.startMs + 1000, toMs: null }],
  }),
};

const contains = ({ bounds: wide }: Claim, { bounds: narrow }: Claim): boolean =>
  wide.least <= narrow.least && (wide.most ?? Infinity) >= (narrow.most ?? Infinity);

export const claimRules = {
  'a row equals its claims': forEachResult(({ claims = [], clients }) =>
    claims.map(({ subject, measure, bounds }) => {
      // These measures have no field in a row.
      if (!('name' in subject) || ['leaderUnusableMs', 'failed', 'exits'].includes(measure)) return false;
      const row = clients.find(({ name, role }) => name === subject.name && role === subject.kind);
      const isCount = measure === 'lost' || measure === 'duplicated' || measure === 'rejected';
      return (
        !isDeepStrictEqual(row?.[isCount || measure === 'fetchedAgain' ? measure : 'pauseMs'], bounds) &&
        `${measure} of ${subject.name} differs`
      );
    }),
  ),
  'a pause has an obstacle': forEachResult(({ claims = [] }) =>
    claims.map(
      ({ subject, measure, bounds, cause }) =>
        (measure === 'writesWaitedMs' || measure === 'readsWaitedMs') &&
        (bounds.estimate ?? bounds.least) > 0 &&
        cause === null &&
        `${JSON.stringify(subject)} has none`,
    ),
  ),
  'removing evidence only widens a claim': forEachResult(({ evidence, claims = [] }) => {
    if (evidence === undefined) return 'a final result has no evidence';
    // The result states only the claims about affected clients. The others are checked as the evidence yields them.
    const all = makeEpisodeClaims(evidence).map(
      (claim) =>
        claims.find((each) => each.measure === claim.measure && isDeepStrictEqual(each.subject, claim.subject)) ??
        claim,
    );
    return Object.entries(removals).flatMap(([name, remove]) => {
      const weaker = makeEpisodeClaims(remove(evidence));
      return all.map((claim, index) => {
        const other = weaker[index];
        if (other !== undefined && contains(other, claim)) return false;
        return `without ${name}, ${JSON.stringify(claim)} narrows to ${JSON.stringify(other?.bounds)}`;
      });
    });
  }),
} satisfies Rules;
