<!-- Creates a SCRAM user or changes a user's password. -->
<script lang="ts">
  import { getModel, getPage } from '../../../state/context.ts';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';

  type Props = {
    open: boolean;
    /** The user to edit, or null to create one. */
    user: string | null;
    onsaved: () => Promise<void>;
  };
  let { open = $bindable(), user, onsaved }: Props = $props();
  const { cluster, notices } = getPage();
  const model = getModel();
  const facts = $derived(model.current.facts);
  let name = $state('');
  let password = $state('');
  const isSaved = $derived(!facts.external && facts.secured?.users.includes(name) === true);
  $effect(() => {
    if (!open) return;
    name = user ?? '';
    password = '';
  });

  async function save(): Promise<void> {
    const saved = user ?? name.trim();
    await cluster.bridge.request('access.setPassword', { user: saved, password, isNew: user === null });
    notices.done(
      user === null ? `${saved} can log in with SCRAM-SHA-256 and SCRAM-SHA-512.` : `${saved} has a new password.`,
    );
    open = false;
    await onsaved();
  }
</script>

<Dialog changesCluster bind:open title={user === null ? 'Add a user' : `New password for ${user}`} width={420}>
  <DialogForm
    onsubmit={save}
    onclose={() => (open = false)}
    submit={user === null ? 'Add user' : 'Set password'}
    submitting="Saving…"
    disabled={name.trim() === '' || password === ''}
  >
    {#if user === null}
      <Field label="Name">
        {#snippet control(props)}
          <input {...props} type="text" autocomplete="off" spellcheck="false" bind:value={name} />
        {/snippet}
      </Field>
    {/if}
    <Field
      label="Password"
      hint={isSaved ? 'saved with the cluster’s settings' : 'hashed here; the cluster never receives the password'}
    >
      {#snippet control(props)}
        <input {...props} type="password" autocomplete="new-password" bind:value={password} />
      {/snippet}
    </Field>
    {#if facts.projectUsers?.includes(name)}
      <p>
        The project file lists {name}, so the next start with that file sets its password again. Change it there too.
      </p>
    {/if}
  </DialogForm>
</Dialog>
