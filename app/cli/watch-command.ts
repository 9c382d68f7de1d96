// The entry of `highwater watch` in the command table.

import type { CommandDefinition } from './command-definition.ts';
import { flagOption, valueOption } from './parse-options.ts';
import { clusterSelectionOptions, confirmationOptions, jsonOption } from './shared-options.ts';

export const watchCommand = {
  task: 'inspect',
  summary: 'measure a maintenance',
  forms: [
    [
      '',
      'Watches a Kafka cluster until Ctrl-C while you restart it, and reports pauses, lost records and stalled groups. ' +
        'Exit code 1 if a record was lost or --max-pause was exceeded, and 3 if it could not judge.',
    ],
    ['-- COMMAND…', 'Runs the command, and watches until the cluster has recovered. Exit code 1 if the command fails.'],
  ],
  options: {
    for: valueOption('DURATION', 'ends the watch after this time, like 30m (default and maximum: 24h)'),
    'max-pause': valueOption('DURATION', "fails if the canary's writes or reads pause for longer, like 5s"),
    'fail-on-stall': flagOption('fails if a group stops committing while it has lag'),
    'recovery-timeout': valueOption('DURATION', 'how long to wait for recovery after the command (default 10m)'),
    topic: valueOption('NAME', "writes the canary's records to this existing topic instead of a temporary one"),
    'no-canary': flagOption('only reads; pauses and lost records are then not measured'),
    ...confirmationOptions,
    report: valueOption('FILE.html', 'saves a report, replacing an existing file'),
    junit: valueOption('FILE', 'saves the verdict as JUnit XML'),
    journal: valueOption('FILE', 'saves the run for "drill replay"'),
    json: jsonOption,
    ...clusterSelectionOptions,
  },
} as const satisfies CommandDefinition;
