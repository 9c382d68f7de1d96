// Keeps schema registry settings in sync between cluster connections. Two connections share a registry if they give it
// the same `name`. Each one stores its own copy of the settings, so that it can be exported alone.

import type { ConnectionSecrets, ExternalSettings } from '../../contract/connection-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { pickRegistrySecrets, type SavedRegistrySettings } from './connection-secrets.ts';
import type { WorkspaceFile } from './workspace-file.ts';
import type { WorkspaceStore } from './workspace-store.ts';

type SharingConnection = { readonly id: string; readonly name: string; readonly settings: ExternalSettings };
type ExternalFile = WorkspaceFile & { readonly settings: { readonly kind: 'external' } };

export class SharedSchemaRegistrySettings {
  readonly #store: WorkspaceStore;

  constructor(store: WorkspaceStore) {
    this.#store = store;
  }

  /**
   * Returns the saved schema registry settings and secrets that apply to a connection, or null if there are none. `id`
   * is null for a new connection. A connection whose secrets file is damaged counts as having no saved registry.
   *
   * If the connection has no saved registry called `registry.name`, but another connection has one, returns the other
   * connection's settings and secrets. Throws ClusterError if those settings differ from `registry`.
   */
  savedRegistryFor(id: string | null, { registry }: ExternalSettings): SavedRegistrySettings | null {
    const savedRegistry = id === null ? null : this.#savedRegistryOf(id);
    if (registry?.name === undefined || savedRegistry?.settings.name === registry.name) return savedRegistry;
    const [other] = this.#connectionsSharing(registry.name, id);
    if (other === undefined) return savedRegistry;
    if (isSame(other.settings.registry, registry)) return this.#savedRegistryOf(other.id);
    throw new ClusterError(
      'REGISTRY_NAME_TAKEN',
      `${other.name} has another registry called ${registry.name}`,
      'choose another name',
    );
  }

  /**
   * Copies a connection's registry settings and secrets to the other connections that share the registry. An open
   * connection reads with the old settings until it is opened again, but its changes consult the new ones.
   */
  async propagate(id: string): Promise<void> {
    const { settings } = this.#store.get(id);
    if (settings.kind !== 'external' || settings.registry?.name === undefined) return;
    const registrySecrets = pickRegistrySecrets(this.#store.secretsOf(id));
    for (const sharer of this.#connectionsSharing(settings.registry.name, id)) {
      const secrets: ConnectionSecrets = { ...this.#store.secretsOf(sharer.id), ...registrySecrets };
      const changed = { ...sharer.settings, kind: 'external', registry: settings.registry } as const;
      await this.#store.update(sharer.id, { name: sharer.name, settings: changed, secrets });
    }
  }

  /**
   * Prepares a connection for import. Clears its schema registry name if an existing connection uses the same name with
   * different registry settings or secrets.
   *
   * Connections with the same registry name share the registry's settings and secrets. Keeping the name could therefore
   * let the import read or overwrite the existing connection's secrets.
   */
  prepareImport(file: ExternalFile & { readonly settings: ExternalSettings }): WorkspaceFile {
    const { registry } = file.settings;
    if (registry?.name === undefined) return file;
    const [other] = this.#connectionsSharing(registry.name, null);
    if (other === undefined) return file;
    const kept = this.#savedRegistryOf(other.id);
    const given = pickRegistrySecrets(file.secrets ?? {});
    const joins = isSame(kept?.settings, registry) && isSame(pickRegistrySecrets(kept?.secrets ?? {}), given);
    return joins ? file : { ...file, settings: { ...file.settings, registry: { ...registry, name: undefined } } };
  }

  /** Returns the connections that use the named registry, without those whose secrets file is damaged. */
  #connectionsSharing(name: string, except: string | null): readonly SharingConnection[] {
    return this.#store
      .list()
      .workspaces.flatMap(({ id, name: title, settings }) =>
        id !== except && settings.kind === 'external' && settings.registry?.name === name
          ? [{ id, name: title, settings }]
          : [],
      )
      .filter(({ id }) => this.#store.intactSecretsOf(id) !== null);
  }

  #savedRegistryOf(id: string): SavedRegistrySettings | null {
    const { settings } = this.#store.get(id);
    if (settings.kind !== 'external' || settings.registry === undefined) return null;
    // If a connection's secrets file is damaged, treat the connection as having no saved registry. When that connection
    // is next saved, it gets the shared registry's secrets from another connection. Otherwise it would overwrite those
    // secrets with empty ones.
    const secrets = this.#store.intactSecretsOf(id);
    return secrets === null ? null : { settings: settings.registry, secrets };
  }
}

/** Comparing JSON is safe, because both values come from the same schema or function and so have the same key order. */
function isSame<Value>(one: Value | undefined, other: Value): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
