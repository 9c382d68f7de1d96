// Sets up TLS for a listener, and for outgoing connections to the listener of the same name on other nodes.

import { createCertificatePrincipalMapper, type ListenerTls } from '../../wire/net/tls/listener-tls.ts';
import { MappingRuleError, compilePrincipalMappingRules } from '../../wire/net/tls/principal-mapping.ts';
import type { Clock, Disk, Network } from '../../runtime/runtime.ts';
import { TlsError, type ClientTlsContext, type ServerTlsSettings } from '../../runtime/tls.ts';
import type { NodeListener, SettingSource } from './listener-config.ts';
import { ListenerSettingReader, readTlsSettings, toTlsStartupError } from './tls-settings.ts';

const dayMs = 86_400_000;

type TlsRuntime = { readonly disk: Disk; readonly network: Network; readonly clock: Clock };

/**
 * The TLS contexts of one listener. `server` accepts connections, and `client` connects to other nodes. Both use the
 * listener's certificate.
 */
export type ListenerTlsContexts = { readonly server: ListenerTls; readonly client: ClientTlsContext };

/** Builds a listener's TLS contexts. Throws StartupError if the TLS settings are invalid. */
export function createListenerTlsContexts(
  settings: SettingSource,
  listener: NodeListener,
  { disk, network, clock }: TlsRuntime,
  log: (text: string) => void,
): ListenerTlsContexts {
  const reader = new ListenerSettingReader(settings, listener, disk);
  const tlsSettings = readTlsSettings(reader);
  const principalOf = createCertificatePrincipalMapper(mappingOf(reader));
  const checksHost = reader.text('ssl.endpoint.identification.algorithm')?.toLowerCase() === 'https';
  const context = createCheckedContext(reader, tlsSettings, () =>
    network.tlsContext({ ...tlsSettings, clientAuth: clientAuthOf(reader, listener) }),
  );
  const { certificateEndsMs } = context;
  if (certificateEndsMs < clock.wallMs()) {
    const days = Math.floor((clock.wallMs() - certificateEndsMs) / dayMs);
    log(`the certificate of listener ${listener.name} expired ${days} days ago: clients will reject it`);
  }
  const client = createCheckedContext(reader, tlsSettings, () =>
    network.clientTlsContext({ ...tlsSettings, checksHost }),
  );
  return { server: { context, principalOf }, client };
}

function createCheckedContext<Context>(
  reader: ListenerSettingReader,
  tls: ReturnType<typeof readTlsSettings>,
  make: () => Context,
): Context {
  try {
    return make();
  } catch (error) {
    if (!(error instanceof TlsError)) throw error;
    throw toTlsStartupError(error, reader, tls);
  }
}

/**
 * Returns the listener's `ssl.client.auth`. As in Kafka, a SASL_SSL listener uses only the listener-prefixed setting
 * and ignores the broker-wide one, because SASL already identifies its clients.
 */
function clientAuthOf(reader: ListenerSettingReader, { protocol }: NodeListener): ServerTlsSettings['clientAuth'] {
  const setting = 'ssl.client.auth';
  const value = (
    (protocol === 'SASL_SSL' ? reader.listenerSpecific(setting) : reader.text(setting)) ?? 'none'
  ).toLowerCase();
  if (value === 'none' || value === 'requested' || value === 'required') return value;
  return reader.fail(setting, `Invalid value ${value}`, 'set it to none, requested or required');
}

function mappingOf(reader: ListenerSettingReader): (distinguishedName: string) => string {
  const setting = 'ssl.principal.mapping.rules';
  try {
    return compilePrincipalMappingRules(reader.text(setting) ?? 'DEFAULT');
  } catch (error) {
    if (!(error instanceof MappingRuleError)) throw error;
    return reader.fail(setting, error.message, 'rules are RULE:pattern/replacement/[L|U] and DEFAULT');
  }
}
