// The public entry point to Kafka's table of broker configs, with which settings are checked before any broker runs.

export { findConfigValueError } from './metadata/configs/config-definition.ts';
export { brokerConfigs } from './metadata/configs/config-schema.ts';
export { parseListenerSetting } from './metadata/configs/listener-settings.ts';
