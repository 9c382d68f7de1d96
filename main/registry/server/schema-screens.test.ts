import { expect, test } from 'vitest';
import type { SchemaReference } from '../formats/parsed-schema.ts';
import type { LogBackedRegistry } from './log-backed-registry.ts';
import { Registry } from './operations/registry.ts';
import { createLocalSchemaHandlers } from './schema-screens.ts';
import { RegistryState } from './state/registry-state.ts';

/** Creates read-only handlers for a registry in which each subject has one version with the given references. */
function handlersFor(referencesBySubject: Readonly<Record<string, readonly SchemaReference[]>>) {
  const state = new RegistryState();
  for (const [index, [subject, references]] of Object.entries(referencesBySubject).entries()) {
    const schema = { schemaType: 'AVRO', schema: '"long"', references, metadata: null, ruleSet: null } as const;
    const value = { ...schema, subject, version: 1, id: index + 1, deleted: false };
    state.apply({ type: 'schema', subject, version: 1, value }, 0);
  }
  state.apply({ type: 'context', context: '.staging', isDeleted: false }, 0);
  return createLocalSchemaHandlers({ registry: new Registry(state) } as LogBackedRegistry);
}

test('schemas.byGuids searches all contexts and ignores case', async () => {
  const subject = ':.staging:orders';
  const handlers = handlersFor({ [subject]: [] });
  const { guid } = await handlers['schemas.forWriting']({ subject });
  expect(await handlers['schemas.byGuids']({ guids: [guid?.toUpperCase() ?? ''] })).toMatchObject([{ subject }]);
});

test('rejects an imported schema whose references form a cycle', async () => {
  const referenceTo = (subject: string) => [{ name: subject, subject, version: 1 }];
  const handlers = handlersFor({ a: referenceTo('b'), b: referenceTo('a') });
  await expect(handlers['schemas.forWriting']({ subject: 'a' })).rejects.toThrow('form a cycle');
});

test('an imported version that cannot be parsed is still shown, and is used for decoding if it has no references', async () => {
  const state = new RegistryState();
  const subject = 'orders';
  const duplicateUnion = '["int","int"]';
  const versions = [
    { schema: '"Money"', references: [{ name: 'Money', subject: 'missing', version: 1 }] },
    { schema: duplicateUnion, references: [] },
    { schema: '"long"', references: [] },
  ];
  for (const [index, text] of versions.entries()) {
    const version = index + 1;
    const schema = { ...text, schemaType: 'AVRO', metadata: null, ruleSet: null } as const;
    const value = { ...schema, subject, version, id: version, deleted: false };
    state.apply({ type: 'schema', subject, version, value }, 0);
  }
  const handlers = createLocalSchemaHandlers({ registry: new Registry(state) } as LogBackedRegistry);
  expect(await handlers['schemas.subject']({ subject })).toMatchObject({ numbers: [3, 2, 1] });
  expect(await handlers['schemas.resolve']({ subject, reference: 2 })).toMatchObject({ text: duplicateUnion });
  await expect(handlers['schemas.resolve']({ subject, reference: 1 })).rejects.toThrow('does not exist');
});
