// Builds the input form description for an Avro, Protobuf or JSON schema. Pure.

import { avroDocument } from '../avro/avro-document.ts';
import { jsonDocument } from '../json/json-document.ts';
import { protoTypes, type WriterSchema } from '../message-writer.ts';
import { avroForm } from './avro-form.ts';
import type { FormType } from './form-type.ts';
import { jsonForm } from './json-form.ts';
import { protoForm } from './proto-form.ts';

/** `message` is the Protobuf message type, or null for the first one. Throws InvalidSchema. */
export function valueForm(schema: WriterSchema, message: string | null): FormType {
  const { kind, text } = schema;
  switch (kind) {
    case 'AVRO':
      return avroForm(avroDocument(text));
    case 'PROTOBUF':
      return protoForm(protoTypes(schema).find(message));
    case 'JSON':
      return jsonForm(jsonDocument(text));
  }
}
