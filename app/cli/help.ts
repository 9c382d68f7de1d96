// Formats the command table as help and as shell completion.

import { helpHeadings, type CommandDefinition } from './command-definition.ts';
import { commands, isCommandName } from './command-table.ts';
import type { OptionDefinition } from './parse-options.ts';
import { unknownSubcommandError, type UsageError } from './usage.ts';

const title = 'highwater: a real multi-broker, Kafka-compatible cluster on this machine';
const lineWidth = 120;
const descriptionColumn = 6;
const optionHelpColumn = 32;
const overviewNameWidth = 11;
const overviewColumnWidth = 39;

const table: readonly (readonly [string, CommandDefinition])[] = Object.entries(commands);

/** Returns the help of the named command, or the list of all commands if there is no such command. */
export function formatHelp(name: string | undefined): string {
  if (!isCommandName(name)) return formatOverview();
  const command: CommandDefinition = commands[name];
  const options = Object.entries(command.options).flatMap(([each, option]) => optionLines(each, option));
  return [
    title,
    '',
    ...formLines(name, command),
    ...(options.length === 0 ? [] : ['', 'Options:', ...options]),
    ...(command.appendix === undefined ? [] : ['', command.appendix]),
  ].join('\n');
}

/** Lists the commands by task, in two columns, so that they fit a terminal of 80 by 24 characters. */
function formatOverview(): string {
  const sections = Object.entries(helpHeadings).flatMap(([task, heading]) => {
    const cells = table
      .filter(([, command]) => command.task === task)
      .map(([name, { summary }]) => name.padEnd(overviewNameWidth) + summary);
    const rows = cells.flatMap((cell, index) =>
      index % 2 === 0 ? [`  ${cell.padEnd(overviewColumnWidth)}${cells[index + 1] ?? ''}`.trimEnd()] : [],
    );
    return [heading, ...rows];
  });
  return [title, ...sections].join('\n');
}

/** Formats a usage error as two lines: what is wrong, and where to get help. */
export function formatUsageError({ message }: UsageError, name: string | undefined): string {
  const help =
    isCommandName(name) && name !== 'help'
      ? `"highwater help ${name}" for its usage`
      : '"highwater help" for the commands';
  return `highwater: ${message.replaceAll(/\s*\n\s*/g, ' ')}\n  Run ${help}.`;
}

function formLines(name: string, { forms }: CommandDefinition): string[] {
  return forms.flatMap(([synopsis, description]) => [
    `  highwater ${name} ${synopsis}`.trimEnd(),
    ...wrap(description, descriptionColumn),
  ]);
}

function optionLines(name: string, option: OptionDefinition): string[] {
  const head = `  --${name}${option.type === 'boolean' ? '' : ` ${option.placeholder}${option.multiple ? '…' : ''}`}  `;
  const [first = '', ...rest] = wrap(option.help, optionHelpColumn);
  return head.length > optionHelpColumn ? [head.trimEnd(), first, ...rest] : [head + first.slice(head.length), ...rest];
}

function wrap(text: string, indent: number): string[] {
  const lines = text.match(new RegExp(`\\S.{0,${lineWidth - indent - 1}}(?= |$)`, 'g')) ?? [];
  return lines.map((line) => ' '.repeat(indent) + line);
}

/**
 * Returns a command's options and subcommands for shell completion. In the usage lines, every word that starts with a
 * lower-case letter is taken to be a subcommand.
 */
function completionWords({ forms, options }: CommandDefinition): string {
  const subcommands = forms.flatMap(([synopsis]) => synopsis.split(/[ |]/)).filter((word) => /^[a-z]/.test(word));
  return [...subcommands, ...Object.keys(options).map((name) => `--${name}`)].join(' ');
}

/** The hidden command that the completion scripts run to get the names of topics, groups, subjects and clusters. */
export const completionCommandName = '__complete';

/**
 * Returns the completion script for bash, zsh or fish. Load it with `eval "$(highwater completion bash)"`, or in fish
 * with `highwater completion fish | source`.
 */
export function generateCompletionScript(shell: string | undefined): string {
  const names = Object.keys(commands).join(' ');
  const withNames = table.flatMap(([name, { options }]) => ('cluster' in options ? [name] : []));
  if (shell === 'fish') {
    const first = `complete -c highwater -f -n __fish_use_subcommand -a '${names}'`;
    const others = table.map(
      ([name, command]) =>
        `complete -c highwater -n '__fish_seen_subcommand_from ${name}' -a '${completionWords(command)}'`,
    );
    const live = `complete -c highwater -n '__fish_seen_subcommand_from ${withNames.join(' ')}' -a '(highwater ${completionCommandName} (commandline -opc)[2..-1] 2>/dev/null)'`;
    return [first, ...others, live].join('\n');
  }
  if (shell !== 'bash' && shell !== 'zsh') throw unknownSubcommandError('completion', shell, ['bash', 'zsh', 'fish']);
  const cases = table.flatMap(([name, command]) =>
    name === 'help' ? [] : [`    ${name}) words="${completionWords(command)}" ;;`],
  );
  return [
    ...(shell === 'zsh'
      ? [
          '(( $+functions[compdef] )) || { autoload -U compinit && compinit -i; }',
          'autoload -U +X bashcompinit && bashcompinit',
        ]
      : []),
    '_highwater() {',
    `  local words="${names}" current="\${COMP_WORDS[COMP_CWORD]}" name`,
    '  COMPREPLY=()',
    // Never pass names from the cluster to `compgen -W`, because it would expand them and run any shell command that a
    // name contains.
    `  [ "$COMP_CWORD" -gt 1 ] && [ "\${current:0:1}" != - ] && case "\${COMP_WORDS[1]}" in ${withNames.join('|')})`,
    '    while IFS= read -r name; do',
    '      case "$name" in *[!A-Za-z0-9._-]*) name=$(printf %q "$name") ;; esac',
    '      case "$name" in "$current"*) COMPREPLY+=("$name") ;; esac',
    `    done < <("\${COMP_WORDS[0]}" ${completionCommandName} "\${COMP_WORDS[@]:1:$((COMP_CWORD - 1))}" 2>/dev/null) ;;`,
    '  esac',
    '  [ "${#COMPREPLY[@]}" -gt 0 ] && return',
    '  [ "$COMP_CWORD" -gt 1 ] && case "${COMP_WORDS[1]}" in',
    ...cases,
    '  esac',
    '  COMPREPLY=($(compgen -W "$words" -- "$current"))',
    '}',
    'complete -o default -F _highwater highwater',
  ].join('\n');
}
