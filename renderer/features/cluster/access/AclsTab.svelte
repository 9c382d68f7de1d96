<!-- The ACL tab: lists the entries, and shows which principals may perform an operation on a resource. -->
<script lang="ts">
  import Trash from '@lucide/svelte/icons/trash';
  import { promptForAclRemoval } from './acl-prompts.ts';
  import type { AclView } from '../../../../main/contract/endpoints/access.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import { pollWhileVisible } from '../../../state/polled.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import DataTable, { type Column, type TableSortOrder } from '../../../ui/DataTable.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import PollNotice from '../../../ui/PollNotice.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import { formatList, plural } from '../../../text/format.ts';
  import AclDialog from './AclDialog.svelte';
  import { appliesToOperation, matchesResource, evaluateAcls, hasAddressRange } from './acl-match.ts';
  import { clusterResourceName, operationsByResource } from '../../../../main/contract/acl-purposes.ts';

  const { cluster, notices, router, screen } = getPage();
  const external = $derived((cluster.model?.facts.external ?? null) !== null);
  const enableAclsCommand =
    'highwater up --sasl --user alice:secret --config authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer';
  const list = pollWhileVisible(() => cluster.responses.request('access.acls', {}), {
    known: cluster.responses.last('access.acls', {}),
  });
  const { reload } = list;
  const text = $derived(router.query('q').toLowerCase());
  const keyOf = (acl: AclView): string => Object.values(acl).join(' ');
  type Kind = keyof typeof operationsByResource;
  const kinds = Object.keys(operationsByResource) as Kind[];
  /**
   * The access check answers "Who can perform `operation` on the resource with this `kind` and `name`?" All three
   * values come from the URL.
   */
  const kind = $derived(kinds.find((each) => each === router.query('on')) ?? 'topic');
  const name = $derived(
    kind === 'cluster' && router.query('on') !== '' ? clusterResourceName : router.query('name').trim(),
  );
  const operation = $derived(operationsByResource[kind].find((each) => each === router.query('may')) ?? null);
  const queriedAccess = $derived(
    (list.value?.acls ?? []).filter(
      (acl) =>
        name === '' ||
        (matchesResource(acl, { type: kind, name }) && (operation === null || appliesToOperation(acl, operation))),
    ),
  );
  const effective = $derived(queriedAccess.filter((acl) => !list.value?.ignoresAddressRanges || !hasAddressRange(acl)));
  const verdict = $derived(name === '' || operation === null ? null : evaluateAcls(effective));
  const noAllowedPrincipalText = $derived(
    list.value?.acls.some((acl) => matchesResource(acl, { type: kind, name }))
      ? 'Only super users.'
      : 'Only super users, unless allow.everyone.if.no.acl.found is true.',
  );
  const rows = $derived(queriedAccess.filter((acl) => keyOf(acl).toLowerCase().includes(text)));
  let sort = $state<TableSortOrder | null>({ column: 'principal', descending: false });
  let open = $state(false);

  function describePattern({ patternType, resourceName }: AclView): string {
    if (patternType === 'prefixed') return 'prefix';
    return resourceName === '*' ? 'any name' : 'exact name';
  }

  async function restoreAcl(acl: AclView): Promise<void> {
    try {
      await cluster.bridge.request('access.createAcls', { acls: [acl] });
    } catch (error) {
      notices.refused('The entry could not be restored', toDisplayableError(error));
    }
    await reload();
  }

  async function remove(acl: AclView): Promise<void> {
    try {
      if (!(await screen.confirmDataLoss(await promptForAclRemoval(acl, cluster.bridge)))) return;
      await cluster.bridge.request('access.deleteAcl', acl);
      notices.done(`${acl.principal}: ${acl.operation} on ${acl.resourceType} ${acl.resourceName} was deleted.`, {
        label: 'Restore',
        run: () => void restoreAcl(acl),
      });
    } catch (error) {
      notices.refused('The entry could not be deleted', toDisplayableError(error));
    }
    await reload();
  }
</script>

