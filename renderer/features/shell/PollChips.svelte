<!-- Shows how often a connected cluster is polled, and what it does not report. -->
<script lang="ts">
  import type { ExternalClusterStatus } from '../../../main/contract/views.ts';
  import { formatTime } from '../../text/date-time.ts';
  import { formatDuration, plural } from '../../text/format.ts';
  import Chip from '../../ui/Chip.svelte';

  const { external }: { external: ExternalClusterStatus } = $props();

  const tip = $derived(
    [
      external.lookedWallMs > 0
        ? `The last poll was at ${formatTime(external.lookedWallMs)}.`
        : 'No poll has finished.',
      'Polling cannot detect causes or shorter changes.',
      'Producers’ names, sessions and votes are not visible from outside.',
    ].join('\n'),
  );
</script>

<Chip {tip}>polled every {formatDuration(external.everyMs)}</Chip>
{#if external.gaps.length > 0}
  <Chip tone="degraded" tip={external.gaps.map(({ what, reason }) => `${what}: ${reason}`).join('\n')}>
    {plural(external.gaps.length, 'thing')} not reported
  </Chip>
{/if}
