<!--
  A field for a certificate or key in PEM format. The value can be pasted, or loaded from a PEM file, a DER file or a
  key store.
-->
<script lang="ts">
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { type ConnectionDraft, importedFileBytesMax } from './connection-draft.svelte.ts';
  import { decodeTextFile } from '../../../../main/serde/file-text.ts';
  import { fileToPem, normalizePemText } from '../../../../main/serde/client-config/pem.ts';
  import Button from '../../../ui/Button.svelte';
  import Field from '../../../ui/Field.svelte';

  type OpenedStore = Awaited<ReturnType<ConnectionDraft['openStore']>>;
  type Props = {
    label: string;
    hint: string;
    value: string;
    draft: ConnectionDraft;
    /** The part of a key store that this field takes. */
    storePart: 'trusted' | 'chain' | 'privateKey';
    /** Called with the contents of an opened key store, but only if the store contains `storePart`. */
    onstore: (opened: OpenedStore) => void;
  };
  let { label, hint, value = $bindable(), draft, storePart, onstore }: Props = $props();
  let picker = $state<HTMLInputElement | null>(null);

  async function loadFiles(files: FileList | null): Promise<void> {
    const file = files?.[0];
    if (!file) return;
    const bytes = new Uint8Array(await file.slice(0, importedFileBytesMax).arrayBuffer());
    refusal = null;
    store = null;
    if (isKeyStore(bytes)) {
      const known = draft.storePasswords.get(file.name);
      store = { name: file.name, bytes };
      storePassword = known?.password ?? '';
      if (known !== undefined) await openStore();
      return;
    }
    value = fileToPem(bytes) ?? decodeTextFile(bytes);
    unreadableFileName = fileToPem(bytes) === null ? file.name : null;
  }

  /**
   * Guesses whether a file is a key store. JKS is recognized by its magic bytes. DER that is not a single certificate
   * or key is assumed to be PKCS #12.
   */
  function isKeyStore(bytes: Uint8Array): boolean {
    const isJks = bytes[0] === 0xfe && bytes[1] === 0xed;
    return isJks || (bytes[0] === 0x30 && fileToPem(bytes) === null);
  }

  /** The chosen key store, until it has been opened with its password. */
  let store = $state.raw<{ readonly name: string; readonly bytes: Uint8Array } | null>(null);
  let storePassword = $state('');
  let refusal = $state<string | null>(null);

  async function openStore(): Promise<void> {
    if (store === null) return;
    const keyPassword = draft.storePasswords.get(store.name)?.keyPassword ?? null;
    try {
      const opened = await draft.openStore(store.bytes, { password: storePassword || null, keyPassword });
      if (opened[storePart].trim() === '') {
        refusal = 'The key store has no matching certificate or key.';
        return;
      }
      onstore(opened);
      [store, refusal, unreadableFileName] = [null, null, null];
    } catch (error) {
      const { message, advice } = toDisplayableError(error);
      refusal = advice === null ? message : `${message}: ${advice}`;
    }
  }
  /** Name of the chosen file, if it was not recognized as a certificate, a key or a key store. */
  let unreadableFileName = $state<string | null>(null);
  const problem = $derived.by(() => {
    if (value.trim() === '' && unreadableFileName === null) return null;
    if (normalizePemText(value) !== null) return null;
    return `No certificate or key can be read in ${unreadableFileName ?? 'this text'}.`;
  });
</script>

<div class="pem">
  <Field {label} {hint} error={problem}>
    {#snippet control(props)}
      <textarea
        {...props}
        class="mono"
        rows="2"
        bind:value
        oninput={() => (unreadableFileName = null)}
        spellcheck="false"
        placeholder="-----BEGIN …"
      ></textarea>
    {/snippet}
  </Field>
  <!-- Hide the native file input, which cannot be styled to match, and open it with the button below. -->
  <input
    bind:this={picker}
    type="file"
    accept=".pem,.crt,.cer,.der,.key,.txt,.p12,.pfx,.jks"
    hidden
    onchange={(event) => void loadFiles(event.currentTarget.files)}
  />
  <Button size="small" look="quiet" onclick={() => picker?.click()}>Choose file…</Button>
  {#if store !== null}
    <div class="store">
      <Field label="Password of {store.name}" error={refusal}>
        {#snippet control(props)}
          <input {...props} type="password" bind:value={storePassword} autocomplete="off" />
        {/snippet}
      </Field>
      <Button size="small" onclick={() => void openStore()}>Open</Button>
    </div>
  {/if}
</div>

<style>
  .pem {
    display: grid;
    align-content: start;
    justify-items: start;
    gap: 4px;
  }
  .store {
    display: flex;
    align-items: end;
    gap: 8px;
  }
  .pem > :global(.field) {
    width: 100%;
  }
</style>
