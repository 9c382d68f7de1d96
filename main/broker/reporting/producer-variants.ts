// Distinguishes the producers that share a client id and a topic, by the settings in their requests.

import type { ResponsePath } from '../../wire/net/response-observer.ts';
import type { ProducerVariant } from '../contract.ts';

type Settings = Pick<ProducerVariant, 'acks' | 'isIdempotent' | 'software' | 'timeoutMs'>;
type Variant = {
  readonly settings: Settings;
  readonly paths: Set<ResponsePath>;
  connectedMs: number;
  lastRequestMs: number;
};

const variantsMax = 32;

export class ProducerVariants {
  #variants: Variant[] = [];

  add(settings: Settings, path: ResponsePath, receivedMs: number): void {
    let variant = this.#variants.find(
      ({ settings: { acks, isIdempotent, software } }) =>
        acks === settings.acks && isIdempotent === settings.isIdempotent && software === settings.software,
    );
    if (variant === undefined) {
      variant = { settings, paths: new Set(), connectedMs: receivedMs, lastRequestMs: receivedMs };
      if (this.#variants.push(variant) > variantsMax) this.#variants.shift();
    }
    if (!variant.paths.has(path)) variant.connectedMs = receivedMs;
    variant.paths.add(path);
    variant.lastRequestMs = receivedMs;
  }

  /** A variant whose connections have all closed is returned one last time. */
  take(): readonly ProducerVariant[] {
    const reports = this.#variants.map(({ settings, paths, connectedMs, lastRequestMs }) => {
      for (const path of paths) if (!path.isOpen) paths.delete(path);
      return { ...settings, connectedMs, lastRequestMs, isConnected: paths.size > 0 };
    });
    this.#variants = this.#variants.filter(({ paths }) => paths.size > 0);
    return reports;
  }
}
