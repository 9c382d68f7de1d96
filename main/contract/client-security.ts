// The settings that a client needs for a listener with TLS or logins, under the names of each client library.

import {
  franzGoLogin,
  javaLogin,
  kafkajsLogin,
  librdkafkaLogin,
  javaScriptString,
  type ClientLogin,
} from './client-logins.ts';
import type { SecuredView } from './views.ts';

export type ClientSecurity = {
  readonly protocol: SecuredView['protocol'];
  /** PEM of what it trusts; null: what its platform trusts, or no TLS. */
  readonly authorityFile: string | null;
  /** PEM of its key and certificate; null: it shows none. */
  readonly clientFile: string | null;
  /** Null: it does not log in. */
  readonly login: ClientLogin | null;
};

type Setting = readonly [name: string, value: string];

/** What the first client to come needs; a certificate only where one is asked for. */
export function securityOf({ protocol, users, tls, login }: SecuredView): ClientSecurity {
  return {
    protocol,
    authorityFile: tls?.files?.authority ?? null,
    clientFile: tls === null || tls.clientAuth === 'none' ? null : (tls.files?.client ?? null),
    login: protocol === 'SSL' ? null : (login ?? { mechanism: 'SCRAM-SHA-512', user: users[0] ?? 'USER' }),
  };
}

/** Of the Java client and Kafka's own tools. */
export function javaSettings({ protocol, authorityFile, clientFile, login }: ClientSecurity): Setting[] {
  return [
    ['security.protocol', protocol],
    ...store('ssl.truststore', authorityFile),
    ...store('ssl.keystore', clientFile),
    ...(login === null ? [] : javaLogin(login)),
  ];
}

function store(name: string, file: string | null): Setting[] {
  return file === null
    ? []
    : [
        [`${name}.type`, 'PEM'],
        [`${name}.location`, file],
      ];
}

/** Of librdkafka and what stands on it: kcat, confluent-kafka for Python, Go and .NET. */
export function librdkafkaSettings({ protocol, authorityFile, clientFile, login }: ClientSecurity): Setting[] {
  return [
    ['security.protocol', protocol],
    ...(authorityFile === null ? [] : ([['ssl.ca.location', authorityFile]] as const)),
    ...(clientFile === null
      ? []
      : ([
          ['ssl.certificate.location', clientFile],
          ['ssl.key.location', clientFile],
        ] as const)),
    ...(login === null ? [] : librdkafkaLogin(login)),
  ];
}

/** Entries of kafkajs's options; `readFileSync` is Node's. */
export function kafkajsEntries({ protocol, authorityFile, clientFile, login }: ClientSecurity): string[] {
  const read = (file: string): string => `readFileSync(${javaScriptString(file)})`;
  const tls = [
    ...(authorityFile === null ? [] : [`ca: ${read(authorityFile)}`]),
    ...(clientFile === null ? [] : [`cert: ${read(clientFile)}`, `key: ${read(clientFile)}`]),
  ];
  return [
    ...(protocol === 'SASL_PLAINTEXT' ? [] : [`ssl: ${tls.length === 0 ? 'true' : `{ ${tls.join(', ')} }`}`]),
    ...(login === null ? [] : [`sasl: ${kafkajsLogin(login).sasl}`]),
  ];
}

/** Of franz-go: lines before the client is made, and options of it. */
export function franzGoSettings({ protocol, authorityFile, clientFile, login }: ClientSecurity): {
  readonly before: string[];
  readonly options: string[];
} {
  const isTls = protocol !== 'SASL_PLAINTEXT';
  return {
    before: [
      ...(isTls ? ['tlsConfig := &tls.Config{}'] : []),
      ...(authorityFile === null
        ? []
        : [
            `authority, err := os.ReadFile(${JSON.stringify(authorityFile)})`,
            'if err != nil {',
            '\tpanic(err)',
            '}',
            'tlsConfig.RootCAs = x509.NewCertPool()',
            'tlsConfig.RootCAs.AppendCertsFromPEM(authority)',
          ]),
      ...(clientFile === null
        ? []
        : [
            `own, err := tls.LoadX509KeyPair(${JSON.stringify(clientFile)}, ${JSON.stringify(clientFile)})`,
            'if err != nil {',
            '\tpanic(err)',
            '}',
            'tlsConfig.Certificates = []tls.Certificate{own}',
          ]),
    ],
    options: [...(isTls ? ['kgo.DialTLSConfig(tlsConfig)'] : []), ...(login === null ? [] : [franzGoLogin(login)])],
  };
}
