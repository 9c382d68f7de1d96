// User-facing text for external clusters, such as the labels of environments, security protocols and login methods.

import { describeRejectedLogin } from '../../main/contract/coverage.ts';
import type {
  Environment,
  ExternalSettings,
  LoginSource,
  SecurityProtocol,
} from '../../main/contract/connection-views.ts';
import type { ClusterView } from '../../main/contract/views.ts';
import type { RegistrySettings } from '../../main/contract/registry-settings.ts';

/** Explains why a topic is missing. Kafka omits topics that the user is not authorized to describe. */
export function missingTopicText({ external }: Pick<ClusterView, 'external'>): string {
  return external === null
    ? 'It was deleted, or never existed in this cluster.'
    : 'It was deleted, never existed in this cluster, or this user may not describe it.';
}

/** Explains why partitions could not be read, if a leader of one of them rejects the login. Otherwise returns null. */
export function describeRejectingLeaders(
  { external }: Pick<ClusterView, 'external'>,
  partitions: ClusterView['partitions'] | undefined,
  unread: readonly number[],
): string | null {
  const rejecting = (external?.brokersRejectingLogin ?? []).filter((id) =>
    partitions?.some(({ partition, leader }) => leader === id && unread.includes(partition)),
  );
  return rejecting.length === 0 ? null : describeRejectedLogin(rejecting);
}

/** Returns the heading of an empty list of topics. */
export function noTopicsTitle(facts: Pick<ClusterView, 'external'>): string {
  return facts.external?.loginScope?.topics === 'partial' ? 'No topics that this login can see' : 'No topics yet';
}

export type EnvironmentBadgeStyle = {
  readonly word: string;
  readonly tone: 'plain' | 'accent' | 'lost';
  readonly meaning: string;
};

export const environmentStyles: Readonly<Record<Environment, EnvironmentBadgeStyle>> = {
  local: { word: 'local', tone: 'plain', meaning: 'A cluster for experiments that Highwater did not start.' },
  test: { word: 'test', tone: 'accent', meaning: 'A shared cluster whose data can be recreated.' },
  production: {
    word: 'production',
    tone: 'lost',
    meaning: 'A production cluster. Destructive actions require typing its name.',
  },
};

export const protocolDescriptions: Readonly<Record<SecurityProtocol, string>> = {
  PLAINTEXT: 'No authentication or encryption.',
  SSL: 'Encrypted, with a client certificate if the brokers require one.',
  SASL_PLAINTEXT: 'Authenticated, but not encrypted.',
  SASL_SSL: 'Authenticated and encrypted.',
};

type MechanismLabels = {
  readonly label: string;
  readonly meaning: string;
  readonly user: string;
  readonly secret: string;
};

export const mechanismLabels: Readonly<Record<ExternalSettings['mechanism'], MechanismLabels>> = {
  'SCRAM-SHA-512': {
    label: 'SCRAM-SHA-512',
    meaning: 'The password itself is never sent.',
    user: 'User',
    secret: 'Password',
  },
  'SCRAM-SHA-256': {
    label: 'SCRAM-SHA-256',
    meaning: 'The password itself is never sent.',
    user: 'User',
    secret: 'Password',
  },
  PLAIN: {
    label: 'PLAIN',
    meaning: 'Also Confluent Cloud’s API keys, and connection strings of Azure Event Hubs.',
    user: 'User',
    secret: 'Password',
  },
  OAUTHBEARER: {
    label: 'OAUTHBEARER',
    meaning: 'Requests a token from an OAuth server with client credentials, or uses a token that you provide.',
    user: 'Client id',
    secret: 'Client secret',
  },
  AWS_MSK_IAM: {
    label: 'AWS IAM',
    meaning: 'Amazon MSK. The secret key signs the login and is never sent.',
    user: 'Access key id',
    secret: 'Secret access key',
  },
};

export const credentialSourceOptions: readonly { readonly id: LoginSource['from']; readonly label: string }[] = [
  { id: 'form', label: 'This form' },
  { id: 'environment', label: 'Environment' },
  { id: 'file', label: 'File' },
];

export const registryLoginLabels: Readonly<Record<RegistrySettings['login'], string>> = {
  none: 'None',
  basic: 'User and password',
  bearer: 'Token',
  oauth: 'OAuth',
};
