// Throttles replica moves between this broker's log directories (KIP-113). The limit is
// `replica.alter.log.dirs.io.max.bytes.per.second`, which kafka-reassign-partitions sets with
// --replica-alter-log-dirs-throttle.

import type { BrokerSettings } from '../metadata/configs/broker-settings.ts';
import { parseNumberSetting } from '../metadata/configs/config-definition.ts';
import type { MetadataImage } from '../metadata/metadata-image.ts';
import { QuotaRateMeter } from '../../wire/net/quota-rate-meter.ts';
import type { Clock } from '../../runtime/runtime.ts';

const settingName = 'replica.alter.log.dirs.io.max.bytes.per.second';
/**
 * The longest pause of a throttled move between log directories. The rate limit is then read again, so that a raised or
 * removed limit takes effect promptly.
 */
const waitMsMax = 1000;

export class LogDirMoveThrottle {
  readonly #clock: Clock;
  readonly #settings: BrokerSettings;
  readonly #image: () => MetadataImage;
  readonly #rate: QuotaRateMeter;

  constructor(options: {
    readonly clock: Clock;
    readonly settings: BrokerSettings;
    readonly image: () => MetadataImage;
  }) {
    this.#clock = options.clock;
    this.#settings = options.settings;
    this.#image = options.image;
    this.#rate = new QuotaRateMeter(
      options.settings.number('alter.log.dirs.replication.quota.window.num'),
      options.settings.number('alter.log.dirs.replication.quota.window.size.seconds') * 1000,
    );
  }

  record(bytes: number): void {
    this.#rate.record(bytes, this.#clock.monotonicMs());
  }

  /** Returns how long to wait before copying more, or 0 to continue immediately. */
  waitMs(): number {
    const bound = parseNumberSetting(this.#settings.text(settingName, this.#image()) ?? '');
    if (!(bound > 0)) return 0;
    return Math.min(this.#rate.throttleMs(bound, this.#clock.monotonicMs()), waitMsMax);
  }
}
