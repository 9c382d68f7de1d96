<!-- Shows on every screen that a drill is failing the brokers. The drill's own page needs no such bar. -->
<script lang="ts">
  import { getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';

  const { router, serviceDrill } = getPage();
  const { drillId } = $derived(serviceDrill);
  const { screen, path } = $derived(router.route);
  const isOnItsPage = $derived(screen === 'drills' && path[0] === 'services' && (path[1] ?? drillId) === drillId);
</script>

{#if drillId !== null && !isOnItsPage}
  <section aria-label="Running drill">
    <p class="truncate"><b>Your services are being drilled.</b> Highwater fails and repairs the brokers on purpose.</p>
    <Button size="small" onclick={() => router.go('drills', ['services', drillId])}>Show the drill</Button>
  </section>
{/if}

<style>
  section {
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
