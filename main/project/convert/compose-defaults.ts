// Finds the broker settings that a compose file leaves to Kafka or to its image. Highwater has other defaults for some
// of them, so the project file must state them.

import { findBrokerConfig } from '../../broker/metadata/configs/config-schema.ts';
import { replicationDefaults } from '../../cluster/supervisor/topology.ts';
import { imageFamilyOf } from './compose-images.ts';
import { jvmSetting, type ComposeBroker } from './compose-settings.ts';
import { scalarToText } from './conversion.ts';

/** The values in Kafka's sample server.properties that differ from Kafka's defaults. */
const sampleFile = {
  'offsets.topic.replication.factor': '1',
  'transaction.state.log.replication.factor': '1',
  'transaction.state.log.min.isr': '1',
};
const sampleFileOfKafka4 = {
  ...sampleFile,
  'share.coordinator.state.topic.replication.factor': '1',
  'share.coordinator.state.topic.min.isr': '1',
};
/** The sample file for ZooKeeper, which Kafka had until version 4, also turns off the initial rebalance delay. */
const sampleFileOfKafka3 = { ...sampleFile, 'group.initial.rebalance.delay.ms': '0' };
const advertisesLocalhost = { 'advertised.listeners': 'PLAINTEXT://localhost:9092' };

/** Returns the values that a broker's image sets unless the compose file overrides them, or null for an unknown image. */
export function findImageDefaults({ service }: ComposeBroker): Readonly<Record<string, string>> | null {
  const { image, fields, environment } = service;
  const family = imageFamilyOf(image);
  if (family === 'apache') {
    // This image discards its whole sample file as soon as one variable sets a broker setting, even an unknown one.
    const hasSettings = [...environment.keys()].some(
      (variable) =>
        variable.startsWith('KAFKA_') && !jvmSetting.test(variable.slice(6).toLowerCase().replaceAll('_', '.')),
    );
    return hasSettings ? {} : { ...sampleFileOfKafka4, ...advertisesLocalhost };
  }
  // The next images apply the variables on top of the sample file, or of the same values.
  if (family === 'bitnami') {
    const [, version = ''] = /kafka:(?:\$\{\w+:?-)?([\d.]+)/.exec(scalarToText(fields['image']) ?? '') ?? [];
    if (/^(?:[0-2]|3\.[01])\b/.test(version)) return sampleFileOfKafka3;
    // Later images remove the rebalance delay from the sample file.
    return /^3\b/.test(version) ? sampleFile : sampleFileOfKafka4;
  }
  if (family === 'wurstmeister') return sampleFileOfKafka3;
  if (family === 'confluent-local') return { ...sampleFileOfKafka3, ...advertisesLocalhost };
  // Redpanda's image starts in developer mode, which implies `--mode dev-container`.
  if (family === 'redpanda') return { 'group.initial.rebalance.delay.ms': '0' };
  return family === 'confluent' ? {} : null;
}

/**
 * Returns the defaults of Kafka and of the broker's image that differ from Highwater's and are not in `configs`. A
 * default that needs more brokers than the cluster has is reported instead: Kafka could not create that internal topic.
 */
export function convertDefaults(
  broker: ComposeBroker,
  configs: ReadonlyMap<string, string>,
  brokers: number,
): Map<string, string> {
  const { name: serviceName, image, skipAt } = broker.service;
  const imageDefaults = findImageDefaults(broker);
  const isRedpanda = imageFamilyOf(image) === 'redpanda';
  if (imageDefaults === null || isRedpanda) {
    const reason = isRedpanda
      ? "Kafka's are used instead of Redpanda's, except for the initial rebalance delay"
      : "its image is not known, so Kafka's are used, and all its KAFKA_ variables are assumed to apply";
    skipAt('image')(`the defaults of service ${serviceName}: ${reason}`);
  }
  const own = replicationDefaults(brokers);
  const defaults = new Map<string, string>();
  const unusable: string[] = [];
  for (const name of [...Object.keys(own), 'group.initial.rebalance.delay.ms'].filter((each) => !configs.has(each))) {
    const kafkaDefault = findBrokerConfig(name)?.default ?? '';
    const value = imageDefaults?.[name] ?? kafkaDefault;
    if (name in own && Number(value) > brokers) unusable.push(`${name}=${value}`);
    // Redpanda has no minimum ISR. It waits for a majority of the replicas, which Highwater's default is closer to.
    else if (name === 'min.insync.replicas' && isRedpanda) continue;
    else if (value !== (own[name] ?? kafkaDefault)) defaults.set(name, value);
  }
  if (unusable.length > 0) {
    skipAt()(
      `Kafka's defaults ${unusable.join(', ')}: each is lowered to ${brokers}, the number of brokers`,
      'internal-replicas',
    );
  }
  return defaults;
}
