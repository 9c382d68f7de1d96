<!-- The buttons that start, stop and restart one declared service, or all of them. -->
<script lang="ts">
  import { type DeclaredService, isServiceActive } from '../../../../main/contract/declared-services.ts';
  import { getPage } from '../../../state/context.ts';
  import type { ServiceAction } from '../../../state/service-feed.svelte.ts';
  import { capitalize } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';

  const { service }: { service?: DeclaredService } = $props();
  const { services } = getPage();

  const targets = $derived(service ? [service] : services.list);
  /** Traffic is started only by name. */
  const startable = $derived(service ? [service] : targets.filter(({ isTraffic }) => !isTraffic));
  const isAnyActive = $derived(targets.some(isServiceActive));
  const canStart = $derived(startable.some((each) => !isServiceActive(each) && each.state !== 'stopping'));
  const isStopping = $derived(targets.some(({ state }) => state === 'stopping'));
</script>

{#snippet control(action: ServiceAction, look: 'primary' | 'plain' | 'quiet')}
  <Button
    {look}
    aria-label="{capitalize(action)} {service?.name ?? 'all'}"
    onclick={() => services.act(action, service?.name)}
  >
    {capitalize(action)}{service ? '' : ' all'}
  </Button>
{/snippet}

{#if isAnyActive}
  {@render control('stop', 'quiet')}
{:else if isStopping}
  <Button look="quiet" disabled>Stopping…</Button>
{/if}
{#if startable.some(isServiceActive)}{@render control('restart', service ? 'plain' : 'quiet')}{/if}
{#if canStart}{@render control('start', isAnyActive ? 'quiet' : 'primary')}{/if}
