// The entry of `highwater clone` in the command table.

import type { CommandDefinition } from './command-definition.ts';
import { flagOption, repeatableOption, valueOption } from './parse-options.ts';
import { confirmationOptions, jsonOption, registryOption, clusterSelectionOptions } from './shared-options.ts';

export const topicsOption = valueOption(
  'PATTERN',
  "only these topics: names with wildcards, like 'orders,payments-*', or a regular expression",
);

export const cloneCommandDefinition = {
  task: 'run',
  summary: 'clone a cluster locally',
  forms: [
    [
      '--bootstrap HOST:PORT --to DIR',
      'Creates a local cluster with the brokers, topics, schemas and groups of another one, without changing it. ' +
        'Start it with "highwater up --data DIR". Repeat the command to resume an interrupted copy of records. ' +
        'Exit code 1 if it skipped records that could not be masked.',
    ],
    ['--bootstrap HOST:PORT --save FILE', 'Writes the brokers and topics as a project file.'],
  ],
  options: {
    to: valueOption('DIR', 'a new or empty directory for the clone'),
    save: valueOption('FILE', 'writes a new project file, such as highwater.yaml'),
    topics: topicsOption,
    records: valueOption('N|all', 'copies the newest N records of each topic (default: no records)'),
    since: valueOption('TIME', 'copies the records since a date such as 2026-01-31T08:00Z, or an age such as 2h'),
    filter: valueOption('EXPRESSION', "copies only matching records, like 'value.amount > 100'"),
    'mask-all': flagOption('masks the contents of keys, values and headers; the preview proposes fields to keep'),
    'mask-all-except': repeatableOption('PATH', 'masks their contents except for these fields'),
    mask: repeatableOption('PATH', 'masks a field, such as value.customer.email, key or headers.token'),
    'mask-exempt': repeatableOption('PATH', 'exempts a field from the search for copies of the values of --mask'),
    'mask-map': repeatableOption('PATH', 'masks the keys of this JSON object, even if they look like field names'),
    'secret-file': valueOption(
      'FILE',
      'file with the masking secret (default: $HIGHWATER_MASK_SECRET, or a random secret that is then discarded)',
    ),
    rate: valueOption('MB', 'reads at most this many megabytes of records per second (default 10); 0 means no limit'),
    'no-schemas': flagOption('leaves out the schemas'),
    controllers: valueOption(
      'N',
      'number of dedicated controllers; with 0, brokers are the voters (default: as in the source)',
    ),
    'max-brokers': valueOption('N', 'above this many brokers, some are left out (default 12)'),
    'max-replicas': valueOption('N', 'above this many replicas, only representative topics are kept (default 3000)'),
    port: valueOption('PORT', "client port of the clone's first broker (default, or 0: a free one from 19092)"),
    ...confirmationOptions,
    registry: registryOption,
    ...clusterSelectionOptions,
    json: jsonOption,
  },
} as const satisfies CommandDefinition;
