// Replaces placeholders such as `{bootstrap}` in the commands, environment and record templates of a user's program. A
// command also receives each placeholder value as an environment variable, such as HIGHWATER_BOOTSTRAP.

import type { ProgramCommand } from '../../runtime/programs.ts';
import { addAddressVariables } from './address-variables.ts';
import type { ProgramPlan } from './program-plan.ts';

export type PlaceholderValues = Readonly<Record<string, string>>;

/** Matches `{name}`, but not `${name}`, which is a variable of a shell or of a framework such as Spring. */
const commandPlaceholder = /(?<!\$)\{(\w+)\}/g;
/** Matches values that are plain enough to insert into a POSIX shell or cmd.exe command without quoting. */
const plainValue = /^[\w.:,/@+-]+$/;

const valueOf = (values: PlaceholderValues, name: string): string | undefined =>
  Object.hasOwn(values, name) ? values[name] : undefined;
const variableOf = (name: string): string => `HIGHWATER_${name.toUpperCase()}`;

/** Fills a record template. Unknown placeholders stay unchanged. */
export function fillPlaceholders(text: string, values: PlaceholderValues): string {
  return text.replace(/\{(\w+)\}/g, (placeholder, name: string) => valueOf(values, name) ?? placeholder);
}

/** Lists the names of the placeholders in the words of a command or in the values of its environment. */
export function listPlaceholders(texts: readonly string[]): string[] {
  return texts.flatMap((text) => [...text.matchAll(commandPlaceholder)].map(([, name = '']) => name));
}

/** Whether one of the plan's commands or environment variables needs the address of a schema registry. */
export function usesRegistryPlaceholder(plan: Pick<ProgramPlan, 'command' | 'env'> & Partial<ProgramPlan>): boolean {
  const { command, check, verify, reset, send, env } = plan;
  const texts = [command, check ?? [], verify ?? [], reset ?? [], send ?? [], Object.values(env)].flat();
  return listPlaceholders(texts).includes('registry') || texts.some((text) => text.includes('HIGHWATER_REGISTRY'));
}

/**
 * Fills in the placeholders of a command and of its environment. In a shell script, a value with special characters is
 * passed through an environment variable: `{record}` becomes `"${HIGHWATER_RECORD}"`. This keeps the shell from
 * interpreting quotes or `$(…)` in the value.
 */
export function buildCommand(
  command: readonly string[],
  plan: Pick<ProgramPlan, 'env' | 'directory'>,
  values: PlaceholderValues,
): ProgramCommand {
  const fill = (text: string): string =>
    text.replace(commandPlaceholder, (placeholder, name: string) => valueOf(values, name) ?? placeholder);
  const env = Object.fromEntries([
    ...Object.entries(addAddressVariables(plan.env, values)).map(([name, value]) => [name, fill(value)] as const),
    ...Object.entries(values).map(([name, value]) => [variableOf(name), value] as const),
  ]);
  const { directory } = plan;
  if (/(^|[\\/])cmd(\.exe)?$/i.test(command[0] ?? '')) return fillCmdCommand({ command, env, directory }, values);
  const filled = command.map((word, index) => (isShellScript(command, index) ? fillScript(word, values) : fill(word)));
  return { command: filled, env, directory };
}

/** Whether the word at `index` is the script in `sh -c SCRIPT`, even behind a wrapper such as `env` or `timeout`. */
function isShellScript(command: readonly string[], index: number): boolean {
  const isShell = (word: string): boolean => /(^|[\\/])(ba|da|a|k|z)?sh(\.exe)?$/.test(word);
  return /^-[a-z]*c[a-z]*$/.test(command[index - 1] ?? '') && command.slice(0, index).some(isShell);
}

function fillScript(script: string, values: PlaceholderValues): string {
  return script.replace(commandPlaceholder, (placeholder, name: string, position: number) => {
    const value = valueOf(values, name);
    if (value === undefined || plainValue.test(value)) return value ?? placeholder;
    const reference = `\${${variableOf(name)}}`;
    const quote = openQuoteOf(script.slice(0, position));
    if (quote === '"') return reference;
    return quote === "'" ? `'"${reference}"'` : `"${reference}"`;
  });
}

/** Returns the quote that is open at the end of a partial shell script. `$(` starts a new quoting context. */
function openQuoteOf(script: string): string | null {
  const open: string[] = [];
  for (let index = 0; index < script.length; index++) {
    const [sign, innermost] = [script.charAt(index), open.at(-1)];
    if (sign === (innermost === '(' ? ')' : innermost)) open.pop();
    else if (innermost === "'") continue;
    else if (sign === '\\') index += 1;
    else if (sign === '(' && (innermost !== '"' || script.charAt(index - 1) === '$')) open.push(sign);
    else if (innermost !== '"' && (sign === '"' || sign === "'")) open.push(sign);
  }
  const innermost = open.at(-1) ?? null;
  return innermost === '(' ? null : innermost;
}

/**
 * Fills in the placeholders of a cmd.exe command. Values with special characters are passed by delayed expansion
 * (`!NAME!`), which happens only after cmd.exe has parsed the line.
 */
function fillCmdCommand({ command, env, directory }: ProgramCommand, values: PlaceholderValues): ProgramCommand {
  const escaped: Record<string, string> = {};
  const fill = (line: string): string =>
    line.replace(commandPlaceholder, (placeholder, name: string, position: number) => {
      const value = valueOf(values, name);
      if (value === undefined || plainValue.test(value)) return value ?? placeholder;
      const variable = `${variableOf(name)}_ESCAPED`;
      // Escape the value by the rules of Windows command lines, in which a backslash is special only before a quote.
      escaped[variable] = value.replace(/(\\*)"/g, '$1$1\\"').replace(/(\\+)$/, '$1$1');
      const isQuoted = line.slice(0, position).split('"').length % 2 === 0;
      return isQuoted ? `!${variable}!` : `"!${variable}!"`;
    });
  const [shell = '', ...words] = command.map(fill);
  const options = Object.keys(escaped).length === 0 ? [] : ['/v:on'];
  return { command: [shell, ...options, ...words], env: { ...env, ...escaped }, directory };
}
