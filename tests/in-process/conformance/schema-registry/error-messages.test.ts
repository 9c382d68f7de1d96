// The expected messages are those in the source of Confluent's registry 8.5. Its Java client appends "; error code: N"
// itself, so the server must not.

import { expect, test } from 'vitest';
import { dispatchRequest } from '../../../../main/cluster/registry/server/http/routes.ts';
import { createInMemoryRegistry } from '../../../../main/cluster/registry/server/in-memory-registry.test-kit.ts';

const int = { schema: '"int"' };
const referringTo = (subject: string, version: number) => ({ ...int, references: [{ name: 'n', subject, version }] });
const guid = '00000000-0000-0000-0000-000000000000';

async function createRegistry() {
  const { routes } = createInMemoryRegistry('CLUSTER-ID', 0);
  const send = async (request: string, body: object = {}) => {
    const [method = '', url = ''] = request.split(' ');
    return dispatchRequest(routes, { method, url, body: JSON.stringify(body) });
  };
  for (const subject of ['live', 'gone', 'frozen']) await send(`POST /subjects/${subject}/versions`, int);
  await send('POST /subjects/base/versions', { schema: '{"type":"fixed","name":"n","size":1}' });
  await send('POST /subjects/user/versions', { ...referringTo('base', 1), schema: '["null","n"]' });
  await send('DELETE /subjects/gone');
  await send('PUT /mode/frozen', { mode: 'READONLY' });
  await send('PUT /mode/:.copy:', { mode: 'IMPORT' });
  return send;
}

// prettier-ignore
test.each<[request: string, code: number, message: string | RegExp, body?: object]>([
  ['GET /subjects/x/versions/latest', 40401, "Subject 'x' not found."],
  ['POST /subjects/x', 40401, "Subject 'x' not found.", int],
  ['DELETE /subjects/x', 40401, "Subject 'x' not found."],
  ['DELETE /config/live', 40401, "Subject 'live' not found."],
  ['DELETE /mode/live', 40401, "Subject 'live' not found."],
  ['GET /subjects/live/versions/7', 40402, 'Version 7 not found.'],
  ['POST /compatibility/subjects/live/versions/7', 40402, 'Version 7 not found.', int],
  ['GET /schemas/ids/99', 40403, 'Schema 99 not found'],
  ['GET /schemas/ids/99/versions', 40403, 'Schema not found'],
  [`GET /schemas/guids/${guid}`, 40403, `Schema ${guid} not found`],
  ['POST /subjects/live', 40403, 'Schema not found', { schema: '"string"' }],
  ['DELETE /subjects/gone', 40404, "Subject 'gone' was soft deleted.Set permanent=true to delete permanently"],
  ['DELETE /subjects/live?permanent=true', 40405, "Subject 'live' was not deleted first before being permanently deleted"],
  ['DELETE /subjects/gone/versions/1', 40406, "Subject 'gone' Version 1 was soft deleted.Set permanent=true to delete permanently"],
  ['DELETE /subjects/live/versions/1?permanent=true', 40407, "Subject 'live' Version 1 was not deleted first before being permanently deleted"],
  ['GET /config/live', 40408, "Subject 'live' does not have subject-level compatibility configured"],
  ['GET /mode/live', 40409, "Subject 'live' does not have subject-level mode configured"],
  ['POST /subjects/live/versions', 40901, /^Schema being registered is incompatible with an earlier schema for subject "live", details: \[\{errorType:'TYPE_MISMATCH'/, { schema: '"string"' }],
  ['POST /subjects/x/versions', 42201, /^Invalid schema of type AVRO, details: it is not valid JSON/, { schema: '{' }],
  ['POST /subjects/x/versions', 42201, 'Empty schema'],
  ['POST /subjects/x/versions', 42201, 'Invalid schema type XML', { ...int, schemaType: 'XML' }],
  ['POST /subjects/x/versions', 42201, 'Version is not one more than previous version', { ...int, version: 5 }],
  ['POST /subjects/x/versions', 42201, 'Invalid schema of type AVRO, details: No schema reference found for subject "y" and version 2', referringTo('y', 2)],
  ['POST /subjects/x/versions', 42201, 'Invalid schema of type AVRO, details: No schema reference found for subject "y" and version -1', referringTo('y', -1)],
  ['GET /subjects/live/versions/0', 42202, `The specified version '0' is not a valid version id. Allowed values are between [1, 2^31-1] and the string "latest"`],
  ['PUT /config', 42203, 'Invalid compatibility level. Valid values are none, backward, forward, full, backward_transitive, forward_transitive, and full_transitive', { compatibility: 'SOME' }],
  ['PUT /mode', 42204, 'Invalid mode. Valid values are READWRITE, READONLY, IMPORT and FORWARD.', { mode: 'SOME' }],
  ['DELETE /subjects/frozen', 42205, 'Subject frozen in context  is in read-only mode'],
  ['POST /subjects/x/versions', 42205, 'Subject x in context  is not in import mode', { ...int, id: 9 }],
  ['POST /subjects/:.copy:x/versions', 42205, 'Subject :.copy:x in context :.copy: is not in read-write mode', int],
  ['PUT /mode', 42205, 'Cannot import since found existing subjects', { mode: 'IMPORT' }],
  ['DELETE /subjects/base', 42206, 'One or more references exist to the schema {magic=1,keytype=SCHEMA,subject=base,version=1}.'],
  ['POST /subjects/__GLOBAL/versions', 42208, "The specified subject '__GLOBAL' is not a valid.", int],
])('%s fails with code %i and the message %s', async (request, code, message, body) => {
  const send = await createRegistry();
  await expect(send(request, body)).rejects.toMatchObject({
    code,
    status: Math.floor(code / 100),
    message: typeof message === 'string' ? message : expect.stringMatching(message),
  });
});

test('the explanation for the app names the schema that blocks a deletion', async () => {
  const send = await createRegistry();
  await expect(send('DELETE /subjects/base')).rejects.toMatchObject({
    explanation: 'version 1 of "base" is referred to by version 1 of "user"',
  });
});
