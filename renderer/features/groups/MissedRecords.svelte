<!-- The count of records that were deleted before a group read them. It stays until the user dismisses it. -->
<script lang="ts">
  import { describeMissedRecords } from '../../../main/cluster/common/group-status-words.ts';
  import type { MissedRecords } from '../../../main/contract/views.ts';
  import { formatAge } from '../../../main/core/text/format.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';

  const { groupId, missed }: { groupId: string; missed: MissedRecords } = $props();
  const { cluster, notices } = getPage();
  const model = getModel();
  const age = $derived(formatAge(Math.max(1000, model.current.facts.wallMs - missed.lastWallMs)));

  async function dismiss(): Promise<void> {
    try {
      await cluster.bridge.request('groups.dismissMissed', { groupId });
    } catch (error) {
      notices.refused(`Could not dismiss the missed records of ${groupId}`, toDisplayableError(error));
    }
  }
</script>

<StateGlyph shape="cross" tone="lost" />
<span>{describeMissedRecords(missed)} The last deletion was {age}.</span>
<Button size="small" tip="Counts again from zero" onclick={() => void dismiss()}>Dismiss</Button>
