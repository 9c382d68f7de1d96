<!-- States what a lab or a preset trial on the user's cluster did to the user's own topics and clients. -->
<script lang="ts">
  import type { UserImpact } from '../../../main/contract/episode-views.ts';

  const { impact }: { impact: UserImpact } = $props();
</script>

<p class={{ lost: impact.lost.most !== 0 }}>{impact.summary} {impact.waits?.join(' ')}</p>

<style>
  p {
    flex: none;
    padding: 8px 16px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .lost {
    color: var(--lost-text);
  }
</style>
