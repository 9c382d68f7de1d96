// Formats the results of the `engines` campaign for tests/campaigns/figures, and finds the rows that need an
// explanation.

export type EngineResult = {
  readonly drill: string;
  readonly engine: string;
  readonly passed: boolean;
  /** The failure and the unmet expectations of a run that did not pass. */
  readonly problems: readonly string[];
  /** A measure is null if the drill does not take it. */
  readonly lost: number | null;
  readonly duplicated: number | null;
  readonly writesUnavailableMs: number | null;
  /** The machine's one-minute load average at the end of the run. */
  readonly load: number;
};

export type Explanation = {
  readonly drills: readonly string[];
  readonly text: string;
  /** Matches the problem of the failed runs that the text explains. Without it, the text explains only a difference. */
  readonly problem?: RegExp;
  /** True for a failure that has no fix and may recur. The report lists it as a limit. */
  readonly isUnresolved?: boolean;
};

export type EngineReport = {
  readonly drills: readonly string[];
  readonly results: readonly EngineResult[];
  readonly explanations: readonly Explanation[];
  readonly isSupported: (drill: string, engine: string) => boolean;
};

/** Returns the drills that lack an explanation although a run failed, or only some runs lost or duplicated records. */
export function listUnexplainedDrills(
  results: readonly EngineResult[],
  explanations: readonly Explanation[],
): string[] {
  const signOf = (count: number | null) => (count === null ? 'unknown' : count > 0);
  return [...new Set(results.map(({ drill }) => drill))].filter((drill) => {
    const runs = results.filter((each) => each.drill === drill);
    const passedRuns = runs.filter(({ passed }) => passed);
    const outcomes = new Set(passedRuns.map(({ lost, duplicated }) => `${signOf(lost)} ${signOf(duplicated)}`));
    const own = explanations.filter(({ drills }) => drills.includes(drill));
    const isExplained = ({ passed, problems }: EngineResult): boolean =>
      passed || (problems.length > 0 && problems.every((text) => own.some(({ problem }) => problem?.test(text))));
    return (outcomes.size > 1 && own.every(({ problem }) => problem !== undefined)) || !runs.every(isExplained);
  });
}

export function formatEngineReport({ drills, results, explanations, isSupported }: EngineReport): string {
  const engines = [...new Set(results.map(({ engine }) => engine))].sort().reverse();
  const runsOf = (drill: string, engine: string) =>
    results.filter((each) => each.drill === drill && each.engine === engine);
  const isShown = (drill: string) => engines.some((engine) => engine !== 'highwater' && isSupported(drill, engine));
  const shown = drills.filter(isShown);
  const rows = [
    ['drill', ...engines.map(formatEngine)],
    ['---', ...engines.map(() => '---')],
    ...shown.map((drill) => [
      code(drill),
      ...engines.map((engine) => (isSupported(drill, engine) ? formatCell(runsOf(drill, engine)) : 'not available')),
    ]),
  ];
  const totals = engines.map((engine) => {
    const first = shown.flatMap((drill) => runsOf(drill, engine)[0] ?? []);
    return `${first.filter(({ passed }) => passed).length} of ${first.length} on ${formatEngine(engine)}`;
  });
  const loads = results.map(({ load }) => load);
  const formatNote = (each: Explanation) => `- ${each.drills.map(code).join(', ')}: ${each.text}`;
  const notes = explanations.filter(({ isUnresolved }) => isUnresolved !== true).map(formatNote);
  const unresolved = [
    ...explanations.filter(({ isUnresolved }) => isUnresolved === true).map(formatNote),
    ...listUnexplainedDrills(results, explanations).map((drill) => {
      const problems = results.flatMap((each) => (each.drill === drill ? each.problems : []));
      return `- ${code(drill)}: **not explained.** ${problems.join('; ')}`.trimEnd();
    }),
  ];
  return [
    `In this run, **${totals.join(' and ')}** passed, without counting repeats.`,
    `A cell shows the lost or duplicated records, which some drills intend, and the longest pause in writes. The run passed unless the cell says otherwise.${rows.flat().includes('') ? ' An empty cell was not run.' : ''}`,
    rows.map((row) => `| ${row.join(' | ')} |`).join('\n'),
    ...(notes.length === 0 ? [] : ['### Failures and differences', notes.join('\n')]),
    '### Limits of the comparison',
    [
      ...unresolved,
      `- Pauses do not compare the engines’ speed: the load average was ${Math.min(...loads)} to ${Math.max(...loads)}, and the \`laptop\` profile fences a broker after 1 s on Highwater and after 3 s on Kafka.`,
      `- Kafka cannot run the drills with a disk, power or clock fault: ${drills
        .filter((drill) => !isShown(drill))
        .map(code)
        .join(', ')}.`,
    ].join('\n'),
  ].join('\n\n');
}

/** Shows the first attempt. A repeat never improves a cell, but one that failed is mentioned. */
function formatCell([first, ...repeats]: readonly EngineResult[]): string {
  if (first === undefined) return '';
  const { passed, lost, duplicated, writesUnavailableMs } = first;
  const failedRepeats = repeats.filter((each) => !each.passed).length;
  const details = [
    ...(passed ? [] : ['**failed**']),
    ...(lost ? [`${lost} lost`] : []),
    ...(duplicated ? [`${duplicated} duplicated`] : []),
    ...(writesUnavailableMs ? [`${(writesUnavailableMs / 1000).toFixed(1)} s`] : []),
    ...(failedRepeats === 0 ? [] : [`failed repeats: ${failedRepeats} of ${repeats.length}`]),
  ];
  return details.join('; ') || 'passed';
}

const code = (text: string): string => `\`${text}\``;
const formatEngine = (engine: string): string =>
  engine === 'highwater' ? 'Highwater' : engine.replace('apache-kafka@', 'Kafka ');
