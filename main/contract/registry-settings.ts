// The connection to a schema registry that Highwater does not run, as data. Its secrets are in `ConnectionSecrets`.

export const registryLogins = ['none', 'basic', 'bearer', 'oauth'] as const;

export type RegistrySettings = {
  /** Connections whose registry has the same name share it: what changes in one changes in all. Absent: this one's alone. */
  readonly name?: string | undefined;
  /** One, or several of the same registry separated by commas. */
  readonly url: string;
  readonly login: (typeof registryLogins)[number];
  /** Or client id. */
  readonly user: string;
  /** Highwater changes nothing there; it changes nothing either where the whole connection is read-only. */
  readonly readOnly: boolean;
  /** Who gives tokens for client id and secret. */
  readonly token?: { readonly url: string; readonly scope: string } | undefined;
  /** Confluent Cloud finds the registry of a token by these; either may be empty. */
  readonly cloud?: { readonly logicalCluster: string; readonly identityPool: string } | undefined;
  /** PEM texts. Absent: the certificates of the cluster's connection. */
  readonly tls?: { readonly authority: string | null; readonly certificate: string | null } | undefined;
};

/** As they are compared; a path may tell one registry from another. */
export function registryUrls(url: string): readonly string[] {
  return url
    .split(',')
    .map((each) => each.trim().replace(/\/+$/, ''))
    .filter((each) => each !== '');
}

type SecretDestination = Pick<RegistrySettings, 'url' | 'login' | 'token'>;

/** Whether what was saved for the one may be sent to the other: a secret is for the addresses it was saved for. */
export function leadsToSameRegistry(before: SecretDestination, now: SecretDestination): boolean {
  const known = registryUrls(before.url);
  return (
    now.login === before.login &&
    (now.login !== 'oauth' || now.token?.url.trim() === before.token?.url.trim()) &&
    registryUrls(now.url).every((each) => known.includes(each))
  );
}