{#snippet permissionCell(acl: AclView)}
  <Badge tone={acl.permission === 'deny' ? 'lost' : 'ok'}>{acl.permission === 'deny' ? 'denied' : 'allowed'}</Badge>
{/snippet}
{#snippet deleteCell(acl: AclView)}
  <IconButton label="Delete: {acl.principal} {acl.operation} {acl.resourceName}" onclick={() => void remove(acl)}>
    <Trash size={14} />
  </IconButton>
{/snippet}

<PollNotice polled={list} />
{#if list.value?.isOff}
  <EmptyState title="Everyone has full access">
    This cluster has no authorizer. With an authorizer, only operations that an entry allows are permitted{external
      ? '. Set authorizer.class.name on the brokers to add one.'
      : ':'}
    {#if !external}
      <span class="command">
        <code class="mono">{enableAclsCommand}</code><CopyButton text={enableAclsCommand} label="Copy the command" />
      </span>
    {/if}
  </EmptyState>
{:else}
  <Toolbar label="Access control lists">
    <SearchBox value={router.query('q')} label="Filter entries" oninput={(value) => router.setQuery({ q: value })} />
    <span class="words">Deny entries take precedence.</span>
    <span class="space"></span>
    <Button size="small" onclick={() => (open = true)}>Allow or deny…</Button>
  </Toolbar>
  <Toolbar label="Access check">
    <span class="words">Who can</span>
    <select
      aria-label="Operation"
      value={operation ?? ''}
      onchange={(event) => router.setQuery({ may: event.currentTarget.value || null })}
    >
      <option value="">do anything</option>
      {#each operationsByResource[kind] as each (each)}<option value={each}>{each}</option>{/each}
    </select>
    <select
      aria-label="Resource type"
      value={kind}
      onchange={(event) => router.setQuery({ on: event.currentTarget.value, may: null })}
    >
      {#each kinds as each (each)}<option value={each}>{each}</option>{/each}
    </select>
    {#if kind !== 'cluster'}
      <SearchBox
        value={name}
        label="Name of the {kind}"
        main={false}
        oninput={(value) => router.setQuery({ name: value || null })}
      />
    {/if}
    {#if verdict !== null}
      <span class="words" role="status">
        {verdict.allowed.length === 0 ? noAllowedPrincipalText : `${formatList(verdict.allowed)}, and super users.`}
        {verdict.denied.length === 0 ? '' : `Denied: ${formatList(verdict.denied)}.`}
        {effective.length < queriedAccess.length ? 'Address ranges have no effect before Kafka 4.4.' : ''}
      </span>
    {:else if name !== ''}
      <span class="words">
        {plural(queriedAccess.length, 'entry', 'entries')} found, including wildcards and prefixes.
      </span>
    {/if}
  </Toolbar>
  <DataTable
    label="Access control lists"
    {rows}
    bind:sort
    {keyOf}
    columns={
      [
        {
          id: 'principal',
          label: 'Principal',
          width: 160,
          grow: true,
          text: (acl) => acl.principal,
          sortBy: (acl) => acl.principal,
        },
        { id: 'host', label: 'Host', width: 110, text: (acl) => (acl.host === '*' ? 'anywhere' : acl.host) },
        { id: 'permission', label: 'Permission', width: 90, cell: permissionCell, sortBy: (acl) => acl.permission },
        {
          id: 'operation',
          label: 'Operation',
          width: 130,
          text: (acl) => acl.operation,
          sortBy: (acl) => acl.operation,
        },
        {
          id: 'type',
          label: 'Resource type',
          width: 120,
          text: (acl) => acl.resourceType,
          sortBy: (acl) => acl.resourceType,
        },
        {
          id: 'name',
          label: 'Name',
          width: 180,
          grow: true,
          text: (acl) => acl.resourceName,
          sortBy: (acl) => acl.resourceName,
        },
        { id: 'pattern', label: 'Matches', width: 110, text: describePattern, sortBy: describePattern },
        { id: 'delete', label: 'Actions', hidesLabel: true, width: 48, cell: deleteCell },
      ] satisfies Column<AclView>[]
    }
  >
    {#snippet empty()}
      {#if (list.value?.acls.length ?? 0) > 0}
        <EmptyState
          title={text === '' ? `No entry applies to ${kind} ${name}` : `No entry matches “${router.query('q')}”`}
        >
          {#snippet actions()}
            <Button onclick={() => router.setQuery({ q: null, name: null, may: null, on: null })}>
              Show all entries
            </Button>
          {/snippet}
        </EmptyState>
      {:else if list.value}
        <EmptyState title="No entries yet">
          Only super users have access, unless allow.everyone.if.no.acl.found is true.
          {#snippet actions()}<Button look="primary" onclick={() => (open = true)}>Allow or deny…</Button>{/snippet}
        </EmptyState>
      {/if}
    {/snippet}
  </DataTable>
  <AclDialog bind:open onsaved={reload} />
{/if}

<style>
  .words {
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .space {
    flex: 1;
  }
  .command {
    display: flex;
    align-items: start;
    gap: 4px;
    margin-top: 8px;
    padding: 8px;
    border-radius: var(--radius-control);
    background: var(--surface-2);
    text-align: left;
  }
  code {
    overflow-wrap: anywhere;
    font-size: var(--size-caption);
  }
</style>
