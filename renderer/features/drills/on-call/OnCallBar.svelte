<!--
  A bar that keeps the on-call exercise in view while the user is on another screen. It shows the elapsed time and a
  button to return to the incident. It also shows a "Something is wrong" button until the user reports a problem.
-->
<script lang="ts">
  import Phone from '@lucide/svelte/icons/phone-call';
  import { getPage } from '../../../state/context.ts';
  import { formatMinutesAndSeconds } from './incident-words.ts';
  import Button from '../../../ui/Button.svelte';

  const { actions, drills, router, showsIncidentCluster } = getPage();
  const onCall = $derived(drills.isRunning ? (drills.run?.onCall ?? null) : null);
  const isOnRunPage = $derived(router.route.screen === 'drills' && router.route.path[0] === 'run');
</script>

{#if onCall !== null && !isOnRunPage}
  <section class="bar" aria-label="On call">
    <Phone size={14} />
    <p>
      <b>On call</b> for {formatMinutesAndSeconds(drills.run?.elapsedMs ?? 0)}{#if showsIncidentCluster}
        . The screens show the incident’s temporary cluster until you close the incident.
      {/if}
    </p>
    {#if onCall.noticedAtMs === null}
      <Button size="small" onclick={() => void actions.notice()}>Something is wrong</Button>
    {/if}
    <Button size="small" look="primary" onclick={() => router.go('drills', ['run'])}>
      {onCall.noticedAtMs === null ? 'Clients' : 'Diagnosis and repairs'}
    </Button>
  </section>
{/if}

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: 8px;
    flex: none;
    height: 36px;
    padding: 0 8px 0 16px;
    background: var(--accent-soft);
    border-bottom: 1px solid var(--line);
  }
  p {
    flex: 1;
    font-size: var(--size-body);
  }
  b {
    font-weight: 600;
  }
</style>
