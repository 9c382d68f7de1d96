// Parses the settings that control a topic's retention and compaction.

export type RetentionConfigs = {
  readonly deletes: boolean;
  readonly compacts: boolean;
  /** Retention limits. −1 means no limit. */
  readonly retentionMs: number;
  readonly retentionBytes: number;
  readonly segmentMs: number;
  readonly segmentBytes: number;
};

export function readConfigs(
  configs: readonly { readonly name: string; readonly value: string | null }[],
): RetentionConfigs {
  const value = (name: string): string => configs.find((config) => config.name === name)?.value ?? '';
  const number = (name: string): number => (value(name) === '' ? -1 : Number(value(name)));
  const policies = value('cleanup.policy').split(',');
  return {
    deletes: policies.includes('delete'),
    compacts: policies.includes('compact'),
    retentionMs: number('retention.ms'),
    retentionBytes: number('retention.bytes'),
    segmentMs: number('segment.ms'),
    segmentBytes: number('segment.bytes'),
  };
}
