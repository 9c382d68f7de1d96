// Writes the project file for a selection of the campaign's services.

import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { stringify } from 'yaml';
import type { Programs } from './programs.ts';
import type { JudgingKeys, Service } from './truths.ts';

/** The service that reads this topic needs about four minutes to catch up. */
const backlog = { topic: 'old-orders', records: 10_000, file: 'backlog.jsonl' };

export function listTopics(services: readonly Service[]): string[] {
  return [...new Set(services.flatMap(({ reads, writes }) => [...reads, ...writes]))];
}

/** Returns the path of the file. The services keep their logs and stores in the same directory. */
export function writeProjectFile(
  directory: string,
  services: readonly Service[],
  programs: Programs,
  keysOf: (service: Service) => JudgingKeys,
): string {
  const topics = listTopics(services);
  if (topics.includes(backlog.topic)) writeBacklog(join(directory, backlog.file));
  const declare = (service: Service): object => ({
    command: [...programs.commands[service.library], service.name],
    instances: service.instances,
    ...Object.fromEntries(
      Object.entries(keysOf(service)).map(([key, text]) => [key, text.replace('PYTHON/', () => programs.pythonPrefix)]),
    ),
  });
  const project = {
    topics: Object.fromEntries(
      topics.map((topic) => [topic, { partitions: 3, seed: topic === backlog.topic ? backlog.file : undefined }]),
    ),
    services: {
      traffic: { command: [programs.go, 'traffic', ...new Set(services.flatMap(({ reads }) => reads))], traffic: true },
      ...Object.fromEntries(services.map((service) => [service.name, declare(service)])),
    },
  };
  const file = join(directory, 'highwater.yaml');
  writeFileSync(file, stringify(project, { lineWidth: 0 }));
  return file;
}

function writeBacklog(file: string): void {
  const orders = Array.from({ length: backlog.records }, (_, index) => ({
    id: randomUUID(),
    customer: `customer-${index % 12}`,
    amount: 1 + (index % 100),
  }));
  writeFileSync(file, orders.map((order) => `${JSON.stringify(order)}\n`).join(''));
}
