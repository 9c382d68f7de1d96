<!-- The Schemas screen: the list of the schema registry's subjects, or the details of one subject. -->
<script lang="ts">
  import SubjectDetails from '../features/records/schemas/SubjectDetails.svelte';
  import SubjectList from '../features/records/schemas/SubjectList.svelte';
  import { getModel, getPage } from '../state/context.ts';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import PageBody from '../ui/PageBody.svelte';
  import PageHead from '../ui/PageHead.svelte';

  const { actions: clusterActions, router } = getPage();
  const model = getModel();
  const isExternal = $derived(model.current.facts.external !== null);
  const subject = $derived(router.route.screen === 'schemas' ? router.route.path[0] : undefined);
  let isEnabling = $state(false);

  async function enable(): Promise<void> {
    isEnabling = true;
    await clusterActions.enableRegistry();
    isEnabling = false;
  }
</script>

<main>
  {#if !model.current.facts.schemaRegistryUrl}
    <PageHead title="Schemas" />

    <PageBody>
      <EmptyState
        title={isExternal ? 'No schema registry is known for this cluster' : 'This cluster has no schema registry'}
      >
        {#if isExternal}
          Disconnect, add the registry in the connection settings, and reconnect.
        {:else}
          A registry stores Avro, Protobuf and JSON schemas for your clients. It starts without restarting the brokers.
        {/if}
        {#snippet actions()}
          {#if isExternal}
            <Button onclick={() => router.go('workspaces')}>All clusters</Button>
          {:else}
            <Button look="primary" disabled={isEnabling} onclick={() => void enable()}>
              {isEnabling ? 'Enabling…' : 'Enable schema registry'}
            </Button>
          {/if}
        {/snippet}
      </EmptyState>
    </PageBody>
  {:else if subject === undefined}
    <SubjectList />
  {:else}
    {#key subject}<SubjectDetails {subject} />{/key}
  {/if}
</main>
