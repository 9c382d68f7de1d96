// Fills in the probe of a declared service: its commands come from the project file, and its topics and a sample record
// from what the cluster has seen.

import type { InputOf } from '../../contract/contract.ts';
import type { ServiceProbePlan } from '../../contract/endpoints/probes.ts';
import type { EndpointHandlers } from '../../contract/host.ts';
import { defaultProbeMs, probeRecordLengthMax } from '../../contract/probe-views.ts';
import type { DeclaredServiceView } from '../../contract/service-views.ts';
import { isInternalOrSchemasTopic, isStreamsTopic } from '../../core/partitions/internal-topics.ts';
import {
  deriveTemplate,
  parseSampleRecord,
  type SampleRecord,
  type SampleTemplate,
} from '../../probe/sample-template.ts';
import { countProbePartitions } from '../../project/program-setup.ts';
import type { CommandService, Project } from '../../project/project.ts';
import { replaceShell } from '../../runtime/node/replace-shell.ts';
import { shellCommand } from '../../runtime/node/spawn-command.ts';

type RecordHandlers = Pick<EndpointHandlers, 'messages.positions' | 'messages.lines'>;
type Start = InputOf<'messages.positions'>['from'];

/** The markers of transactions take up offsets too, so a sample can have half as many records. */
const sampleSize = 200;
const topicsMax = 20;
const isolation = 'read_committed';

async function readSample(handlers: RecordHandlers, topic: string, from: Start): Promise<SampleRecord[]> {
  const { positions } = await handlers['messages.positions']({ topic, partitions: null, isolation, from });
  if (positions.length === 0) return [];
  const options = { countMax: sampleSize, waitMs: 0, expression: '', format: 'json' } as const;
  const { lines } = await handlers['messages.lines']({
    ...options,
    until: [],
    topic,
    isolation,
    positions: [...positions],
  });
  return Buffer.from(lines).toString().split('\n').filter(Boolean).map(parseSampleRecord);
}

/** The newest inputs of a stopped or slow service have no results, so the oldest records are compared as well. */
async function readEnds(handlers: RecordHandlers, topic: string): Promise<SampleRecord[]> {
  const oldest = await readSample(handlers, topic, { kind: 'oldest' });
  const newest = await readSample(handlers, topic, { kind: 'last', count: sampleSize });
  const newestPlaces = new Set(newest.map(({ place }) => place));
  return [...oldest.filter(({ place }) => !newestPlaces.has(place)), ...newest];
}

const toWords = (command: CommandService['command']): string[] => [
  ...(typeof command === 'string' ? shellCommand(replaceShell(command)) : command),
];

type Choice = { readonly topic: string; readonly template: SampleTemplate };
type Facts = {
  readonly project: Project;
  readonly service: CommandService;
  readonly seen: Pick<DeclaredServiceView, 'readTopics' | 'writtenTopics'>;
  readonly existingTopics: ReadonlySet<string>;
};

export async function planServiceProbe(handlers: RecordHandlers, facts: Facts): Promise<ServiceProbePlan> {
  const { project, service, seen, existingTopics } = facts;
  const check = service.check === 'none' ? undefined : service.check;
  const isUsers = (topic: string): boolean =>
    existingTopics.has(topic) && !isInternalOrSchemasTopic(topic) && !isStreamsTopic(topic);
  // A topic that the service both writes and reads, such as one for retries, is neither an input nor an output.
  const inputs = seen.readTopics.filter((topic) => isUsers(topic) && !seen.writtenTopics.includes(topic));
  const written = seen.writtenTopics.filter((topic) => isUsers(topic) && !seen.readTopics.includes(topic));
  const to = check === undefined ? written.slice(0, topicsMax) : [];
  const results = (await Promise.all(to.map((topic) => readEnds(handlers, topic)))).flat();
  const choices: Choice[] = [];
  for (const topic of inputs.slice(0, topicsMax)) {
    const template = deriveTemplate(await readEnds(handlers, topic), results, service.match ?? (check && 'key'));
    if (template !== null) choices.push({ topic, template });
  }
  // The probe has one template for all its inputs, so it feeds only the topic that leads to most results.
  const [choice] = choices.toSorted((one, other) => other.template.linkedCount - one.template.linkedCount);
  const from = choice === undefined ? inputs.slice(0, 1) : [choice.topic];
  const { linkedCount: _, isBinary: __, ...template } = choice?.template ?? {};
  const request = {
    service: service.name,
    command: toWords(service.command),
    directory: service.directory,
    env: { ...service.env },
    from,
    to,
    ...(check && { check: toWords(check.command) }),
    ...(service.verify && { verify: toWords(service.verify.command) }),
    ...template,
    ...(project.origin && { file: project.origin.file }),
    promise: service.expect ?? 'at-least-once',
    partitions: countProbePartitions(project, [...from, ...to]),
    forMs: defaultProbeMs,
  } satisfies InputOf<'probe.start'>;
  return { request, obstacle: findObstacle(facts, request, choice) };
}

function findObstacle(
  { project, service: { name }, seen }: Facts,
  { from, to, check, verify }: ServiceProbePlan['request'],
  choice: Choice | undefined,
): ServiceProbePlan['obstacle'] {
  if (seen.readTopics.length + seen.writtenTopics.length === 0)
    return {
      option: 'in',
      text: `${name} has not used a topic of this cluster yet. Start it, and give it some traffic.`,
    };
  if (from.length === 0)
    return { option: 'send', text: `${name} reads no topic, so the probe needs a command that sends it a record.` };
  if (to.length === 0 && check === undefined && verify === undefined)
    return {
      option: 'out',
      text: `${name} has written no results to a topic. If it stores them elsewhere, give it a “check” in the project file.`,
    };
  if (choice === undefined)
    return { option: 'record', text: `${from.join()} has no record that could serve as a sample. Write one first.` };
  const { topic, template } = choice;
  if (template.isBinary && !project.topics.some((each) => each.name === topic && each.schema !== null))
    return {
      option: 'schema',
      text: `The records of ${topic} are binary. Give that topic a “schema” in the project file.`,
    };
  if (template.record.length > probeRecordLengthMax)
    return { option: 'record', text: `The sample record of ${topic} is too large for the probe.` };
  return null;
}
