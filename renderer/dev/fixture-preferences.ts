// The fixture's preference endpoints, which keep the entries in memory.

import * as v from 'valibot';
import { preferenceEndpointInputs, type PreferenceEndpointOutputs } from '../../main/contract/endpoints/preferences.ts';

export class FixturePreferences {
  readonly #app = new Map<string, string>();
  readonly #cluster = new Map<string, string>();

  request(
    endpoint: string,
    input: Record<string, unknown>,
  ): PreferenceEndpointOutputs[keyof PreferenceEndpointOutputs] {
    const entries = input['scope'] === 'app' ? this.#app : this.#cluster;
    if (endpoint === 'preferences.read') return { entries: [...entries], isPersistent: true };
    const { name, value } = v.parse(preferenceEndpointInputs['preferences.write'], input);
    if (value === null) entries.delete(name);
    else entries.set(name, value);
    return null;
  }
}
