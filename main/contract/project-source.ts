// Schemas and size limits for uploading a project file (highwater.yaml), shared by the UI and the backend.

import * as v from 'valibot';

/** The maximum length of a project file, which bounds parsing time. It is enough for thousands of topics. */
export const maxProjectFileLength = 1024 * 1024;
/** The maximum total size of the uploaded schema and seed files. `up --file` has no such limit. */
export const projectUploadBytesMax = 32 * 1024 * 1024;

export const projectFileSchemaFields = {
  fileName: v.pipe(v.string(), v.maxLength(1024)),
  text: v.pipe(v.string(), v.maxLength(maxProjectFileLength)),
};

export const projectUploadSchema = v.object({
  ...projectFileSchemaFields,
  /**
   * The contents of the schema and seed files that the project file refers to. `path` is as written in the project
   * file.
   */
  files: v.array(v.object({ path: v.string(), base64: v.string() })),
});

export type ProjectUpload = v.InferOutput<typeof projectUploadSchema>;

export type ProjectSummary = {
  readonly name: string | null;
  readonly brokers: number;
  readonly topics: number;
  readonly users: number;
  /** The paths of the schema files and seed data files that the project file refers to. */
  readonly files: readonly string[];
};

/**
 * Whether a YAML file is a project file (highwater.yaml) rather than a drill, which scripts a failure scenario. The
 * top-level keys decide first, then the file name.
 */
export function isProjectFile(fileName: string, text: string): boolean {
  if (/^(?:steps|title|teaches|story|producers)\s*:/m.test(text)) return false;
  return /^(?:cluster|topics|users|acls)\s*:/m.test(text) || /^highwater\b/i.test(fileName);
}
