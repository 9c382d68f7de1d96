// Endpoints that bring a running local cluster up to date with its project file (highwater.yaml).

import * as v from 'valibot';
import type { ProjectChanges } from '../project-link.ts';
import { projectUploadSchema } from '../project-source.ts';
import type { StartReport } from '../workspace-views.ts';

export const projectEndpointInputs = {
  /** Compares an uploaded project file with the cluster. `WorkspaceView.project` has the preview of a linked file. */
  'project.preview': v.object({ upload: projectUploadSchema }),
  /**
   * Applies the upload, or else the linked file. The preview's `token` accepts its retention cuts and its risks, and the
   * request is refused if the preview is outdated.
   */
  'project.apply': v.object({ token: v.string(), upload: v.optional(projectUploadSchema) }),
  /** Takes entries of `ProjectChanges.undismissed`, and responds when the linked file has been compared again. */
  'project.dismiss': v.object({ ids: v.array(v.string()) }),
} as const;

export type ProjectEndpointOutputs = {
  'project.preview': ProjectChanges;
  'project.apply': StartReport;
  'project.dismiss': null;
};
