<!-- The schema registry fields of the connection form: its address, credentials and certificates. -->
<script lang="ts">
  import type { Refusal } from '../../../main/contract/contract.ts';
  import { registryAuthMethods } from '../../../main/contract/registry-settings.ts';
  import { registryLoginLabels } from '../../text/external-words.ts';
  import ChoiceField from '../../ui/ChoiceField.svelte';
  import { formatList } from '../../text/format.ts';
  import Field from '../../ui/Field.svelte';
  import Switch from '../../ui/Switch.svelte';
  import type { ConnectionDraft } from './connection-draft.svelte.ts';
  import PemField from './PemField.svelte';
  import type { SharedRegistry } from './registry-draft.svelte.ts';

  type Props = {
    draft: ConnectionDraft;
    /** Registries shared by other connections. */
    shared: readonly SharedRegistry[];
    refusal: Refusal | null;
  };
  const { draft, shared, refusal }: Props = $props();
  const { registry } = $derived(draft);
  const chosen = $derived(
    registry.joined ?? shared.find(({ settings }) => registry.isShared && settings.name === registry.name) ?? null,
  );
  const refused = (code: string): string | null => (refusal?.code === code ? refusal.message : null);
  const isEncrypted = $derived(/\bhttps:/i.test(registry.url));
  const sendsToken = $derived(registry.login === 'bearer' || registry.login === 'oauth');
  const kept = $derived(registry.kept.includes('registryPassword') ? 'empty: unchanged' : undefined);
  const secretWords = {
    none: '',
    basic: 'Registry password',
    bearer: 'Registry token',
    oauth: 'Registry client secret',
  };

  /** A client configuration can also be pasted into this field. */
  async function paste(event: ClipboardEvent): Promise<void> {
    const pasted = event.clipboardData?.getData('text').trim() ?? '';
    if (!/[\r\n=]/.test(pasted)) return;
    event.preventDefault();
    if (!(await draft.takeText(pasted))) registry.takeAddress(pasted.replaceAll(/\s+/g, ','));
  }
</script>

{#snippet text(
  name: 'user' | 'tokenUrl' | 'scope' | 'logicalCluster' | 'identityPool',
  label: string,
  hint?: string,
  placeholder?: string,
)}
  <Field {label} {hint} wide={name === 'tokenUrl'}>
    {#snippet control(props)}
      <input
        {...props}
        class:mono={name !== 'user'}
        type="text"
        bind:value={registry[name]}
        {placeholder}
        spellcheck="false"
        autocomplete="off"
      />
    {/snippet}
  </Field>
{/snippet}

{#if shared.length > 0}
  <Field
    label="Shared registry"
    hint={chosen === null ? 'of another connection' : `used by ${formatList(chosen.usedBy)}`}
    wide
  >
    {#snippet control(props)}
      <select
        {...props}
        value={chosen?.settings.name ?? ''}
        onchange={({ currentTarget: { value } }) =>
          registry.choose(shared.find(({ settings }) => settings.name === value) ?? null)}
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
    error={refused('BAD_REGISTRY_ADDRESS')}
    wide
  >
    {#snippet control(props)}
      <input
        {...props}
        class="mono"
        type="text"
        bind:value={registry.url}
        onpaste={(event) => void paste(event)}
        onchange={() => registry.takeAddress(registry.url)}
        placeholder="https://registry.example.com"
        spellcheck="false"
        autocomplete="off"
      />
    {/snippet}
  </Field>
{/if}
{#if registry.joined === null && registry.url.trim() !== ''}
  <div class="wide">
    <ChoiceField
      label="Registry login"
      choices={registryAuthMethods.map((value) => ({ value, label: registryLoginLabels[value] }))}
      value={registry.login}
      onchange={(value) => (registry.login = value)}
    />
  </div>
  {#if registry.login === 'oauth'}
    {@render text('tokenUrl', 'Registry token URL', undefined, 'https://login.example.com/oauth2/token')}
  {/if}
  {#if registry.login === 'basic'}{@render text('user', 'Registry user', 'or API key')}{/if}
  {#if registry.login === 'oauth'}{@render text('user', 'Registry client id')}{/if}
  {#if registry.login !== 'none'}
    <Field label={secretWords[registry.login]} hint={kept} wide={registry.login === 'bearer'}>
      {#snippet control(props)}
        <input {...props} type="password" bind:value={registry.password} autocomplete="new-password" />
      {/snippet}
    </Field>
  {/if}
  {#if registry.login === 'oauth'}{@render text('scope', 'Registry scope', 'optional')}{/if}
  {#if sendsToken}
    {@render text('logicalCluster', 'Logical cluster', 'Confluent Cloud', 'lsrc-…')}
    {@render text('identityPool', 'Identity pool', 'Confluent Cloud', 'pool-…')}
  {/if}
  {#if isEncrypted}
    <div class="wide">
      <ChoiceField
        label="Registry certificates"
        choices={[
          { value: 'cluster', label: 'As for the cluster' },
          { value: 'own', label: 'Its own' },
        ]}
        value={registry.hasOwnTls ? 'own' : 'cluster'}
        onchange={(value) => (registry.hasOwnTls = value === 'own')}
      />
    </div>
    {#if registry.hasOwnTls}
      <PemField
        label="Registry authority"
        hint="empty: this machine’s"
        bind:value={registry.authority}
        {draft}
        onstore={({ trusted }) => (registry.authority = trusted)}
      />
      <PemField
        label="Registry client certificate"
        hint="when it asks for it"
        bind:value={registry.certificate}
        {draft}
        onstore={({ chain, privateKey }) => {
          registry.certificate = chain;
          registry.privateKey = privateKey;
        }}
      />
      {#if registry.certificate.trim() !== ''}
        <PemField
          label="Its private key"
          hint={registry.kept.includes('registryKey') ? 'PEM; empty: unchanged' : 'PEM, not encrypted'}
          bind:value={registry.privateKey}
          {draft}
          onstore={({ privateKey }) => (registry.privateKey = privateKey)}
        />
      {/if}
    {/if}
  {/if}
  {#if !draft.readOnly}
    <div class="wide">
      <Switch
        label="Refuse changes of schemas"
        checked={registry.readOnly}
        onchange={(checked) => (registry.readOnly = checked)}
      />
    </div>
  {/if}
  {#if chosen === null}
    <Field
      label="Share it as"
      hint="optional: a name, so that other connections can use this registry"
      error={refused('REGISTRY_NAME_TAKEN')}
      wide
    >
      {#snippet control(props)}
        <input {...props} type="text" bind:value={registry.name} maxlength="60" spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
  {:else}
    <p class="note wide">Changes of this registry apply to {formatList(chosen.usedBy)}, too.</p>
  {/if}
{/if}
