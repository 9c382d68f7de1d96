<!-- Explains why the demo is paused, or was paused until a moment ago. -->
<script lang="ts">
  import { getModel, getPage } from '../../../state/context.ts';
  import { describePause } from './pause-notice.ts';

  const { router } = getPage();
  const model = getModel();
  const { workload, wallMs } = $derived(model.current.facts);
  const notice = $derived(describePause(workload.pause, wallMs));
</script>

{#if notice !== null}
  <p class="caption truncate" role="status" data-tip={notice.tip}>
    Demo: {notice.text}
    {#if workload.pause?.reason === 'disk-budget' && model.current.partitions.has(workload.topic)}
      <a href={router.href('topics', [workload.topic], { tab: 'partitions', delete: 'records' })}>Delete records…</a>
    {/if}
  </p>
{/if}
