<!-- Shows why a group's consumer gets nothing, and a related action if the app has one. -->
<script lang="ts">
  import type { GroupDiagnosis, GroupView } from '../../../main/contract/views.ts';
  import { quickRejoinDescription } from '../../../main/core/settings/quick-rejoin.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { formatDuration } from '../../text/format.ts';
  import Button from '../../ui/Button.svelte';

  type Props = { diagnosis: GroupDiagnosis; awaitedMembers?: GroupView['awaitedMembers'] };
  const { diagnosis, awaitedMembers = [] }: Props = $props();
  const { actions, router } = getPage();
  const model = getModel();
  const facts = $derived(model.current.facts);
  const remainingMs = $derived(Math.max(0, ...awaitedMembers.map((each) => each.expiresWallMs - facts.wallMs)));
</script>

<div role="status">
  <p>
    {diagnosis.sentence}
    {#if diagnosis.cause === 'deadMember' && remainingMs > 0}
      <span class="caption">Kafka’s timeout ends in about {formatDuration(remainingMs)}.</span>
    {:else if diagnosis.cause === 'silentMember' && facts.quickRejoin?.isOn === true}
      <span class="caption">
        Quick rejoin keeps a member that is connected, or that disconnected during a drill, a fault or a restart.
      </span>
    {/if}
  </p>
  {#if diagnosis.cause === 'deadMember' && facts.quickRejoin?.isOn === false}
    <Button size="small" look="primary" tip={quickRejoinDescription} onclick={() => actions.setQuickRejoin(true)}>
      Turn on quick rejoin
    </Button>
  {:else if diagnosis.cause === 'transaction'}
    <Button size="small" onclick={() => router.go('producers', [], { tab: 'transactions' })}>Show transactions</Button>
  {:else if diagnosis.cause === 'denied'}
    <Button size="small" onclick={() => router.go('access', [], { tab: 'acls' })}>Show ACLs</Button>
  {:else if diagnosis.cause === 'rebalances'}
    <Button size="small" onclick={() => router.setQuery({ tab: 'rebalances' })}>Show rebalances</Button>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 10px;
  }
  p {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .caption {
    display: block;
  }
</style>
