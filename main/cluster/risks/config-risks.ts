// Finds the broker configs that reach outside the cluster. Names are matched by their endings, which also covers the
// prefixes of listeners and plugins. An option can replace the engine that a file names, so the caller filters by engine.

import type { PathResolver, Risk } from './risk.ts';

type ConfigRisk = Omit<Risk, 'setting'>;

const classSetting = /(?:\.class(?:es|\.name)?|\.reporters|\.assignors|security\.providers)$/;
/** Kafka's own plugins, which reach outside only through configs that are listed themselves. */
const builtInClass = /^(?:org\.apache\.kafka\.[\w.]+|kafka\.security\.authorizer\.AclAuthorizer|uniform|range|simple)$/;
const jaasWord = String.raw`(?:"(?:[^"\\\r\n]|\\.)*"|'[^'\\\r\n]*'|[\w.$-]+)`;
/** One of Kafka's own login modules with its options. The JDK's modules can read key tabs and contact directories. */
const builtInLogin = new RegExp(
  String.raw`^org\.apache\.kafka\.[\w.]+\s+\w+(?:\s+${jaasWord}\s*=\s*${jaasWord})*\s*;?$`,
);

export function listConfigRisks(configs: Readonly<Record<string, string>>, resolvePath: PathResolver): Risk[] {
  const hasProviders = Object.keys(configs).some((name) => name.endsWith('config.providers'));
  return Object.entries(configs).flatMap(([name, given]) => {
    const value = given.trim();
    if (value === '') return [];
    const references = hasProviders ? (value.match(/\$\{[^{}]*\}/g) ?? []) : [];
    const risks: ConfigRisk[] = [
      ...references.map(
        (each) =>
          ({ kind: 'secret', text: `if the cluster uses Apache Kafka, it reads ${each} into ${name}` }) as const,
      ),
      ...judgeConfig(name, value, (path) => resolvePath(path, 'broker')),
    ];
    // Highwater's own brokers run no code and have no config providers.
    return risks.map((risk) => ({
      ...risk,
      setting: ['cluster', 'configs', name],
      ...((risk.kind === 'program' || risk.kind === 'secret') && { needsApacheKafka: true as const }),
    }));
  });
}

function judgeConfig(name: string, value: string, resolvePath: (path: string) => string): ConfigRisk[] {
  const usePath = (kind: Risk['kind'], use: string, given: string): ConfigRisk => {
    const path = resolvePath(given);
    return { kind, path, text: `${use} ${path}` };
  };
  if (/config\.providers\..+\.class$/.test(name)) {
    const text = `if the cluster uses Apache Kafka, it loads the config provider ${value}, which can show your files or variables to clients`;
    return [{ kind: 'secret', text }];
  }
  if (classSetting.test(name)) {
    const classes = value.split(',').map((each) => each.trim());
    return classes
      .filter((each) => !builtInClass.test(each))
      .map((each) => ({ kind: 'program', text: `if the cluster uses Apache Kafka, it runs the Java class ${each}` }));
  }
  if (name.endsWith('.class.path')) {
    // A colon separates the entries, unless it follows a drive letter.
    const entries = value.split(/;|(?<!(?:^|;)[A-Z]):/).map((each) => each.replace(/\*$/, ''));
    return entries.map((each) =>
      usePath('program', 'if the cluster uses Apache Kafka, it runs the Java code in', each),
    );
  }
  if (name.endsWith('.cmd'))
    return [usePath('program', 'if the cluster uses Apache Kafka, it runs the program', value)];
  if (name.endsWith('jaas.config') && !builtInLogin.test(value)) {
    const text = `if the cluster uses Apache Kafka, it runs the login modules of ${name}, which can use your files and the network`;
    return [{ kind: 'program', text, hiddenValue: value }];
  }
  if (name === 'metadata.log.dir') return [usePath('path', 'the brokers write their metadata log to', value)];
  if (/\.(?:dir|root)$/.test(name)) return [usePath('path', 'the brokers write to', value)];
  if (/\.(?:location|file|path)$/.test(name)) return [usePath('path', 'the brokers read', value)];
  if (!/(?:\.url|bootstrap\.servers)$/.test(name)) return [];
  if (/^file:/i.test(value)) return [usePath('path', 'the brokers read', pathOfFileUrl(value))];
  return [{ kind: 'network', text: `the brokers connect to ${value}` }];
}

function pathOfFileUrl(url: string): string {
  try {
    return decodeURIComponent(new URL(url).pathname).replace(/^\/(?=[A-Za-z]:\/)/, '');
  } catch {
    // Java accepts some URLs that are malformed here, so the path must still count as absolute.
    return url.replace(/^file:/i, '');
  }
}
