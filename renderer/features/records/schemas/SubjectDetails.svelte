<!-- Details of one subject: its versions, and the changes and text of the selected version. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { indentJson } from '../../../../main/serde/json/exact-json.ts';
  import type { SchemaVersionView } from '../../../../main/contract/endpoints/schemas.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { formatDateTimeWithoutMillis, formatTime } from '../../../text/date-time.ts';
  import { schemaKindLabels } from '../../../text/schema-words.ts';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import PageBody from '../../../ui/PageBody.svelte';
  import PageHead from '../../../ui/PageHead.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import LevelSelect from './LevelSelect.svelte';
  import RegisterDialog from './RegisterDialog.svelte';
  import SchemaChanges from './SchemaChanges.svelte';

  const { subject }: { subject: string } = $props();
  const { cluster, router, notices } = getPage();
  const isRemote = (cluster.model?.facts.external ?? null) !== null;
  /** The older version that was last selected, which a remote registry returns only on request. */
  let olderVersion: number | undefined;
  // The details take about ten requests to a remote registry. There, only the subject's row is polled, and the details
  // are loaded again when it changes.
  const subjectRequest = pollWhileVisible(
    () => cluster.responses.request('schemas.subject', { subject, version: olderVersion }),
    {
      known: untrack(() => cluster.responses.last('schemas.subject', { subject })),
      intervalMs: isRemote ? 'never' : undefined,
    },
  );
  const rowRequest = pollWhileVisible(() => cluster.bridge.request('schemas.rows', { subjects: [subject] }));
  let hasSeenRow = false;
  $effect(() => {
    if (rowRequest.value === null) return;
    untrack(() => {
      if (hasSeenRow || subjectRequest.refusal !== null) void subjectRequest.reload();
    });
    hasSeenRow = true;
  });
  const versions = $derived(subjectRequest.value?.versions ?? []);
  const versionNumbers = $derived(subjectRequest.value?.numbers ?? []);
  const selectedNumber = $derived(
    versionNumbers.find((number) => `${number}` === router.query('version')) ?? versionNumbers[0],
  );
  const selectedVersion = $derived(versions.find(({ version }) => version === selectedNumber));
  /**
   * The number of the selected version if its schema is not loaded yet, and otherwise undefined. For an external
   * registry, older versions are loaded on demand.
   */
  const unloadedVersion = $derived(selectedVersion === undefined ? selectedNumber : undefined);

  async function reload(): Promise<void> {
    await Promise.all([rowRequest.reload(), subjectRequest.reload()]);
  }
  $effect(() => {
    if (unloadedVersion === undefined) return;
    olderVersion = unloadedVersion;
    untrack(() => void subjectRequest.reload());
  });

  const textOf = ({ kind, text }: SchemaVersionView): string => (kind === 'PROTOBUF' ? text : indentJson(text));
  let isRegistering = $state(false);
  let isDeleting = $state(false);

  /** The latest version when the deletion dialog opened. A poll must not extend the deletion to a newer one. */
  let latestVersions: { subject: string; version: number; id: number }[] = [];
  function previewDeletion(): void {
    latestVersions = versions.slice(0, 1).map(({ version, id }) => ({ subject, version, id }));
  }
  $effect(() => {
    if (isDeleting) untrack(previewDeletion);
  });

  async function remove(): Promise<void> {
    try {
      await cluster.bridge.request('schemas.delete', { subject, previewed: { latestVersions } });
    } catch (error) {
      if (toDisplayableError(error).code === 'PREVIEW_OUTDATED') await reload().then(previewDeletion);
      throw error;
    }
    notices.done(`${subject} was deleted. Records that use its schemas can still be read.`);
    router.go('schemas');
  }
</script>

