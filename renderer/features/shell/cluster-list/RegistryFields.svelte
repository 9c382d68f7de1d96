<!-- The schema registry fields of the connection form: its address, credentials and certificates. -->
<script lang="ts">
  import type { ErrorResponse } from '../../../../main/contract/contract.ts';
  import { formatList } from '../../../text/format.ts';
  import Field from '../../../ui/Field.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import type { ConnectionDraft } from './connection-draft.svelte.ts';
  import type { SharedRegistry } from './registry-connection-draft.svelte.ts';
  import ServiceLoginFields from './ServiceLoginFields.svelte';

  type Props = {
    draft: ConnectionDraft;
    /** Schema registries that other connections already use and that this connection can reuse. */
    shared: readonly SharedRegistry[];
    refusal: ErrorResponse | null;
  };
  const { draft, shared, refusal }: Props = $props();
  const { registry } = $derived(draft);
  const sharedRegistry = $derived(
    registry.joined ?? shared.find(({ settings }) => registry.isShared && settings.name === registry.name) ?? null,
  );
  const errorFor = (code: string): string | null => (refusal?.code === code ? refusal.message : null);

  /** Handles a paste into the registry address field, which also accepts a client configuration. */
  async function handlePaste(event: ClipboardEvent): Promise<void> {
    // Keep the untrimmed text for parsing, because YAML depends on the indentation of its first line.
    const text = event.clipboardData?.getData('text') ?? '';
    const pasted = text.trim();
    if (!/[\r\n=]/.test(pasted)) return;
    event.preventDefault();
    if (!(await draft.importText(text))) registry.setAddress(pasted.replaceAll(/\s+/g, ','));
  }
</script>

{#if shared.length > 0}
  <Field
    label="Shared registry"
    hint={sharedRegistry === null ? 'of another connection' : `used by ${formatList(sharedRegistry.usedBy)}`}
    wide
  >
    {#snippet control(props)}
      <select
        {...props}
        value={sharedRegistry?.settings.name ?? ''}
        onchange={({ currentTarget: { value } }) =>
          registry.choose(shared.find(({ settings }) => settings.name === value) ?? null)
        }
      >
        <option value="">None</option>
        {#each shared as { settings } (settings.name)}
          <option value={settings.name}>{settings.name}: {settings.url}</option>
        {/each}
      </select>
    {/snippet}
  </Field>
{/if}
{#if registry.joined === null}
  <Field
    label="Schema registry"
    hint="optional; separate several addresses with commas"
    error={errorFor('BAD_REGISTRY_ADDRESS')}
    wide
  >
    {#snippet control(props)}
      <input
        {...props}
        class="mono"
        type="text"
        bind:value={registry.url}
        onpaste={(event) => void handlePaste(event)}
        onchange={() => registry.setAddress(registry.url)}
        placeholder="https://registry.example.com"
        spellcheck="false"
        autocomplete="off"
      />
    {/snippet}
  </Field>
{/if}
{#if registry.joined === null && registry.url.trim() !== ''}
  <ServiceLoginFields service={registry} noun="Registry" {draft} hasCloudIds />
  {#if !draft.readOnly}
    <div class="wide">
      <Switch
        label="Block schema changes"
        checked={registry.readOnly}
        onchange={(checked) => (registry.readOnly = checked)}
      />
    </div>
  {/if}
  {#if sharedRegistry === null}
    <Field
      label="Share it as"
      hint="optional: a name, so that other connections can use this registry"
      error={errorFor('REGISTRY_NAME_TAKEN')}
      wide
    >
      {#snippet control(props)}
        <input {...props} type="text" bind:value={registry.name} maxlength="60" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
  {:else}
    <p class="note wide">
      Changes to this registry apply to {formatList(sharedRegistry.usedBy)}, too. An open connection needs to reconnect
      for a new address or login.
    </p>
  {/if}
{/if}
