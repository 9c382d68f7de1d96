<!-- The SASL fields of the connection form: the mechanism, its credentials and the source of the secret. -->
<script lang="ts">
  import { saslMechanisms, sendsSecretInPlaintext } from '../../../../main/contract/connection-views.ts';
  import { credentialSourceOptions, mechanismLabels } from '../../../text/external-words.ts';
  import ChoiceField from '../../../ui/ChoiceField.svelte';
  import Field from '../../../ui/Field.svelte';
  import type { ConnectionDraft } from './connection-draft.svelte.ts';

  const { draft }: { draft: ConnectionDraft } = $props();
  const labels = $derived(mechanismLabels[draft.mechanism]);
  const isAws = $derived(draft.mechanism === 'AWS_MSK_IAM');
  const isToken = $derived(draft.mechanism === 'OAUTHBEARER');
  let tokenUrlError = $state<string | null>(null);
  const secretHint = $derived(
    draft.kept.includes('password')
      ? 'empty: unchanged'
      : draft.saved.includes('password')
        ? 'enter it again for this address'
        : undefined,
  );
</script>

<div class="wide">
  <ChoiceField
    label="Mechanism"
    choices={saslMechanisms.map((value) => ({ value, label: mechanismLabels[value].label }))}
    value={draft.mechanism}
    onchange={(value) => (draft.mechanism = value)}
    meaning={labels.meaning}
  />
</div>
{#if isToken}
  <Field label="Token endpoint" hint="leave empty to enter a token directly" error={tokenUrlError} wide>
    {#snippet control(props)}
      <input
        {...props}
        class="mono"
        type="url"
        bind:value={draft.tokenUrl}
        oninvalid={() => (tokenUrlError = 'Enter a complete URL, including https:// or http://.')}
        oninput={() => (tokenUrlError = null)}
        placeholder="https://login.example.com/oauth2/token"
        spellcheck="false"
        autocomplete="off"
      />
    {/snippet}
  </Field>
{/if}
<div class="wide">
  <ChoiceField
    label="Credentials from"
    choices={credentialSourceOptions.map(({ id, label }) => ({ value: id, label }))}
    value={draft.source}
    onchange={(value) => (draft.source = value)}
    meaning={
      isAws && draft.source === 'environment'
        ? 'AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and AWS_SESSION_TOKEN, from Highwater’s environment.'
        : draft.source === 'file' && !isAws
          ? 'Read on each connect. The file contains only the secret, or is a client.properties with the login.'
          : undefined
    }
  />
</div>
{#if !draft.isFixedToken && !(isAws && draft.source !== 'form')}
  <Field label={labels.user}>
    {#snippet control(props)}
      <input {...props} type="text" bind:value={draft.user} spellcheck="false" autocomplete="off" />
    {/snippet}
  </Field>
{/if}
{#if draft.source === 'form'}
  <Field label={draft.isFixedToken ? 'Token' : labels.secret} hint={secretHint} wide={draft.isFixedToken}>
    {#snippet control(props)}
      <input {...props} type="password" bind:value={draft.password} autocomplete="new-password" />
    {/snippet}
  </Field>
{:else if draft.source === 'environment' && !isAws}
  <Field label="Variable" wide={draft.isFixedToken}>
    {#snippet control(props)}
      <input {...props} class="mono" type="text" bind:value={draft.variable} spellcheck="false" autocomplete="off" />
    {/snippet}
  </Field>
{:else if draft.source === 'file'}
  <Field label="File" wide={draft.isFixedToken}>
    {#snippet control(props)}
      <input
        {...props}
        class="mono"
        type="text"
        bind:value={draft.path}
        placeholder={isAws ? '~/.aws/credentials' : '/run/secrets/kafka-password'}
        spellcheck="false"
        autocomplete="off"
      />
    {/snippet}
  </Field>
  {#if !draft.isFixedToken}
    <Field label="Profile" hint={isAws ? 'empty: default' : 'if the file has several'}>
      {#snippet control(props)}
        <input {...props} type="text" bind:value={draft.profile} spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
  {/if}
{/if}
{#if isAws}
  {#if draft.source === 'form'}
    <Field label="Session token" hint="for temporary credentials">
      {#snippet control(props)}
        <input {...props} type="password" bind:value={draft.sessionToken} autocomplete="new-password" />
      {/snippet}
    </Field>
  {/if}
  <Field label="Region" hint="leave empty to take it from the address">
    {#snippet control(props)}
      <input {...props} type="text" bind:value={draft.awsRegion} placeholder="eu-west-1" spellcheck="false" />
    {/snippet}
  </Field>
{/if}
{#if isToken}
  {#if !draft.isFixedToken}
    <Field label="Scope" hint="optional">
      {#snippet control(props)}
        <input {...props} type="text" bind:value={draft.scope} spellcheck="false" autocomplete="off" />
      {/snippet}
    </Field>
  {/if}
  <Field label="SASL extensions" hint="name=value, optional" wide={draft.isFixedToken}>
    {#snippet control(props)}
      <input
        {...props}
        class="mono"
        type="text"
        bind:value={draft.extensions}
        placeholder="logicalCluster=lkc-…, identityPoolId=pool-…"
        spellcheck="false"
        autocomplete="off"
      />
    {/snippet}
  </Field>
{/if}
{#if sendsSecretInPlaintext(draft)}
  <p class="note warning wide">
    This sends the {labels.secret.toLowerCase()} unencrypted. Use SASL_SSL, or a SCRAM mechanism.
  </p>
{/if}

<style>
  .note.warning {
    color: var(--degraded-text);
  }
</style>
