<!-- Shows why a polled request failed, and how old the data on the screen is if it could not be confirmed. -->
<script lang="ts">
  import type { ErrorResponse } from '../../main/contract/contract.ts';
  import { formatTime } from '../text/date-time.ts';
  import FormWarning from './FormWarning.svelte';
  import RefusalBox from './RefusalBox.svelte';

  type PollStatus = {
    readonly refusal: ErrorResponse | null;
    readonly isOutdated: boolean;
    readonly readWallMs: number | null;
    readonly reload: () => unknown;
  };
  const { polled }: { polled: PollStatus } = $props();
</script>

{#if polled.refusal}<RefusalBox refusal={polled.refusal} onretry={polled.reload} />{/if}
{#if polled.isOutdated}
  <FormWarning>
    This may be out of date. It was last read
    {polled.readWallMs === null ? 'on an earlier visit' : `at ${formatTime(polled.readWallMs)}`}.
  </FormWarning>
{/if}
