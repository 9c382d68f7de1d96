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
