<!-- The partition table's toolbar, with its filters and the button that creates a topic. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { getModel, getPage } from '../../../state/context.ts';
  import { type HealthFilter, parseHealthFilter, summarizePartitions } from '../../../state/replica-rows.ts';
  import { formatCount } from '../../../text/format.ts';
  import Button from '../../../ui/Button.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import Segmented, { type SegmentedControlOption } from '../../../ui/Segmented.svelte';
  import Switch from '../../../ui/Switch.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import { emptySplitCount, formatSplitCount } from '../../../state/hidden-topics.ts';

  const { preferences, router, screen } = getPage();
  const model = getModel();
  const isReadOnly = $derived(model.current.facts.external?.isReadOnly === true);

  const choices = $derived.by((): readonly SegmentedControlOption<HealthFilter>[] => {
    const [all, underReplicated, offline] = [emptySplitCount(), emptySplitCount(), emptySplitCount()];
    for (const [topic, partitions] of model.current.partitions) {
      const summary = summarizePartitions(partitions);
      const part = model.hidden.hasTopic(topic) ? 'hidden' : 'shown';
      all[part] += partitions.length;
      underReplicated[part] += summary.underReplicated;
      offline[part] += summary.offline;
    }
    return [
      { value: 'all', label: 'All', count: formatCount(all.shown) },
      {
        value: 'under-replicated',
        label: 'Under-replicated',
        count: formatSplitCount(underReplicated),
        alarm: underReplicated.shown + underReplicated.hidden > 0 ? 'degraded' : null,
      },
      {
        value: 'offline',
        label: 'No leader',
        count: formatSplitCount(offline),
        alarm: offline.shown + offline.hidden > 0 ? 'lost' : null,
      },
    ];
  });
</script>

<Toolbar label="Partition filters">
  <SearchBox
    label="Filter partitions"
    value={router.query('filter')}
    width={170}
    minWidth={155}
    oninput={(filter) => router.setQuery({ filter })}
  />
  <Segmented
    {choices}
    value={parseHealthFilter(router.query('show'))}
    label="Partitions shown"
    onchange={(condition) => router.setQuery({ show: condition === 'all' ? null : condition })}
  />
  <Switch
    label="Internal"
    checked={preferences.showInternal}
    tip="Show the hidden topics: internal ones, and those of finished drills (I)"
    onchange={(checked) => (preferences.showInternal = checked)}
  />
  <span class="space"></span>
  <Button
    size="small"
    disabled={isReadOnly}
    tip={isReadOnly ? 'This connection is read-only' : 'Create a topic (C)'}
    onclick={() => (screen.createTopicOpen = true)}
  >
    <Plus size={14} /> Create topic
  </Button>
</Toolbar>

<style>
  .space {
    flex: 1;
  }
</style>
