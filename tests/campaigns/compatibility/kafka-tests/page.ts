// Formats the results of Apache Kafka's own tests for tests/campaigns/figures.

import { testClassGroups } from './classes.ts';
import { countOutcomes, simpleClassName, type KafkaTestOutcome } from './outcomes.ts';

export function renderReport(found: readonly KafkaTestOutcome[]): string {
  const known = new Set(testClassGroups.flatMap(({ classes }) => classes));
  const outcomes = found.filter(({ className }) => known.has(className));
  const all = countOutcomes(outcomes);
  const hasRun = (name: string): boolean => outcomes.some(({ className }) => className === name);
  const listNames = (classes: readonly string[]): string => classes.map((name) => simpleClassName(name)).join(', ');
  const areas = testClassGroups.filter(({ classes }) => classes.some(hasRun));
  const rows = areas.map(({ title, classes }) => {
    const counts = countOutcomes(outcomes.filter(({ className }) => classes.includes(className)));
    return `| ${[title, counts.passed, counts.failed, counts.differs, counts.inside].join(' | ')} |`;
  });
  const notRun = [...known].filter((name) => !hasRun(name));
  const listByReason = (heading: string, status: KafkaTestOutcome['is']): string[] => {
    const names = new Map<string, Set<string>>();
    for (const { className, name, reason } of outcomes.filter(({ is }) => is === status))
      names.set(reason, (names.get(reason) ?? new Set<string>()).add(`${simpleClassName(className)}.${name}`));
    const items = [...names].map(([reason, tests]) => {
      return `- ${status === 'failed' ? `\`${reason}\`` : reason} (${[...tests].join(', ')})`;
    });
    return items.length === 0 ? [] : [`### ${heading}`, '', ...items, ''];
  };
  return [
    `${known.size - notRun.length} classes of Apache Kafka 4.3.1’s integration tests ran against Highwater clusters, with Kafka’s own clients and assertions.`,
    ...(notRun.length === 0 ? [] : [`Not run: ${listNames(notRun)}.`]),
    '',
    `**At the first attempt, ${all.passed} passed, ${all.failed} failed, and ${all.differs} differ for a known reason.** ${all.inside} were skipped because they`,
    'inspect Kafka’s internal objects, load its plugins, need an unsupported cluster setup, or are disabled in Kafka.',
    '',
    '| area | passed | failed | differs | skipped |',
    '| --- | --- | --- | --- | --- |',
    ...rows,
    '',
    ...listByReason('Failures', 'failed'),
    ...listByReason('Differences', 'differs'),
  ].join('\n');
}
