<!--
  Invites a new user to run the first drill (a scripted failure scenario), until it is dismissed or any drill has run.
  It sits in the screen's header, so that showing or hiding it moves nothing.
-->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { firstDrillName } from '../../state/drill-groups.ts';

  const { appPreferences, cluster, notices, preferences, router } = getPage();
  const model = getModel();
  let isStarting = $state(false);
  const isShown = $derived(
    appPreferences.isLoaded &&
      !preferences.welcomed &&
      model.current.facts.state === 'ready' &&
      model.current.facts.faults.length === 0 &&
      model.current.facts.external === null,
  );

  async function startFirstDrill(): Promise<void> {
    isStarting = true;
    try {
      const library = await cluster.responses.request('drill.list', {});
      const source = library.find(({ name }) => name === firstDrillName)?.source ?? '';
      await cluster.bridge.request('drill.run', { source, predictions: [] });
      router.go('drills', ['run']);
    } catch (error) {
      notices.refused('The drill did not start', toDisplayableError(error));
    } finally {
      isStarting = false;
    }
  }
</script>

{#if isShown}
  <section class="welcome" aria-label="Welcome">
    <p>
      <b>New here?</b> Kill a leader and see what happens to a producer.
    </p>
    <Button
      size="small"
      look={model.current.topics.some(({ internal }) => !internal) ? 'primary' : 'plain'}
      disabled={isStarting}
      onclick={() => void startFirstDrill()}
    >
      Start the first drill
    </Button>
    <IconButton label="Don’t show again" onclick={() => (preferences.welcomed = true)}><X size={14} /></IconButton>
  </section>
{/if}

<style>
  .welcome {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  p {
    margin-right: 4px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  b {
    font-weight: 600;
    color: var(--text-1);
  }
  @media (max-width: 1079px), (1181px <= width <= 1220px) {
    p {
      display: none;
    }
  }
</style>
