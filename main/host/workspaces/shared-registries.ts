// Schema registries that several connections share. Each connection keeps all that it needs, so that its directory and its
// export are whole; those whose registry has the same name are changed together.

import type { ConnectionSecrets, ExternalSettings } from '../../contract/connection-views.ts';
import { ClusterError } from '../../cluster/cluster-error.ts';
import { registrySecretsOf, type SavedRegistry } from './connection-secrets.ts';
import type { WorkspaceFile } from './workspace-file.ts';
import type { WorkspaceStore } from './workspace-store.ts';

type Sharer = { readonly id: string; readonly name: string; readonly settings: ExternalSettings };
type ExternalFile = WorkspaceFile & { readonly settings: { readonly kind: 'external' } };

export class SharedRegistries {
  readonly #store: WorkspaceStore;

  constructor(store: WorkspaceStore) {
    this.#store = store;
  }

  /**
   * What is kept for the registry of a connection: its own, or that of those whom it joins. `id` null: a new one. Throws
   * ClusterError when the name belongs to another registry.
   */
  keptFor(id: string | null, { registry }: ExternalSettings): SavedRegistry | null {
    const own = id === null ? null : this.#keptBy(id);
    if (registry?.name === undefined || own?.settings.name === registry.name) return own;
    const [other] = this.#sharers(registry.name, id);
    if (other === undefined) return own;
    if (isSame(other.settings.registry, registry)) return this.#keptBy(other.id);
    throw new ClusterError(
      'REGISTRY_NAME_TAKEN',
      `${other.name} has another registry called ${registry.name}`,
      'choose another name',
    );
  }

  /** Those that share the registry of a connection get what it has now; connected ones use it when they connect again. */
  async follow(id: string): Promise<void> {
    const { settings } = this.#store.get(id);
    if (settings.kind !== 'external' || settings.registry?.name === undefined) return;
    const ofRegistry = registrySecretsOf(this.#store.secretsOf(id));
    for (const sharer of this.#sharers(settings.registry.name, id)) {
      const secrets: ConnectionSecrets = { ...this.#store.secretsOf(sharer.id), ...ofRegistry };
      const changed = { ...sharer.settings, kind: 'external', registry: settings.registry } as const;
      await this.#store.update(sharer.id, { name: sharer.name, settings: changed, secrets });
    }
  }

  /** A file joins those that have the very same registry, secrets included; nobody else's are changed or handed to it. */
  imported(file: ExternalFile & { readonly settings: ExternalSettings }): WorkspaceFile {
    const { registry } = file.settings;
    if (registry?.name === undefined) return file;
    const [other] = this.#sharers(registry.name, null);
    if (other === undefined) return file;
    const kept = this.#keptBy(other.id);
    const given = registrySecretsOf(file.secrets ?? {});
    const joins = isSame(kept?.settings, registry) && isSame(registrySecretsOf(kept?.secrets ?? {}), given);
    return joins ? file : { ...file, settings: { ...file.settings, registry: { ...registry, name: undefined } } };
  }

  #sharers(name: string, except: string | null): readonly Sharer[] {
    return this.#store
      .list()
      .workspaces.flatMap(({ id, name: title, settings }) =>
        id !== except && settings.kind === 'external' && settings.registry?.name === name
          ? [{ id, name: title, settings }]
          : [],
      );
  }

  #keptBy(id: string): SavedRegistry | null {
    const { settings } = this.#store.get(id);
    if (settings.kind !== 'external' || settings.registry === undefined) return null;
    return { settings: settings.registry, secrets: this.#store.secretsOf(id) };
  }
}

/** Both were checked by the same schema, which gives them the same order. */
function isSame<Value>(one: Value | undefined, other: Value): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
