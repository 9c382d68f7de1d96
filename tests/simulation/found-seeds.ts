// Seeds that once failed, with the bug that each exposed. Run them with `npm run simulate -- --seeds found`. A seed's
// plan changes with the generator, so each bug also has a regression test next to the fixed code.

export const foundSeeds: readonly { readonly seed: number; readonly found: string }[] = [
  { seed: 8, found: 'a follower refused an answer that reached over its segment size, and stayed out of the ISR' },
  {
    seed: 56,
    found: 'a topic id that a power loss tore was not written anew, and the next start refused the directory',
  },
  {
    seed: 272,
    found: 'the topic id of an empty log, torn after a clean stop, made the next start refuse the directory',
  },
  {
    seed: 2387,
    found: 'a power loss brought the note of a clean stop back: the next start served torn logs without recovery',
  },
  { seed: 4, found: 'an epoch checkpoint younger than the batches hid that a log differed from its leader’s' },
  { seed: 9157, found: 'a follower that had to begin inside a batch never came back into the ISR' },
  { seed: 65, found: 'a log start raised the recovery point over a topic id that was not safe yet' },
  { seed: 10065, found: 'the first flush after a clean stop left out the small files of what had been an empty log' },
  { seed: 93, found: 'small files that a killed process had not synced were not synced by the next one either' },
  {
    seed: 42329,
    found: 'a dead follower was taken back into the ISR, again and again, because of polls it made before',
  },
  { seed: 44018, found: 'a follower that caught up while its removal was on its way stayed out of the ISR for ever' },
  {
    seed: 43740,
    found: 'records outlived a power loss and their topic id did not: the topic made anew under that name showed them',
  },
  { seed: 50114, found: 'a log that moved between directories forgot all but the last batch of each producer' },
  { seed: 50147, found: 'a directory that failed as a topic was deleted took the whole broker with it' },
  {
    seed: 50158,
    found: 'a topic made anew while its directory was offline made the next start refuse both directories',
  },
  { seed: 60069, found: 'a directory that failed as a starting broker removed strays took the whole broker with it' },
  { seed: 515, found: 'a poll on its way brought a replica whose directory had failed back into the ISR' },
  { seed: 80108, found: 'a share group begun while the clock was ahead was assigned nothing until that time' },
  { seed: 11, found: 'a leader that was being removed never stood again, and nobody else could be voted for' },
  {
    seed: 101,
    found: 'an empty replica forgot its leader epoch when it changed its log directory, and refused its followers',
  },
];
