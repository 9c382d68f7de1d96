// Caches each topic's LogConfig until any config changes. Building a LogConfig is slow, because it consults the
// topic's, the broker's and the default settings, and startup needs one for every partition. The topics
// without settings of their own share one.

import type { LogConfig } from './log/log-config.ts';
import { topicLogConfig, type BrokerSettings } from './metadata/configs/broker-settings.ts';
import type { MetadataImage } from './metadata/metadata-image.ts';
import { ConfigResourceType, configValues } from './metadata/settings-image.ts';

export class TopicLogConfigs {
  readonly #settings: BrokerSettings;
  readonly #image: () => MetadataImage;
  readonly #byTopic = new Map<string | null, LogConfig>();
  #resolvedFrom: MetadataImage['configs'] | null = null;

  constructor(settings: BrokerSettings, image: () => MetadataImage) {
    this.#settings = settings;
    this.#image = image;
  }

  of(topic: string): LogConfig {
    const image = this.#image();
    if (this.#resolvedFrom !== image.configs) this.#byTopic.clear();
    this.#resolvedFrom = image.configs;
    const key = configValues(image.configs, ConfigResourceType.TOPIC, topic).size === 0 ? null : topic;
    const config = this.#byTopic.get(key) ?? topicLogConfig(image, this.#settings, topic);
    this.#byTopic.set(key, config);
    return config;
  }
}
