// The MCP tool `probe_program`, which tests a user's program under injected faults. It reports progress, and stops the
// test when the request is cancelled.

import type { McpServer } from '@modelcontextprotocol/server';
import * as z from 'zod';
import { makeTemporaryDirectory } from '../../../main/cluster/supervisor/ephemeral-marker.ts';
import { deliveryGuarantees } from '../../../main/contract/probe-views.ts';
import { recordIdKinds } from '../../../main/contract/program-settings.ts';
import { choosePartitionCount, runProbeOnFreshCluster } from '../../../main/host/run-probe.ts';
import { createProgramPlan, findPlanProblems } from '../../../main/drills/program-under-test/program-plan.ts';
import { brokerScript } from '../options.ts';

/**
 * The interval between progress notifications. Many MCP clients cancel a request after a minute without one, and
 * testing the program against a single fault can take longer than that.
 */
const progressIntervalMs = 10_000;
const defaultSeconds = 120;

const text = (description: string) => z.string().optional().describe(description);
const words = z.array(z.string()).min(1);
const topics = z.union([z.string(), words]).optional();
const pairs = z.record(z.string(), z.string()).optional();
const port = z.number().int().min(1).max(65_535).optional();

const inputSchema = z.strictObject({
  command: words.describe('{bootstrap}, {registry}, {port} (a free port) and {instance} are replaced in all commands'),
  in: topics.describe('the topics that the program reads'),
  out: topics.describe('the topics that it writes'),
  expect: z.enum(deliveryGuarantees).default('at-least-once'),
  env: pairs.describe('environment variables, with the same placeholders as the command'),
  directory: text('the working directory'),
  match: text('the field of a result that holds the record id, like value.orderId'),
  check: words.optional().describe('a command that prints the ids of all results outside Kafka'),
  verify: words.optional().describe('a command that exits with 0 if the results match the JSON Lines file {inputs}'),
  reset: words.optional().describe('a command that runs before the program starts, for example to clear a database'),
  send: words.optional().describe('a command that passes {record} to a program that only produces; replaces in'),
  record: text('the value of the records; {id} and {number} are filled in'),
  key: text('the key of the records; default {id}'),
  headers: pairs.describe('the headers of the records'),
  ids: z.enum(recordIdKinds).optional().describe('the format of the record ids'),
  schema: text('an Avro, Protobuf or JSON Schema file with which the records are encoded'),
  message: text('the Protobuf message type'),
  file: text('a highwater.yaml with other topics, schemas and seed data'),
  port: port.describe("the first broker's port, for an address that is fixed in a config file"),
  registryPort: port.describe("the schema registry's port"),
  ready: text('no records are written until the program has printed this text'),
  only: text('tries only the moments whose name contains this text'),
  seconds: z
    .number()
    .int()
    .min(10)
    .max(600)
    .optional()
    .describe('the time limit; by default 120, or less once the guarantee is broken'),
});

export function addProbeTool(server: McpServer, log: (line: string) => void): void {
  server.registerTool(
    'probe_program',
    {
      description:
        'Runs a program on a new local cluster, disturbs it at each of its requests, and reports which records it loses or repeats, why, and what to change.',
      inputSchema,
      annotations: { readOnlyHint: false, destructiveHint: true },
    },
    async ({ in: from, out: to, expect: promise, only, seconds, ...settings }, { mcpReq: request }) => {
      const { signal } = request;
      const plan = createProgramPlan('program', { ...settings, from, to });
      const names: Readonly<Record<string, string>> = { from: 'in', to: 'out' };
      const [problem] = findPlanProblems(plan, (setting) => `"${names[setting] ?? setting}"`);
      if (problem !== undefined) throw new Error(problem.message);
      const partitions = choosePartitionCount(plan, undefined);
      for (const command of [plan.command, plan.reset, plan.send, plan.check, plan.verify]) {
        if (command !== null) log(`highwater mcp: probe_program ${command.join(' ')}`);
      }
      const progressToken = request._meta?.progressToken;
      let [progress, message] = [0, 'starting the cluster'];
      // MCP requires `progress` to increase with every notification, so send a notification counter there. The real
      // progress is in the message text.
      const notify = (): void => {
        if (progressToken === undefined || signal.aborted) return;
        const params = { progressToken, progress: ++progress, message };
        request
          .notify({ method: 'notifications/progress', params })
          .catch((error: unknown) => log(`highwater mcp: progress was not sent: ${String(error)}`));
      };
      notify();
      const timer = setInterval(notify, progressIntervalMs);
      const report = await runProbeOnFreshCluster({
        plan,
        promise,
        only: only ?? null,
        forMs: (seconds ?? defaultSeconds) * 1000,
        endsOnceBroken: seconds === undefined,
        partitions,
        dataDir: makeTemporaryDirectory('highwater-probe-'),
        brokerScript,
        onStart: (run) => (signal.aborted ? run.abort() : signal.addEventListener('abort', () => run.abort())),
        onProgress: ({ tried, planned, text: step, estimate = '' }) => {
          message = planned === 0 ? step : `${tried} of ${planned} moments tried; now: ${step}. ${estimate}`.trimEnd();
          notify();
        },
      }).finally(() => clearInterval(timer));
      return { content: [{ type: 'text' as const, text: JSON.stringify(report, null, 1) }] };
    },
  );
}
