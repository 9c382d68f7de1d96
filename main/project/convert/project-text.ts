// Renders the text of highwater.yaml: either a template for a new project, or a project converted from Docker Compose
// files, Strimzi files or a clone's plan, with a list of what was skipped.

import { Document, isMap, isScalar, visit } from 'yaml';
import type { ProjectFile } from '../project-file.ts';

export type ProjectConversionResult = {
  readonly file: ProjectFile;
  /** A description of each item that was not converted. */
  readonly skipped: readonly string[];
  /** A YAML comment for the top of the `cluster` section. */
  readonly clusterComment?: string | undefined;
  /** The declared services that may never connect. Each gets a comment, because a drill waits for all services. */
  readonly presumedClients?: readonly string[];
};

/**
 * The values for the top of a generated project file. `schemaPath` is the path of the JSON Schema for editors, or null
 * if that file is not installed.
 */
export type ProjectHeader = { readonly name: string; readonly fileName: string; readonly schemaPath: string | null };

function headerLines({ fileName, schemaPath }: ProjectHeader): string[] {
  return [
    ...(schemaPath === null ? [] : [`# yaml-language-server: $schema=${schemaPath}`]),
    `# Start this cluster with: highwater up --file ${fileName}`,
  ];
}

export function renderStarterProject(header: ProjectHeader): string {
  return `${headerLines(header).join('\n')}
${String(new Document({ name: header.name }))}
cluster:
  brokers: 3
  port: 19092
  # racks: [a, b, c]
  # configs: { auto.create.topics.enable: false }

topics:
  orders:
    partitions: 3
    configs: { retention.ms: 604800000 }
    generate: { count: 100 } # or a file of records: seed: orders.jsonl
    # schema: order.avsc # registered as orders-value

# services:
#   payments: { command: npm start, directory: payments }
# users:
#   alice: alice-secret
# acls:
#   - { principal: 'User:alice', topic: orders, operations: [Read, Write] }
`;
}

export function renderConvertedProject(header: ProjectHeader, conversion: ProjectConversionResult): string {
  const { file, skipped, clusterComment, presumedClients = [] } = conversion;
  const document = new Document({ name: header.name, ...file }, { aliasDuplicateObjects: false });
  visit(document, {
    Seq(_, node) {
      node.flow = node.items.every(isScalar);
    },
  });
  const cluster = document.get('cluster');
  if (isMap(cluster)) cluster.commentBefore = clusterComment ?? null;
  for (const name of Object.keys(file.services ?? {})) {
    const service = document.getIn(['services', name]);
    if (!isMap(service)) continue;
    service.flow = true;
    if (presumedClients.includes(name)) service.comment = ' It depends on the broker. Remove it if it never connects.';
  }
  const notes = skipped.length === 0 ? [] : ['', '# Not converted:', ...skipped.map((each) => `# - ${each}`)];
  const body = document
    .toString({ lineWidth: 0, flowCollectionPadding: false })
    .replaceAll(/: \{(compose: [^}]*)\}/g, ': { $1 }')
    .trimEnd();
  return `${[...headerLines(header), body, ...notes].join('\n')}\n`;
}
