// Finds the topics that a compose file creates: in KAFKA_CREATE_TOPICS, and in commands of Kafka's tools and of `rpk`
// that create or change a topic. Scripts are only searched as text, never run.

import { findVariableUse } from './compose-images.ts';
import { brokerImage, type ComposeService } from './compose-services.ts';
import { asList, type SkippedItemReporter, type RawTopicDefinition } from './conversion.ts';
import { simplifyScript } from './shell-script.ts';

export function findComposeTopics(service: ComposeService): RawTopicDefinition[] {
  return [
    ...topicsOfVariable(service),
    ...topicsOfScript(service, service.script, ['command', 'entrypoint', 'post_start']),
    ...topicsOfScript(service, service.healthcheck, ['healthcheck']),
  ];
}

/** The shell's own words, which can precede a command. */
const shellPrefix = /^(?:["'(){}!\s]|(?:\S*\/)?(?:ba)?sh\b|-\w+\b|(?:if|then|else|until|while|do|exec)\b)+/;
/** Commands that wait or print, and the tools for topics, whose unconverted uses have notes of their own. */
const harmlessCommand =
  /^(?:$|#|\w+=(?:"[^"]*"|'[^']*'|\S*)$|\[\[? |(?:\S*\/)?(?:kafka-(?:topics|broker-api-versions|cluster)|cub|nc|echo|printf|grep|seq|test|sleep|tail|set|true|break|exit|for|done|fi)(?![\w-])|(?:\S*\/)?kafka-configs.*--(?:describe|topic|entity-type[ =]topics)\b|(?:\S*\/)?rpk\b.*\b(?:topic (?:create|alter-config|list|describe)|cluster (?:info|health|metadata|status))\b)/;
/** Another service may wait for a file that a job writes. */
const fileRedirection = />\s*["']?(?!\/(?:dev|tmp)\/)[/$]/;

/** Whether nothing is lost if the cluster creates the service's topics, and the service itself never runs. */
export function onlyManagesTopics({ script, fields, environment }: ComposeService): boolean {
  if ('extends' in fields || asList(fields['pre_start']).length > 0 || ('build' in fields && script === ''))
    return false;
  if (fileRedirection.test(script)) return false;
  const variables = [...environment].flatMap(([name, { value }]) => (value === null ? [] : [[name, value] as const]));
  const substitutions = [...script.matchAll(/\$\((?!\()([^()]*)\)/g)].map(([, inner = '']) => inner);
  const simplified = simplifyScript(script, new Map(variables));
  if (simplified === null) return false;
  // A message can contain the signs that separate commands.
  const text = [simplified, ...substitutions].join('\n').replaceAll(/\becho(?: -\w+)? (?:"[^"`]*"|'[^']*')/g, 'echo');
  const commands = text.replaceAll(/\d?>&\d|&>/g, ' ').split(/[\n;&|`]/);
  return commands.every((command) => harmlessCommand.test(command.replace(shellPrefix, '').trim()));
}

/**
 * Parses the KAFKA_CREATE_TOPICS or CREATE_TOPICS variable of the wurstmeister and Debezium Docker images. Each entry
 * has the form `NAME:PARTITIONS:REPLICAS[:CLEANUP_POLICY]`.
 */
function topicsOfVariable({ role, image, environment, ownVariables }: ComposeService): RawTopicDefinition[] {
  // A service that is not a broker runs a script of its own, which may read the variable whatever its image is.
  // If it only shares the variable, it can be any service, such as a migration.
  const isRead = (name: string): boolean =>
    role === 'broker'
      ? findVariableUse(image, name).kind === 'setting'
      : ownVariables.has(name) || brokerImage.test(image);
  const [variable] = ['KAFKA_CREATE_TOPICS', 'CREATE_TOPICS']
    .filter(isRead)
    .flatMap((name) => environment.get(name) ?? []);
  if (variable === undefined) return [];
  const { value, skip } = variable;
  if (value === null) skip('the list of topics to create: its value comes from a variable without a default');
  const separator = environment.get('KAFKA_CREATE_TOPICS_SEPARATOR')?.value ?? ',';
  const entries = (value ?? '').split(toSeparatorPattern(separator));
  return entries.flatMap((entry) => {
    const [name = '', partitions, replicationFactor, policy = ''] = entry.trim().split(':');
    const configs = policy === '' ? {} : { 'cleanup.policy': policy };
    return name === '' ? [] : [{ name, partitions, replicationFactor, configs, skip }];
  });
}

/**
 * The image uses the separator as the shell's IFS, so each of its characters separates entries. Whitespace always does,
 * because no entry can contain it. The image's manual writes a line break as `$'\n'`.
 */
function toSeparatorPattern(separator: string): RegExp {
  const characters = separator.replaceAll(/\\[nt]|[\w\s]/g, '');
  return new RegExp(`[\\s${characters.replaceAll(/./g, '\\$&')}]+`);
}

const toolCommand = /(?:kafka-(topics|configs|acls|console-producer)(?:\.sh)?["']?|\brpk)\s/g;
/** Matches a command separator, a comment, or a redirection together with its file descriptor, as in `2>`. */
const endOfArguments = /[\n;&|<>]|\s#|\s\d+[<>]/;

/** `keys` names the service's fields that `script` comes from. */
function topicsOfScript(service: ComposeService, script: string, keys: readonly string[]): RawTopicDefinition[] {
  const { name, fields, environment, skipAt } = service;
  const skip = skipAt(keys.find((key) => key in fields));
  if (script.search(toolCommand) < 0 && !script.includes('kafka-topics')) return [];
  // Only `$$NAME` reaches the container's shell. Compose itself replaces `$NAME`, from the user's environment.
  const written = JSON.stringify(keys.map((key) => fields[key]));
  const escaped = new Set([...written.matchAll(/\$\$\{?(\w+)/g)].map(([, variable]) => variable));
  const variables = [...environment].flatMap(([variable, { value }]) =>
    value !== null && escaped.has(variable) ? [[variable, value.replaceAll('\n', ' ')] as const] : [],
  );
  // Without a shell, a line break only separates arguments.
  const hasShell = !/^\S*(?:kafka-\w+(?:\.sh)?|rpk)\s/.test(script);
  const text = simplifyScript(hasShell ? script : script.replaceAll('\n', ' '), new Map(variables));
  if (text === null) {
    skip(`the script of service ${name}: its loops and variables expand to too much text`);
    return [];
  }
  const starts = [...text.matchAll(toolCommand)];
  return starts.flatMap(({ index, 0: command, 1: tool }, position) => {
    // End this command's arguments at the next command of a tool, at the latest. A folded YAML string can put several
    // commands on one line without a separator.
    const [line = ''] = text.slice(index + command.length, starts[position + 1]?.index).split(endOfArguments);
    const words = line
      .replaceAll(/["']/g, '')
      .replaceAll(/,\s+/g, ',')
      .split(/\s+/)
      .filter((word) => word !== '');
    return tool === undefined ? readRpkCommand(words, skip) : readKafkaCommand(tool, words, skip);
  });
}

function readKafkaCommand(tool: string, words: readonly string[], skip: SkippedItemReporter): RawTopicDefinition[] {
  const [topic] = findOptionValues(words, '--topic');
  if (tool === 'topics') {
    if (words.includes('--delete'))
      skip(`the deletion of topic "${topic ?? ''}": a project file never deletes a topic`);
    if (words.includes('--alter')) return [{ ...kafkaTopic(words, skip), isChange: true }];
    return words.includes('--create') ? [kafkaTopic(words, skip)] : [];
  }
  if (tool === 'acls' && words.includes('--add')) skip('a kafka-acls command: add the ACLs to acls');
  if (tool === 'console-producer') skip(`the records written to topic "${topic ?? ''}": add them as its seed`);
  if (tool !== 'configs' || !words.includes('--alter')) return [];
  const isTopicEntity = findOptionValues(words, '--entity-type')[0] === 'topics';
  const name = topic ?? (isTopicEntity ? findOptionValues(words, '--entity-name')[0] : undefined);
  if (name === undefined) {
    skip('a kafka-configs command that does not change a topic: use cluster.configs or users');
    return [];
  }
  if (findOptionValues(words, '--add-config-file').length > 0)
    skip(`--add-config-file of topic ${name}: other files are not read`);
  // A value that contains commas is in brackets, as in `cleanup.policy=[compact,delete],retention.ms=1000`.
  const pairs = findOptionValues(words, '--add-config').flatMap((list) => list.split(/,(?=[\w.]+=)/));
  const configs = parseSettingPairs(pairs.map((pair) => pair.replace(/=\[(.*)\]$/, '=$1')));
  const removedConfigs = findOptionValues(words, '--delete-config').flatMap((list) => list.split(','));
  return [{ name, partitions: undefined, replicationFactor: undefined, configs, removedConfigs, isChange: true, skip }];
}

function kafkaTopic(words: readonly string[], skip: SkippedItemReporter): RawTopicDefinition {
  const [name = ''] = findOptionValues(words, '--topic');
  if (findOptionValues(words, '--replica-assignment').length > 0) skip(`--replica-assignment of topic ${name}`);
  return {
    name,
    partitions: findOptionValues(words, '--partitions')[0],
    replicationFactor: findOptionValues(words, '--replication-factor')[0],
    configs: parseSettingPairs(findOptionValues(words, '--config')),
    skip,
  };
}

function readRpkCommand(written: readonly string[], skip: SkippedItemReporter): RawTopicDefinition[] {
  // Split a short option that is joined with its value, as in -p6.
  const words = written.flatMap((word) => /^(-[prcs])=?(.+)$/.exec(word)?.slice(1) ?? word);
  const takesValue = (word = '') =>
    /^-[^=]+$/.test(word) && !/^(?:--if-not-exists|-v|--verbose|--no-confirm)$/.test(word);
  const [group, action, ...names] = words.filter(
    (word, index) => !word.startsWith('-') && !takesValue(words[index - 1]),
  );
  const isCreation = group === 'topic' && action === 'create';
  if (!isCreation && (group !== 'topic' || action !== 'alter-config')) {
    const isChange = [action, names[0]].some((word) =>
      /^(?:create|set|delete|produce|add-partitions)$/.test(word ?? ''),
    );
    // Leave out the arguments, which may include a password.
    if (isChange) skip(`an rpk ${group} ${action} command: only rpk topic create and alter-config are converted`);
    return [];
  }
  return names.map((name) => ({
    name,
    partitions: findOptionValues(words, '-p', '--partitions')[0],
    replicationFactor: findOptionValues(words, '-r', '--replicas')[0],
    configs: parseSettingPairs(findOptionValues(words, '-c', '--topic-config', '-s', '--set')),
    removedConfigs: findOptionValues(words, '-d', '--delete'),
    isChange: !isCreation,
    skip,
  }));
}

/** Returns the values of an option, written as `--name value` or `--name=value`. */
export function findOptionValues(words: readonly string[], ...names: readonly string[]): string[] {
  return words.flatMap((word, index) => {
    if (names.includes(word)) return words[index + 1] ?? [];
    return names.some((name) => word.startsWith(`${name}=`)) ? word.slice(word.indexOf('=') + 1) : [];
  });
}

export function parseSettingPairs(pairs: readonly string[]): Record<string, string> {
  return Object.fromEntries(
    pairs.map((pair) => {
      const [name = '', ...value] = pair.split('=');
      return [name, value.join('=')];
    }),
  );
}
