// Writes test suites as JUnit XML, for scripted drills and for drills of services.

import { escapeMarkup } from './escape-markup.ts';

export type JunitCase = {
  readonly className: string;
  readonly name: string;
  /** Null if the case passed. */
  readonly outcome: 'failure' | 'error' | 'skipped' | null;
  /** The reason for the outcome, or the output of a case that passed. GitLab shows only this. */
  readonly content?: string;
  /** Jenkins shows this. It is the first line of the content by default, because an attribute cannot hold line breaks. */
  readonly message?: string;
};

export type JunitSuite = {
  readonly name: string;
  readonly elapsedMs: number;
  readonly properties: Readonly<Record<string, string | number>>;
  readonly cases: readonly JunitCase[];
  readonly outputs?: readonly string[];
  /** Whether the suite states its number of skipped cases, even if that is 0. */
  readonly canSkip?: boolean;
};

const formatAttributes = (attributes: Readonly<Record<string, string | number>>): string =>
  Object.entries(attributes)
    .map(([name, value]) => ` ${name}="${escapeMarkup(value)}"`)
    .join('');

const formatOutput = (text: string): string => `<system-out>${escapeMarkup(text)}</system-out>`;

function formatCase({
  className,
  name,
  outcome,
  content = '',
  message = content.split('\n')[0] ?? '',
}: JunitCase): string {
  const body =
    outcome === null
      ? content && formatOutput(content)
      : `<${outcome}${formatAttributes({ message })}>${escapeMarkup(content)}</${outcome}>`;
  return `<testcase${formatAttributes({ classname: className, name })}>${body}</testcase>`;
}

function formatSuite({ name, elapsedMs, properties, cases, outputs = [], canSkip = false }: JunitSuite): string {
  const count = (outcome: JunitCase['outcome']): number => cases.filter((each) => each.outcome === outcome).length;
  const attributes = formatAttributes({
    name,
    tests: cases.length,
    failures: count('failure'),
    errors: count('error'),
    ...(canSkip && { skipped: count('skipped') }),
    time: (elapsedMs / 1000).toFixed(3),
  });
  const list = Object.entries(properties).map(([key, value]) => `<property${formatAttributes({ name: key, value })}/>`);
  const children = [
    `<properties>${list.join('')}</properties>`,
    ...cases.map(formatCase),
    ...outputs.map(formatOutput),
  ];
  return [`  <testsuite${attributes}>`, ...children.map((each) => `    ${each}`), '  </testsuite>'].join('\n');
}

export const writeJunit = (suites: readonly JunitSuite[]): string =>
  `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites name="highwater drills">\n${suites.map(formatSuite).join('\n')}\n</testsuites>\n`;
