// Lists what a project file, an exported cluster or a drill can do outside its cluster. Such a file may come from
// another person, so the user sees this list before it takes effect. The module does no I/O.

import { isLoopbackName } from '../../runtime/admission.ts';
import { describeRoute } from '../../contract/connection-route.ts';
import { usesTls, type ExternalSettings } from '../../contract/connection-views.ts';
import { parseBrokerEngine } from '../../core/settings/broker-engine.ts';
import { quoteShellWord } from '../../core/text/quote-shell-word.ts';
import { listConfigRisks } from './config-risks.ts';
import type { PathResolver, Risk } from './risk.ts';

const commandSettings = ['command', 'reset', 'send', 'check', 'verify'] as const;

type Program = Readonly<Record<(typeof commandSettings)[number], readonly string[] | null>> & {
  readonly name: string;
  readonly env: Readonly<Record<string, string>>;
  readonly variables: readonly string[];
  readonly directory: string | null;
  readonly schema: string | null;
  readonly file: string | null;
};

/** A schema or seed file, whose content every client of the cluster can then read. */
export type PublishedFile = {
  readonly setting: readonly string[];
  readonly path: string;
  /** The use of the path, as the start of a sentence that ends with the path. */
  readonly use: string;
};

/** The settings of the three formats that can reach outside a cluster. */
export type RiskSources = {
  readonly engine?: string | undefined;
  /** The engines on which a drill's steps restart brokers. */
  readonly upgrades?: readonly string[];
  readonly configs?: Readonly<Record<string, string>>;
  readonly advertise?: string | undefined;
  readonly published?: readonly PublishedFile[];
  readonly programs?: readonly Program[];
  readonly connection?: ExternalSettings;
};

export function listRisks(sources: RiskSources, resolvePath: PathResolver = (path) => path): Risk[] {
  const { engine = 'highwater', upgrades = [], configs = {}, published = [], programs = [], connection } = sources;
  const risks: Risk[] = [
    ...programs.flatMap(listProgramRisks),
    ...[engine, ...upgrades].flatMap((each) => listEngineRisks(each, resolvePath)),
    ...listConfigRisks(configs, resolvePath),
    ...published.map(({ setting, use, path: given }): Risk => {
      const path = resolvePath(given, 'topic');
      return { kind: 'path', setting, path, text: `${use} ${path}` };
    }),
    ...(connection === undefined ? [] : [...listLoginRisks(connection), ...listRouteRisks(connection)]),
  ];
  if (sources.advertise !== undefined && !isLoopbackName(sources.advertise)) {
    const text = `the brokers listen on all network interfaces, so other machines can connect to ${sources.advertise}`;
    risks.push({ kind: 'network', setting: ['advertise'], text });
  }
  const distinct = new Map(risks.map((risk) => [risk.text, risk]));
  return [...distinct.values()].map((risk) => ({ ...risk, text: escapeInvisible(risk.text) }));
}

/** Control characters could hide a part of the text, in a terminal or on the page. */
const escapeInvisible = (text: string): string =>
  text.replace(/[\p{Cc}\p{Cf}]/gu, (sign) => `\\u{${sign.codePointAt(0)?.toString(16)}}`);

function listEngineRisks(engine: string, resolvePath: PathResolver): Risk[] {
  const choice = parseBrokerEngine(engine);
  if (typeof choice === 'string' || choice.kind !== 'path') return [];
  const path = resolvePath(choice.path, 'engine');
  const text = `the brokers run the Java code in ${path}`;
  return [{ kind: 'program', setting: ['cluster', 'engine'], path, text, needsApacheKafka: true }];
}

function listProgramRisks(program: Program): Risk[] {
  const { name, env, directory } = program;
  // A variable such as NODE_OPTIONS or PATH changes what a harmless command runs.
  const variables = Object.entries(env).map(([key, value]) => `${quoteShellWord(key)}=${quoteShellWord(value)}`);
  const named = program.variables.map((key) => `${quoteShellWord(key)}=…`);
  const folder = directory === null ? '' : ` in ${directory}`;
  // A drill that the probe has saved gives its program this name.
  const subject = name === 'program' ? 'the program' : `program ${name}`;
  const commands = commandSettings.flatMap((key): Risk[] => {
    const words = program[key];
    if (words === null) return [];
    const line = [...named, ...variables, ...words.map(quoteShellWord)].join(' ');
    return [{ kind: 'program', setting: ['programs', name, key], text: `${subject} runs${folder}: ${line}` }];
  });
  const files = (['schema', 'file'] as const).flatMap((key): Risk[] => {
    const path = program[key];
    const use = key === 'schema' ? 'the schema registry publishes' : 'the cluster publishes the schemas and seeds of';
    return path === null ? [] : [{ kind: 'path', setting: ['programs', name, key], path, text: `${use} ${path}` }];
  });
  return [...commands, ...files];
}

function listLoginRisks({ loginFrom, bootstrap, token, route, protocol, authority }: ExternalSettings): Risk[] {
  if (loginFrom === undefined || loginFrom.from === 'form') return [];
  const source =
    loginFrom.from === 'file'
      ? `your file ${loginFrom.path}${loginFrom.profile ? ` (profile ${loginFrom.profile})` : ''}`
      : `your environment ${loginFrom.variable ? `variable ${loginFrom.variable}` : 'variables'}`;
  const addresses = token?.url ? `${token.url} and ${bootstrap}` : bootstrap;
  const transport = `${route ? ` through ${describeRoute(route)}` : ''}${usesTls(protocol) ? '' : ', without TLS'}`;
  const text = `the connection reads a secret from ${source}, and logs in with it at ${addresses}${transport}`;
  // The trusted certificates decide which servers can receive the secret.
  return [{ kind: 'secret', setting: ['loginFrom'], text, hiddenValue: authority ?? '' }];
}

function listRouteRisks({ route }: ExternalSettings): Risk[] {
  if (route === undefined) return [];
  const texts: Readonly<Record<typeof route.kind, string>> = {
    ssh: `the connection runs ssh, logs in at ${route.value} with your SSH keys, and sends its traffic through that host`,
    socks: `the connection sends its traffic and logins through the SOCKS5 proxy ${route.value}`,
    map: `the connection sends its traffic and logins to other addresses: ${route.value.replaceAll(/\s+/g, ' ')}`,
  };
  return [{ kind: route.kind === 'ssh' ? 'program' : 'network', setting: ['route'], text: texts[route.kind] }];
}
