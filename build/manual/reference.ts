// Generates the reference sections of the manual from the tables in the code. A page marks each section with a pair of
// HTML comments, and the text around them is written by hand.

import { toJsonSchema, type JsonSchema } from '@valibot/to-json-schema';
import type { CommandDefinition } from '../../app/cli/command-definition.ts';
import { commands } from '../../app/cli/command-table.ts';
import { faultKindSynopsis } from '../../app/cli/fault-options.ts';
import { checkNames } from '../../main/contract/findings.ts';
import { probeFaultKinds } from '../../main/contract/moment-kinds.ts';
import { defaultPeerForFault, faultKindDefinition, faultKindNames } from '../../main/core/faults/fault-kinds.ts';
import { projectSchema } from '../../main/project/project-file.ts';
import { actionNames, drillFileSchema } from '../../main/drills/file-format/drill-file.ts';
import { faultStepName } from '../../main/core/faults/menu-faults.ts';
import { formatFaultStepSettings } from '../../main/drills/file-format/fault-steps.ts';
import { drillMeasures } from '../../main/contract/measures.ts';
import * as descriptions from './descriptions.ts';
import { listStepKeyRows, stepKeyColumns } from './step-keys.ts';

type Row = readonly string[];

const code = (text: string): string => (text === '' ? '' : `\`${text}\``);
/** Help is plain text, in which these characters must not turn into emphasis, links or HTML. */
const escapeHelp = (text: string): string => text.replaceAll(/[*<[]|(?<!\w)_/g, '\\$&');

/** The columns are not padded, so that a changed row is one line in a diff. */
function table(head: Row, rows: readonly Row[]): string {
  const line = (cells: Row): string => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`;
  return ['<!-- prettier-ignore -->', line(head), line(head.map(() => '---')), ...rows.map(line)].join('\n');
}

/** Returns a row for each description. Throws unless the descriptions cover exactly the names that the code has. */
export function describedRows(names: readonly string[], texts: Readonly<Record<string, string>>): Row[] {
  const described = Object.keys(texts).flatMap((key) => key.split(' '));
  const missing = names.filter((name) => !described.includes(name));
  const removed = described.filter((name) => !names.includes(name));
  if (missing.length > 0 || removed.length > 0) {
    throw new Error(
      `Update build/manual/descriptions.ts. Missing: ${missing.join(', ') || 'none'}. ` +
        `Not in the code: ${removed.join(', ') || 'none'}.`,
    );
  }
  return Object.entries(texts).map(([key, text]) => [key.split(' ').map(code).join(' '), text]);
}

export function replaceSection(page: string, name: string, content: string): string {
  const opening = `<!-- generated:${name} -->`;
  const start = page.indexOf(opening);
  const end = page.indexOf('<!-- /generated -->', start);
  if (start < 0 || end < 0) throw new Error(`The page has no section from ${opening} to <!-- /generated -->.`);
  return `${page.slice(0, start)}${opening}\n\n${content}\n\n${page.slice(end)}`;
}

/** Lists the forms of every command. Their options are left to `highwater help`. */
function commandForms(): string {
  return Object.entries<CommandDefinition>(commands)
    .flatMap(([name, { forms }]) =>
      forms.map(([synopsis, text]) => `- ${code(`${name} ${synopsis}`.trimEnd())}: ${escapeHelp(text)}`),
    )
    .join('\n');
}

/** Returns the keys of an object, of the object in a union, or of the objects in a list or map. */
export function keysOf(schema: JsonSchema | boolean | undefined): [string, JsonSchema][] {
  if (typeof schema !== 'object') return [];
  if (schema.properties !== undefined) {
    return Object.entries(schema.properties).flatMap(([key, value]) =>
      typeof value === 'object' ? [[key, value]] : [],
    );
  }
  return [...(schema.anyOf ?? []), ...[schema.items ?? []].flat(), schema.additionalProperties].flatMap(keysOf);
}

export function keysAt(
  source: typeof projectSchema | typeof drillFileSchema,
  path: readonly string[],
): [string, JsonSchema][] {
  let keys = keysOf(toJsonSchema(source, { typeMode: 'input', errorMode: 'ignore' }));
  for (const step of path) keys = keysOf(keys.find(([key]) => key === step)?.[1]);
  if (keys.length === 0) throw new Error(`The schema has no keys at ${path.join('.')}.`);
  return keys;
}

/** `shared` names the keys that are described once, as the options of a command. */
function projectKeys(path: readonly string[], shared?: { readonly command: string; readonly keys: string }): string {
  const keys = keysAt(projectSchema, path);
  const isShared = ([key]: [string, JsonSchema]): boolean => shared?.keys.split(' ').includes(key) === true;
  const rows = keys
    .filter((each) => !isShared(each))
    .map(([key, { description, enum: values }]) => [
      code(key),
      [
        values === undefined ? '' : `${values.map((value) => code(String(value))).join(', ')}.`,
        escapeHelp(description ?? ''),
      ]
        .join(' ')
        .trim() || 'Required.',
    ]);
  if (shared !== undefined) {
    const names = keys.filter(isShared).map(([key]) => code(key));
    rows.push([names.join(', '), `Like the options of ${code(`highwater ${shared.command}`)}.`]);
  }
  return rows.map((row) => `- ${row.join(': ')}`).join('\n');
}

/** Lists the keys of each section of a drill file, with their allowed values and defaults. */
function drillKeys(): string {
  const sections = ['cluster', 'topics', 'producers', 'groups', 'copiers', 'programs', 'registrars'];
  const describe = ([key, { enum: values, default: fallback }]: [string, JsonSchema]): string => {
    const shown = values?.map((value) => (value === fallback ? `**${String(value)}**` : String(value))).join('/');
    const detail =
      shown ?? (['string', 'number', 'boolean'].includes(typeof fallback) ? `**${String(fallback)}**` : '');
    return `${code(key)} ${detail}`.trimEnd();
  };
  const rows = sections.map((section) => [code(section), keysAt(drillFileSchema, [section]).map(describe).join(', ')]);
  return table(['section', 'keys, with defaults in bold'], rows);
}

function faultKinds(): string {
  const rows = faultKindNames.map((kind) => [
    code(kind),
    // The page states once which options all link faults share.
    code(faultKindSynopsis(kind).replace('[--peer PEER] [--direction both|in|out]', '').trim()),
    [code(faultStepName(kind)), formatFaultStepSettings(kind)].filter((each) => each !== '').join(': '),
    faultKindDefinition(kind).does,
  ]);
  return table(['kind', 'options', 'drill step: settings', 'effect'], rows);
}

function faultFields(): string {
  const rows = faultKindNames.map((kind) => {
    const { on, amounts } = faultKindDefinition(kind);
    const peer = on === 'link' || on === 'message' ? [['peer', defaultPeerForFault(kind)] as const] : [];
    const direction = on === 'link' ? [['direction', 'both'] as const] : [];
    const own = Object.entries(amounts).map(([name, { otherwise }]) => [name, otherwise] as const);
    const fields = [...own, ...peer, ...direction];
    const required = fields.flatMap(([name, otherwise]) => (otherwise === undefined ? code(name) : []));
    const optional = fields.flatMap(([name, otherwise]) =>
      otherwise === undefined ? [] : code(`${name}: ${JSON.stringify(otherwise).replaceAll('"', "'")}`),
    );
    return [code(kind), required.join(', '), optional.join(', ')];
  });
  return table(['kind', 'required', 'optional, with defaults'], rows);
}

const conditionNames = (): string[] => keysAt(drillFileSchema, ['steps', 'wait']).map(([name]) => name);

/** The generated sections of each page in docs/, by the name in their opening comment. */
export const generatedSections: Readonly<Record<string, Readonly<Record<string, () => string>>>> = {
  'reference/commands.md': { commands: commandForms },
  'guides/test-suites.md': { faults: faultFields },
  'reference/findings.md': {
    checks: () => table(['check', 'reported when'], describedRows(Object.keys(checkNames), descriptions.checks)),
  },
  'reference/project-file.md': {
    cluster: () =>
      projectKeys(['cluster'], {
        command: 'up',
        keys: 'controllers racks port host profile quickRejoin engine logDirs tls',
      }),
    topics: () => projectKeys(['topics']),
    seed: () =>
      projectKeys(['topics', 'seed'], {
        command: 'produce',
        keys: 'format keySeparator wholeRow consoleHeaders avroJson',
      }),
    generate: () => projectKeys(['topics', 'generate'], { command: 'generate', keys: 'count keys keyField skew' }),
    services: () => projectKeys(['services']),
    acls: () => projectKeys(['acls']),
  },
  'DRILLS.md': {
    keys: drillKeys,
    kinds: faultKinds,
    steps: () => table(['step', 'effect'], describedRows(actionNames, descriptions.steps)),
    'step-keys': () => table(stepKeyColumns, listStepKeyRows()),
    conditions: () => table(['condition', 'value'], describedRows(conditionNames(), descriptions.conditions)),
    moments: () => table(['`by`', 'effect'], describedRows(probeFaultKinds, descriptions.moments)),
    measures: () =>
      table(
        ['measure', 'of', 'label', 'meaning'],
        drillMeasures.map(({ name, scope, aggregation, label, meaning }) => [
          code(name),
          aggregation === 'max' ? `${scope} (max)` : scope,
          label,
          meaning,
        ]),
      ),
  },
};
