// Parses a command line against the options of one command. An option cannot be declared without its help text.

import { parseArgs } from 'node:util';
import { didYouMean, UsageError } from './usage.ts';

export type OptionDefinition =
  | { readonly type: 'boolean'; readonly help: string }
  | { readonly type: 'string'; readonly placeholder: string; readonly multiple: boolean; readonly help: string };
export type OptionDefinitions = Readonly<Record<string, OptionDefinition>>;

export type ParsedArguments = {
  readonly values: Readonly<Record<string, string | boolean | readonly string[] | undefined>>;
  readonly positionals: string[];
};

export const flagOption = (help: string): OptionDefinition => ({ type: 'boolean', help });

export function valueOption(placeholder: string, help: string): OptionDefinition {
  return { type: 'string', placeholder, multiple: false, help };
}

export function repeatableOption(placeholder: string, help: string): OptionDefinition {
  return { type: 'string', placeholder, multiple: true, help };
}

/**
 * Parses a command line and throws UsageError if it is invalid. It does its own validation instead of using the strict
 * mode of Node's `parseArgs`, whose error messages take up to three lines.
 *
 * If a single-value option is repeated with different values, the last value is used and `warn` is called. This is not
 * an error, because a command line may override an option that an alias or npm script has set.
 */
export function parseArguments(
  args: string[],
  { options, takesArguments = false }: { readonly options: OptionDefinitions; readonly takesArguments?: boolean },
  warn: (text: string) => void = (text) => console.error(text),
): ParsedArguments {
  const { values, positionals, tokens } = parseArgs({ args, options, strict: false, tokens: true });
  const overridden = new Set<string>();
  for (const token of tokens) {
    if (token.kind === 'positional' && !takesArguments) throw new UsageError(`unexpected argument "${token.value}"`);
    if (token.kind !== 'option') continue;
    const option = Object.hasOwn(options, token.name) ? options[token.name] : undefined;
    if (option === undefined) {
      // Report the argument as it was typed, because `parseArgs` splits a word such as `-json` into four short options.
      const [written = ''] = (args[token.index] ?? '').split('=');
      const near = didYouMean(written.replace(/^-+/, ''), Object.keys(options), (name) => `--${name}`);
      throw new UsageError(`there is no option ${written}${near}`);
    }
    const { rawName, value: given } = token;
    if (option.type === 'boolean') {
      if (given !== undefined) throw new UsageError(`${rawName} takes no value`);
    } else if (given === undefined) {
      throw new UsageError(`${rawName} needs a value: ${rawName} ${option.placeholder}`);
    } else if (!token.inlineValue && /^-./s.test(given)) {
      throw new UsageError(`${rawName} needs a value; write ${rawName}=${given} if that is the value`);
    } else if (!option.multiple && given !== values[token.name]) {
      overridden.add(token.name);
    }
  }
  // The warning omits the values, because they may be passwords.
  for (const name of overridden) {
    warn(`highwater: --${name} takes one value but was given several; only the last one is used`);
  }
  return { values: values as ParsedArguments['values'], positionals };
}
