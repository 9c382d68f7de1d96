<!-- The buttons that open the Cluster screen's side panels. Only a local cluster has the Network panel. -->
<script lang="ts">
  import { getModel, getPage } from '../../../state/context.ts';
  import type { ClusterScreenLayout } from '../../../state/preferences.svelte.ts';
  import Button from '../../../ui/Button.svelte';

  const { view }: { view: ClusterScreenLayout } = $props();
  const { router } = getPage();
  const model = getModel();
  const isShown = (panel: string): boolean => router.query(panel) === 'shown';
  const toggle = (panel: string): void => router.setQuery({ [panel]: isShown(panel) ? null : 'shown', view });
</script>

{#if model.current.facts.external === null}
  <Button
    look={isShown('network') ? 'plain' : 'quiet'}
    tip="Cut links, or add delay or packet loss to them"
    aria-pressed={isShown('network')}
    onclick={() => toggle('network')}
  >
    Network
  </Button>
{/if}
<Button look={isShown('events') ? 'plain' : 'quiet'} aria-pressed={isShown('events')} onclick={() => toggle('events')}>
  Events
</Button>
