import type { SchemaReferenceView } from '../../main/contract/endpoints/schemas.ts';

/** Registers a schema through the registry's REST API, and resolves with the schema's id. */
export async function registerSchema(
  registryUrl: string,
  subject: string,
  sent: { readonly schema: string; readonly schemaType?: string; readonly references?: readonly SchemaReferenceView[] },
): Promise<number> {
  const response = await fetch(`${registryUrl}/subjects/${subject}/versions`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/vnd.schemaregistry.v1+json' },
    body: JSON.stringify(sent),
  });
  if (!response.ok) throw new Error(`${subject} was not registered: ${await response.text()}`);
  return ((await response.json()) as { id: number }).id;
}