<PageHead title={subject} crumbs={[{ label: 'Schemas', href: router.href('schemas') }]}>
  {#snippet facts()}
    {#if selectedVersion}<span>{schemaKindLabels[selectedVersion.kind]}</span>{/if}
  {/snippet}
  {#snippet actions()}
    <Button size="small" look="quiet" onclick={() => (isDeleting = true)}>Delete…</Button>
    <Button size="small" disabled={selectedVersion === undefined} onclick={() => (isRegistering = true)}>
      New version…
    </Button>
  {/snippet}
</PageHead>
<PageBody>
  {#if subjectRequest.value}
    <Toolbar label="Settings of this subject">
      <LevelSelect
        {subject}
        level={subjectRequest.value.level}
        own={rowRequest.value?.[0]}
        onchanged={() => void reload()}
      />
      {#if isRemote && subjectRequest.readWallMs !== null}
        <span class="caption">
          Older versions, references and the default level as of {formatTime(subjectRequest.readWallMs)}
        </span>
        <Button size="small" look="quiet" onclick={reload}>Refresh</Button>
      {/if}
    </Toolbar>
  {/if}
  <PollNotice polled={rowRequest.isOutdated ? rowRequest : subjectRequest} />
  {#if selectedNumber !== undefined}
    <div class="both">
      <nav aria-label="Versions">
        {#each versionNumbers as number (number)}
          {const version = $derived(versions.find((each) => each.version === number))}
          <a
            href={router.href('schemas', [subject], { version: `${number}` })}
            aria-current={number === selectedNumber ? 'true' : undefined}
          >
            <b>Version {number}</b>
            {#if version}
              <span class="caption">
                id {version.id}{version.registeredMs === null
                  ? ''
                  : ` · ${formatDateTimeWithoutMillis(version.registeredMs)}`}
              </span>
            {/if}
          </a>
        {/each}
      </nav>
      <section
        aria-label="Version {selectedNumber}"
        aria-busy={selectedVersion === undefined && !subjectRequest.refusal}
      >
        {#if selectedVersion}
          {#if selectedVersion.changes.length > 0}
            <h2>Changes from the previous version</h2>
            <SchemaChanges changes={selectedVersion.changes} />
          {/if}
          {#if selectedVersion.references.length > 0}
            <h2>References</h2>
            <ul>
              {#each selectedVersion.references as reference (reference.name)}
                <li>
                  <a href={router.href('schemas', [reference.subject], { version: `${reference.version}` })}>
                    {reference.subject}
                  </a>
                  version {reference.version}, as <span class="mono">{reference.name}</span>
                </li>
              {/each}
            </ul>
          {/if}
          {#if selectedVersion.usedBy === null}
            <h2>Used by</h2>
            <p>Unknown: the registry did not report it.</p>
          {:else if selectedVersion.usedBy.length > 0}
            <h2>Used by</h2>
            <p>{selectedVersion.usedBy.join(', ')}</p>
          {/if}
          <h2>Schema <CopyButton text={textOf(selectedVersion)} label="Copy the schema" /></h2>
          <pre class="mono">{textOf(selectedVersion)}</pre>
        {:else if !subjectRequest.refusal}
          <p class="caption">Loading…</p>
        {/if}
      </section>
    </div>
  {/if}
</PageBody>
{#if isRegistering}
  <RegisterDialog
    {subject}
    latest={versions[0] ?? null}
    onclose={() => (isRegistering = false)}
    onregistered={() => {
      router.setQuery({ version: null });
      void reload();
    }}
  />
{/if}
<Dialog changesCluster bind:open={isDeleting} title="Delete {subject}?" width={440}>
  <DialogForm onsubmit={remove} onclose={() => (isDeleting = false)} submit="Delete subject" close="Keep it" danger>
    <p>It disappears from the list. Its schema ids stay valid, so existing records can still be read.</p>
  </DialogForm>
</Dialog>

<style>
  .both {
    display: flex;
    flex: 1;
    min-height: 0;
  }
  nav {
    flex: 0 0 220px;
    overflow: auto;
    border-right: 1px solid var(--line);
    background: var(--surface-1);
  }
  nav a {
    display: grid;
    padding: 6px 12px 6px 16px;
    color: inherit;
    text-decoration: none;
  }
  nav a:hover {
    background: var(--surface-3);
  }
  nav a[aria-current] {
    background: var(--accent-soft);
  }
  section {
    display: grid;
    flex: 1;
    min-width: 0;
    align-content: start;
    gap: 8px;
    padding: 12px 16px 24px;
    overflow: auto;
  }
  h2 {
    display: flex;
    align-items: center;
    gap: 6px;
    margin: 4px 0 0;
    font-size: var(--size-table);
    line-height: 16px;
    font-weight: 600;
  }
  ul {
    margin: 0;
    padding: 0;
    list-style: none;
  }
  pre {
    margin: 0;
    padding: 10px 12px;
    border: 1px solid var(--line);
    border-radius: var(--radius-control);
    background: var(--surface-1);
    font-size: var(--size-table);
    line-height: 18px;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
