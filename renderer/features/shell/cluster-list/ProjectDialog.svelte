<!--
  Creates a cluster from a project file that was uploaded in a browser, or updates the cluster of that name. A browser
  page cannot open files by path, so the user must also drop or choose the schema and seed files that the project names.
-->
<script lang="ts">
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import type { ProjectChanges } from '../../../../main/contract/project-link.ts';
  import {
    projectUploadBytesMax,
    type ProjectSummary,
    type ProjectUpload,
  } from '../../../../main/contract/project-source.ts';
  import { encodeBase64 } from '../../../../main/core/encoding/bytes.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import type { DroppedProjectFiles } from '../../../state/workspace-actions.svelte.ts';
  import { formatBytes } from '../../../text/format.ts';
  import { plural } from '../../../../main/core/text/format.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import ProjectChangeList from '../project/ProjectChangeList.svelte';

  const { project }: { project: DroppedProjectFiles } = $props();
  const { router, workspaceActions, workspaces } = getPage();
  let summary = $state.raw<ProjectSummary | null>(null);
  let name = $state('');
  let chosenFiles = $state.raw<Readonly<Record<string, File | undefined>>>({});
  let refusal = $state.raw<ErrorResponse | null>(null);
  let preview = $state.raw<{ readonly changes: ProjectChanges; readonly upload: ProjectUpload } | null>(null);
  let isCreating = $state(false);

  const existing = $derived(
    isCreating
      ? undefined
      : workspaces.list?.workspaces.find((each) => each.name === name.trim() && each.settings.kind === 'local'),
  );
  const isStarting = $derived(existing?.state === 'starting');
  const submit = $derived.by(() => {
    if (existing === undefined) return { submit: 'Create cluster', submitting: 'Creating…', onsubmit: create };
    const { id, state } = existing;
    if (state !== 'running')
      return {
        submit: isStarting ? 'Starting…' : `Start ${existing.name}`,
        onsubmit: () => workspaceActions.startLocal(id, name),
      };
    if (preview === null) return { submit: 'Preview changes', onsubmit: () => loadPreview(id) };
    return { submit: 'Apply', submitting: 'Applying…', onsubmit: () => update(id) };
  });
  const paths = $derived(summary?.files ?? []);
  const totalBytes = $derived(paths.reduce((sum, path) => sum + (fileFor(path)?.size ?? 0), 0));
  const isTooLarge = $derived(totalBytes > projectUploadBytesMax);
  const isComplete = $derived(summary !== null && paths.every((path) => fileFor(path) !== undefined));

  $effect(() => {
    const { fileName, text } = project;
    workspaceActions.request('workspaces.checkProject', { fileName, text }).then(
      (checked) => {
        summary = checked;
        name = checked.name ?? 'Project';
      },
      (error: unknown) => (refusal = toDisplayableError(error)),
    );
  });

  const baseName = (path: string): string => path.replace(/^.*[\\/]/, '');

  /**
   * Returns the dropped file for `path`, which is a path listed in the project file. Files are matched by name, because
   * browsers do not reveal their paths. Returns undefined if several listed paths have the same file name.
   */
  function droppedFor(path: string): File | undefined {
    const isUnique = paths.filter((each) => baseName(each) === baseName(path)).length === 1;
    return isUnique ? project.others.find((file) => file.name === baseName(path)) : undefined;
  }

  function fileFor(path: string): File | undefined {
    return chosenFiles[path] ?? droppedFor(path);
  }

  async function readUpload(): Promise<ProjectUpload> {
    const files = [];
    for (const path of paths) {
      const file = fileFor(path);
      if (file !== undefined) files.push({ path, base64: encodeBase64(new Uint8Array(await file.arrayBuffer())) });
    }
    return { fileName: project.fileName, text: project.text, files };
  }

  async function loadPreview(id: string): Promise<void> {
    const upload = await readUpload();
    preview = { upload, changes: await workspaceActions.request('project.preview', { upload }, id) };
  }

  async function update(id: string): Promise<void> {
    if (preview === null) return;
    const applying = workspaceActions.applyProject(id, project.fileName, preview.changes, preview.upload);
    await applying.finally(() => (preview = null));
    workspaceActions.close();
    router.enter(id);
  }

  async function create(): Promise<void> {
    isCreating = true;
    const { id, warnings } = await readUpload()
      .then((upload) => workspaceActions.request('workspaces.createFromProject', { name, upload }))
      .finally(() => (isCreating = false));
    workspaceActions.close();
    router.enter(id);
    workspaceActions.notify(`${name} was created.`);
    for (const warning of warnings) workspaceActions.notify(warning);
    await workspaceActions.startLocal(id, name);
  }
</script>

<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title="{existing ? `Update ${existing.name}` : 'New cluster'} from {project.fileName}"
  description={
    summary === null
      ? 'A project file describes a cluster with its topics, schemas and users.'
      : `${plural(summary.brokers, 'broker')}, ${plural(summary.topics, 'topic')}, ${plural(summary.users, 'user')}`
  }
  width={520}
>
  <DialogForm
    {...submit}
    onclose={() => workspaceActions.close()}
    danger={(preview?.changes.retentionCuts.length ?? 0) > 0}
    disabled={isStarting || !isComplete || isTooLarge || name.trim() === ''}
    shownByFields={['NAME_TAKEN']}
    bind:refusal
  >
    {#if preview !== null}
      <ProjectChangeList changes={preview.changes} restartNote="An upload does not change them. Use Edit settings." />
    {:else if summary !== null}
      <Field label="Name" error={refusal?.code === 'NAME_TAKEN' ? refusal.message : null}>
        {#snippet control(props)}
          <input {...props} type="text" bind:value={name} maxlength="60" spellcheck="false" autocomplete="off" />
        {/snippet}
      </Field>
      {#if existing}
        <p class="note">
          A cluster of this name exists{existing.state === 'running' ? '' : ', and must run for a preview'}. Choose
          another name to create a new one.
        </p>
      {/if}
    {/if}
    {#each preview === null ? paths : [] as path (path)}
      {#if droppedFor(path) === undefined}
        <Field label={path} hint="named in {project.fileName}">
          {#snippet control(props)}
            <input
              {...props}
              type="file"
              onchange={(event) => (chosenFiles = { ...chosenFiles, [path]: event.currentTarget.files?.[0] })}
            />
          {/snippet}
        </Field>
      {:else}
        <p class="note">Uses the dropped file <span class="mono">{baseName(path)}</span>.</p>
      {/if}
    {/each}
    {#if isTooLarge}
      <p class="note" role="alert">
        These files have {formatBytes(totalBytes)}, and the limit is {formatBytes(projectUploadBytesMax)}. Use
        <span class="mono">highwater app --file</span> instead.
      </p>
    {/if}
  </DialogForm>
</Dialog>
