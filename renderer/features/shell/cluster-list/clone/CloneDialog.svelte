<!-- Chooses what to clone from a running cluster, previews the result, and starts the clone. -->
<script lang="ts">
  import { describeCloneContents } from '../../../../../main/project/common/clone-text.ts';
  import { defaultCloneMegabytesPerSecond, type CloneSummary } from '../../../../../main/contract/clone-views.ts';
  import type { ErrorResponse } from '../../../../../main/contract/contract.ts';
  import type { WorkspaceView } from '../../../../../main/contract/workspace-views.ts';
  import type { MaskingSettings } from '../../../../../main/serde/masking/mask-rules.ts';
  import { getPage } from '../../../../state/context.ts';
  import { RequestState } from '../../../../state/loaded.svelte.ts';
  import ChoiceField from '../../../../ui/ChoiceField.svelte';
  import Dialog from '../../../../ui/Dialog.svelte';
  import DialogForm from '../../../../ui/DialogForm.svelte';
  import Field from '../../../../ui/Field.svelte';
  import FormConsent from '../../../../ui/FormConsent.svelte';
  import NumberField from '../../../../ui/NumberField.svelte';
  import RefusalBox from '../../../../ui/RefusalBox.svelte';
  import Switch from '../../../../ui/Switch.svelte';
  import MaskEditor from '../../../records/masking/MaskEditor.svelte';
  import CloneNotes from './CloneNotes.svelte';

  const { workspace }: { workspace: WorkspaceView } = $props();
  const { workspaceActions } = getPage();
  const debounceMs = 400;
  const hourMs = 3_600_000;
  const slices = [
    { value: 'none', label: 'None' },
    { value: 'count', label: 'Newest' },
    { value: 'time', label: 'By age' },
    { value: 'all', label: 'All' },
  ] as const;

  // The dialog is recreated each time it opens, so the initial value of the prop is enough.
  // svelte-ignore state_referenced_locally
  let name = $state(`${workspace.name.slice(0, 54)} clone`);
  let topics = $state('');
  let withSchemas = $state(true);
  let slice = $state<(typeof slices)[number]['value']>('none');
  let count = $state<number | null>(1000);
  let hours = $state<number | null>(1);
  let expression = $state('');
  let megabytesPerSecond = $state<number | null>(defaultCloneMegabytesPerSecond);
  let masking = $state.raw<MaskingSettings | null>(null);
  let isMaskingValid = $state(true);
  let refusal = $state.raw<ErrorResponse | null>(null);

  const settings = $derived(workspace.settings);
  const withRecords = $derived(slice !== 'none');
  const hasRegistry = $derived(
    settings.kind === 'external' ? settings.registry !== undefined : settings.schemaRegistry,
  );
  const isProduction = $derived(settings.kind === 'external' && settings.environment === 'production');
  const selection = $derived({ source: workspace.id, topics, withSchemas, withRecords });
  const preview = new RequestState<CloneSummary>();
  let previewedSelection = $state.raw<typeof selection | null>(null);
  const isPreviewCurrent = $derived(previewedSelection === selection && !preview.loading && preview.refusal === null);

  function loadPreview(): void {
    previewedSelection = selection;
    void preview.load(workspaceActions.request('clone.preview', selection));
  }
  $effect(() => {
    void selection;
    const timer = setTimeout(loadPreview, debounceMs);
    return () => clearTimeout(timer);
  });

  async function start(): Promise<void> {
    const records = {
      count: slice === 'count' ? count : null,
      sinceMs: slice === 'time' ? Math.max(0, Math.round(Date.now() - (hours ?? 0) * hourMs)) : null,
      expression,
      bytesPerSecond: megabytesPerSecond === null ? null : megabytesPerSecond * 1e6,
      masking,
    };
    const input = { source: workspace.id, name, topics, withSchemas, records: withRecords ? records : null };
    const { id } = await workspaceActions.request('clone.start', input);
    workspaceActions.open({ kind: 'clone-progress', id, name: input.name.trim() });
  }
</script>

<Dialog
  bind:open={() => true, () => workspaceActions.close()}
  title="Clone {workspace.name} to a local cluster"
  description="Copies brokers, topics, schemas and groups. {workspace.name} is not modified."
  width={withRecords ? 760 : 600}
>
  <DialogForm
    onsubmit={start}
    onclose={() => workspaceActions.close()}
    submit="Clone"
    submitting="Reading…"
    columns={2}
    disabled={name.trim() === '' || !isPreviewCurrent || (withRecords && !isMaskingValid)}
    shownByFields={['NAME_TAKEN']}
    bind:refusal
  >
    <Field label="Name" error={refusal?.code === 'NAME_TAKEN' ? refusal.message : null}>
      {#snippet control(props)}
        <input {...props} type="text" bind:value={name} maxlength="60" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
    <Field label="Topics" hint="e.g. orders, payments-*">
      {#snippet control(props)}
        <input {...props} type="text" bind:value={topics} placeholder="all" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
    {#if preview.refusal !== null && previewedSelection === selection}
      <RefusalBox refusal={preview.refusal} onretry={loadPreview} />
    {:else}
      <p class="wide" role="status">
        {#if preview.value === null || !isPreviewCurrent}
          Reading {workspace.name}…
        {:else}
          {describeCloneContents(preview.value)}.
          {#if preview.value.isReduced}The source is too large for one machine, so the clone is reduced.{/if}
        {/if}
      </p>
    {/if}
    {#if hasRegistry}
      <div class="wide">
        <Switch label="With schemas" checked={withSchemas} onchange={(checked) => (withSchemas = checked)} />
      </div>
    {/if}
    <ChoiceField label="Records" choices={slices} value={slice} onchange={(value) => (slice = value)} />
    {#if slice === 'count'}
      <NumberField label="Records per topic" min={1} required bind:value={count} />
    {:else if slice === 'time'}
      <NumberField label="Hours back" min={0} step="any" required bind:value={hours} />
    {:else}
      <div></div>
    {/if}
    {#if withRecords}
      <Field label="Filter" hint="e.g. value.amount > 100">
        {#snippet control(props)}
          <input {...props} class="mono" type="text" bind:value={expression} spellcheck="false" autocomplete="off" />
        {/snippet}
      </Field>
      <NumberField
        label="Read limit"
        hint="MB per second"
        min={0.001}
        step="any"
        placeholder="none"
        bind:value={megabytesPerSecond}
      />
      <MaskEditor
        isMaskedAtFirst
        workspace={workspace.id}
        topics={preview.value?.topics ?? []}
        onchange={(chosen, isValid) => ([masking, isMaskingValid] = [chosen, isValid])}
      />
      {#if isProduction && masking === null}
        <FormConsent
          warning="Records of a production cluster will be stored on this machine without masking."
          label="Copy them unmasked"
        />
      {/if}
    {/if}
    {#if isPreviewCurrent}<CloneNotes notes={preview.value?.notes ?? []} />{/if}
  </DialogForm>
</Dialog>
