// Keeps retention from deleting seed records whose timestamps are already too old. The topic would not be seeded again.

import type { EndpointHandlers } from '../contract/host.ts';
import { findExceededRetentionMs } from '../contract/retention-configs.ts';
import { formatPeriod } from '../core/text/format.ts';
import type { MutableProjectReport, Project, ProjectTopic } from './project.ts';
import type { SeedRecordSource } from './seed-records.ts';

type SeedRetentionContext = {
  readonly handlers: Pick<EndpointHandlers, 'topic.configs' | 'topic.alterConfigs'>;
  readonly project: Pick<Project, 'cluster' | 'locate'>;
  readonly report: MutableProjectReport;
};

const setting = 'retention.ms';
const unlimited = '-1';
const brokerSettings = ['log.retention.ms', 'log.retention.minutes', 'log.retention.hours'];

/** Whether `protectOldSeed` may have set this value, which is then no difference from the file. */
export const keepsSeed = ({ seed }: ProjectTopic, name: string, value: string | null): boolean =>
  seed?.kind === 'file' && name === setting && value === unlimited;

/**
 * Turns off the topic's retention time if it has passed a seed record, or only warns if the file or the user chose that
 * time. It must be called before the first write, because a retention check can follow at any moment.
 */
export async function protectOldSeed(
  { handlers, project, report }: SeedRetentionContext,
  topic: string,
  records: SeedRecordSource,
  nowMs: number,
): Promise<void> {
  let oldest = Infinity;
  for await (const { timestamp } of records()) {
    if (timestamp !== null && Number(timestamp) >= 0) oldest = Math.min(oldest, Number(timestamp));
  }
  if (oldest === Infinity) return;
  const { configs } = await handlers['topic.configs']({ topic });
  const retentionMs = findExceededRetentionMs(configs, oldest, nowMs);
  if (retentionMs === null) return;
  const period = formatPeriod(retentionMs);
  const isChosen =
    configs.some(({ name, source }) => name === setting && source === 'topic') ||
    brokerSettings.some((name) => name in project.cluster.configs);
  if (isChosen) {
    const message =
      `the seed of ${topic} has timestamps older than the topic's retention (${period}), so ` +
      'the next retention check may delete those records; to keep them, set configs: { retention.ms: -1 }';
    report.warnings.push(project.locate(['topics', topic, 'seed'], message));
    return;
  }
  await handlers['topic.alterConfigs']({ topic, set: { [setting]: unlimited }, unset: [], validateOnly: false });
  report.changes.push(`set ${setting}=${unlimited} on ${topic}, because its seed has timestamps older than ${period}`);
}
