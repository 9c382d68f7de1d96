<!-- The Users tab: lists, creates and deletes SCRAM users, and changes their passwords. -->
<script lang="ts">
  import KeyRound from '@lucide/svelte/icons/key-round';
  import Trash from '@lucide/svelte/icons/trash';
  import type { ScramUserView } from '../../../../main/contract/endpoints/access.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import { formatCount } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import PasswordDialog from './PasswordDialog.svelte';

  const { cluster, notices } = getPage();
  const model = getModel();
  const secured = $derived(model.current.facts.secured);
  const canLogIn = $derived(secured?.protocol.startsWith('SASL') === true);
  const users = pollWhileVisible(() => cluster.responses.request('access.users', {}), {
    known: cluster.responses.last('access.users', {}),
  });
  const { reload } = users;
  let sort = $state<TableSortOrder | null>({ column: 'user', descending: false });
  let open = $state(false);
  /** The user whose password is being set, or null when adding a user. */
  let editedUser = $state<string | null>(null);
  let userToDelete = $state<string | null>(null);
  function setPassword(user: string | null): void {
    editedUser = user;
    open = true;
  }

  async function remove(user: string): Promise<void> {
    await cluster.bridge.request('access.deleteUser', { user });
    notices.done(`User ${user} can no longer log in.`);
    userToDelete = null;
    await reload();
  }
</script>

{#snippet actionsCell(row: ScramUserView)}
  <IconButton label="New password for {row.user}" onclick={() => setPassword(row.user)}>
    <KeyRound size={14} />
  </IconButton>
  <IconButton label="Delete user {row.user}" onclick={() => (userToDelete = row.user)}><Trash size={14} /></IconButton>
{/snippet}

<Toolbar label="Users">
  <span class="words">
    {#if model.current.facts.external}
      For clients that log in with SCRAM.
    {:else if canLogIn}
      They log in at <span class="mono">{secured?.bootstrap}</span>.
    {:else}
      No listener requires a login. Start the cluster with <span class="mono">--sasl</span> to add one.
    {/if}
  </span>
  <span class="space"></span>
  <Button size="small" onclick={() => setPassword(null)}>Add a user…</Button>
</Toolbar>
<PollNotice polled={users} />
<DataTable
  label="Users"
  rows={users.value ?? []}
  bind:sort
  keyOf={(row) => row.user}
  columns={
    [
      { id: 'user', label: 'User', width: 220, grow: true, text: (row) => row.user, sortBy: (row) => row.user },
      {
        id: 'mechanisms',
        label: 'Mechanisms',
        width: 260,
        grow: true,
        text: (row) => row.credentials.map(({ mechanism }) => mechanism).join(', '),
      },
      {
        id: 'iterations',
        label: 'Iterations',
        width: 110,
        align: 'end',
        tip: 'Hash iterations',
        text: (row) => [...new Set(row.credentials.map(({ iterations }) => formatCount(iterations)))].join(', '),
      },
      { id: 'verbs', label: 'Actions', hidesLabel: true, width: 84, cell: actionsCell },
    ] satisfies Column<ScramUserView>[]
  }
>
  {#snippet empty()}
    {#if users.value}
      <EmptyState title="No user has a password">
        The cluster stores a salted hash for each SCRAM user, and never the password.
        {#snippet actions()}<Button look="primary" onclick={() => setPassword(null)}>Add a user…</Button>{/snippet}
      </EmptyState>
    {/if}
  {/snippet}
</DataTable>
<PasswordDialog bind:open user={editedUser} onsaved={reload} />
<Dialog
  changesCluster
  bind:open={
    () => userToDelete !== null,
    (isOpen) => {
      if (!isOpen) userToDelete = null;
    }
  }
  title="Delete user {userToDelete ?? ''}?"
  width={420}
>
  <DialogForm
    onsubmit={() => remove(userToDelete ?? '')}
    onclose={() => (userToDelete = null)}
    submit="Delete user"
    close="Keep it"
    danger
  >
    <p>
      New logins fail immediately. Open connections stay open.
      {#if model.current.facts.securedSchemaRegistryUrl}
        The schema registry accepts a recent login for up to a minute longer.
      {/if}
    </p>
    {#if model.current.facts.projectUsers?.includes(userToDelete ?? '')}
      <p>
        The project file lists {userToDelete}, so the next start with that file creates the user again. Remove it there
        too.
      </p>
    {/if}
  </DialogForm>
</Dialog>

<style>
  .words {
    padding-left: 8px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
</style>
