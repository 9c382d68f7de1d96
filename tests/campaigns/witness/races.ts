// The measures that depend on the exact moment of a fault, so that two runs on Apache Kafka need not agree either.

type Race = {
  readonly scenarios: readonly string[];
  readonly measure: string;
  /** The largest value that the race can explain. */
  readonly most: number;
  readonly cause: string;
};

const races: readonly Race[] = [
  {
    scenarios: ['leader-killed', 'leader-stopped'],
    measure: 'failed.no-retries',
    most: 5,
    cause: 'a request in flight',
  },
  {
    scenarios: ['leader-killed', 'leader-stopped', 'rolling-restart-acks-one'],
    measure: 'lost.acks-one',
    most: 10,
    cause: 'an unreplicated record',
  },
  {
    scenarios: ['recreated-topic'],
    measure: 'skipped.earliest',
    most: 40,
    cause: 'which client finds the topic first',
  },
  {
    scenarios: ['consumer-crash', 'consumer-crash-kip848'],
    measure: 'deliveredAgain.earliest',
    // A member reads ten records per second, and commits every five seconds.
    most: 50,
    cause: 'the time since the last commit',
  },
];

/** Returns the cause of the race that explains all these values, or null if there is none. */
export function findRace(scenario: string, measure: string, values: readonly number[]): string | null {
  const race = races.find((each) => each.measure === measure && each.scenarios.includes(scenario));
  return race !== undefined && values.every((value) => value <= race.most) ? race.cause : null;
}
