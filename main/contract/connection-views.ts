// Connections to external clusters as data: the settings of a connection, and the result of a test, stage by stage.
// Only `ConnectionSecrets` holds a password or a key. It is sent from the page to the engine, never back.

import type { RegistrySettings } from './registry-settings.ts';

export const securityProtocols = ['PLAINTEXT', 'SSL', 'SASL_PLAINTEXT', 'SASL_SSL'] as const;
export type SecurityProtocol = (typeof securityProtocols)[number];
export const usesTls = (protocol: SecurityProtocol): boolean => protocol.endsWith('SSL');
export const usesSasl = (protocol: SecurityProtocol): boolean => protocol.startsWith('SASL');

/** Those that take a user and a password. */
export const passwordMechanisms = ['SCRAM-SHA-512', 'SCRAM-SHA-256', 'PLAIN'] as const;
export const saslMechanisms = [...passwordMechanisms, 'OAUTHBEARER', 'AWS_MSK_IAM'] as const;
export const environments = ['local', 'test', 'production'] as const;
export type Environment = (typeof environments)[number];

/** Where a login's secret comes from. Of AWS the environment's own variables are meant, and a profile of a file. */
export type LoginSource =
  | { readonly from: 'form' }
  | { readonly from: 'environment'; readonly variable: string }
  | { readonly from: 'file'; readonly path: string; readonly profile: string };

/** How OAUTHBEARER comes by its token. */
export type TokenSettings = {
  /** Gives one for client id and secret. Empty: the secret is the token. */
  readonly url: string;
  readonly scope: string;
  /** SASL extensions, by name. */
  readonly extensions: Readonly<Record<string, string>>;
};

export type ExternalSettings = {
  /** `host:port,host:port`. */
  readonly bootstrap: string;
  readonly protocol: SecurityProtocol;
  /** Means something where the protocol logs in. */
  readonly mechanism: (typeof saslMechanisms)[number];
  /** Or client id, or access key id. */
  readonly user: string;
  /** Absent: from the form. */
  readonly loginFrom?: LoginSource | undefined;
  readonly token?: TokenSettings | undefined;
  /** Absent or empty: as the address says. */
  readonly awsRegion?: string | undefined;
  /** PEM texts, where the protocol encrypts. Null: the authorities of this platform; no certificate of ours. */
  readonly authority: string | null;
  readonly certificate: string | null;
  /** Absent: none is known. */
  readonly registry?: RegistrySettings | undefined;
  readonly environment: Environment;
  /** Highwater refuses to change anything there. */
  readonly readOnly: boolean;
};

const defaultPort = 9092;

/** `host:port` of each, as they are compared: without a protocol in front, with Kafka's port where there is none. */
export function addressesOf(bootstrap: string): readonly string[] {
  return bootstrap
    .split(',')
    .map((each) =>
      each
        .trim()
        .toLowerCase()
        .replace(/^\w+:\/\//, ''),
    )
    .filter((each) => each !== '')
    .map((each) => (/:\d+$/.test(each) && !/^[^[]*:.*:/.test(each) ? each : `${each}:${defaultPort}`));
}

type SecretDestination = Pick<ExternalSettings, 'bootstrap' | 'mechanism' | 'token'>;

/** Whether what was saved for the one way to a cluster may go the other: a password is for the addresses it was saved for. */
export function leadsToSameAddresses(before: SecretDestination, now: SecretDestination): boolean {
  const known = addressesOf(before.bootstrap);
  return (
    addressesOf(now.bootstrap).every((address) => known.includes(address)) &&
    secretRecipient(before) === secretRecipient(now)
  );
}

/** A client secret goes to whoever gives tokens, one of AWS nowhere, and a password to the cluster. */
function secretRecipient({ mechanism, token }: SecretDestination): string {
  if (mechanism === 'AWS_MSK_IAM') return 'nowhere';
  return mechanism === 'OAUTHBEARER' ? `${token?.url.trim() ?? ''} ` : 'the cluster';
}

/** From then on others on the way can read what is said. */
export function disablesTls(before: ExternalSettings, now: Pick<ExternalSettings, 'protocol'>): boolean {
  return usesTls(before.protocol) && !usesTls(now.protocol);
}

/** PLAIN sends the password as it is, OAUTHBEARER the token. */
export function sendsSecretInPlaintext({
  protocol,
  mechanism,
}: Pick<ExternalSettings, 'protocol' | 'mechanism'>): boolean {
  return protocol === 'SASL_PLAINTEXT' && (mechanism === 'PLAIN' || mechanism === 'OAUTHBEARER');
}

/** Null: there is none. */
export type ConnectionSecrets = {
  /** Or client secret, token, secret access key. */
  readonly password: string | null;
  /** PEM of the key that belongs to `certificate`. */
  readonly privateKey: string | null;
  /** Of temporary credentials of AWS. */
  readonly sessionToken?: string | null | undefined;
  /** Or its token, or client secret. */
  readonly registryPassword?: string | null | undefined;
  /** PEM of the key that belongs to the certificate for the registry. */
  readonly registryKey?: string | null | undefined;
};

export const connectionStages = [
  'resolve',
  'tcp',
  'tls',
  'api-versions',
  'sasl',
  'metadata',
  'advertised',
  'registry-token',
  'registry',
  'registry-login',
] as const;
export type ConnectionStage = (typeof connectionStages)[number];

/** A line to paste, and where. */
export type ConnectionFix = { readonly where: string; readonly line: string };

export type ConnectionStep = {
  readonly stage: ConnectionStage;
  /** `host:port`. */
  readonly target: string;
  readonly outcome: 'ok' | 'failed';
  readonly tookMs: number;
  /** What happened. */
  readonly message: string;
  /** The way out; null when it went well. */
  readonly advice: string | null;
  readonly fixes: readonly ConnectionFix[];
};

export type ConnectionReport = {
  /** A client with these settings could work: some bootstrap address leads to a cluster all of whose brokers it reaches. */
  readonly ok: boolean;
  readonly steps: readonly ConnectionStep[];
  readonly clusterId: string | null;
  readonly brokers: readonly {
    readonly id: number;
    readonly host: string;
    readonly port: number;
    readonly rack: string | null;
    readonly reachable: boolean;
  }[];
};

/** A test under way: what came after the steps that were seen. */
export type ConnectionProgress = {
  readonly steps: readonly ConnectionStep[];
  /** Null: it goes on. */
  readonly report: ConnectionReport | null;
};

/** What a test came to that learnt of no broker of the cluster. */
export function noBrokersFoundText(steps: readonly Pick<ConnectionStep, 'stage' | 'outcome'>[]): string {
  const hasFailed = (stage: ConnectionStage): boolean =>
    steps.some((step) => step.stage === stage && step.outcome === 'failed');
  if (hasFailed('sasl')) return 'A Kafka broker answered, and the login failed.';
  if (hasFailed('metadata')) return 'A Kafka broker answered, and did not describe its cluster.';
  return 'No Kafka broker answered at the bootstrap addresses.';
}
