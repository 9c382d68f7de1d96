<!--
  Invites a new user to run the first drill (a scripted failure scenario). Once dismissed, it does not appear again.
-->
<script lang="ts">
  import Flame from '@lucide/svelte/icons/flame';
  import X from '@lucide/svelte/icons/x';
  import { getModel, getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';

  const { drills, preferences, router } = getPage();
  const model = getModel();
  const firstDrill = 'leader-crash';
  const isShown = $derived(
    !preferences.welcomed &&
      !drills.isRunning &&
      model.current.facts.state === 'ready' &&
      model.current.facts.external === null,
  );

  function openFirstDrill(): void {
    preferences.welcomed = true;
    router.go('drills', [firstDrill]);
  }
</script>

{#if isShown}
  <section class="welcome" aria-label="Welcome">
    <Flame size={16} />
    <p>
      <b>New here?</b> Kill the leader of a partition and see what happens to your producer. It takes half a minute.
    </p>
    <Button size="small" look="primary" onclick={openFirstDrill}>Start the first drill</Button>
    <IconButton label="Don’t show again" onclick={() => (preferences.welcomed = true)}><X size={14} /></IconButton>
  </section>
{/if}

<style>
  .welcome {
    display: flex;
    align-items: center;
    gap: 10px;
    flex: none;
    min-height: 40px;
    padding: 4px 8px 4px 16px;
    background: var(--accent-soft);
    border-bottom: 1px solid var(--line);
  }
  .welcome > :global(svg) {
    flex: none;
    color: var(--accent);
  }
  p {
    flex: 1;
    min-width: 0;
    color: var(--text-1);
  }
  b {
    font-weight: 600;
  }
</style>
