<!-- The last incident of a group, which stays visible after the group has recovered. -->
<script lang="ts">
  import { describeIncident } from '../../../main/cluster/common/group-status-words.ts';
  import type { GroupIncident } from '../../../main/contract/views.ts';
  import { getModel } from '../../state/context.ts';
  import GroupNote from './GroupNote.svelte';

  const { incident }: { incident: GroupIncident } = $props();
  const model = getModel();
</script>

<GroupNote>{describeIncident(incident, model.current.facts.wallMs)}</GroupNote>
