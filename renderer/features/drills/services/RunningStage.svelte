<!-- The live cluster during a drill. It has no controls, because another failure would disturb the drill. -->
<script lang="ts">
  import type { ServiceDrill } from '../../../../main/contract/service-drill.ts';
  import { getModel, getPage } from '../../../state/context.ts';
  import { createDefaultTopicChooser, isSteady, LiveStageBuilder } from '../../stage/model/live-stage.ts';
  import type { StageTarget } from '../../stage/model/stage-state.ts';
  import Stage from '../../stage/Stage.svelte';
  import { markRestarted } from './restarted-cards.ts';

  const { drill }: { drill: ServiceDrill } = $props();
  const { cluster } = getPage();
  const model = getModel();
  $effect(() => cluster.rest.allow(window));

  const shownTopics = $derived.by(() => {
    const used = new Set(drill.services.flatMap(({ readTopics, writtenTopics }) => [...readTopics, ...writtenTopics]));
    return model.listed.topics.filter(({ topic, internal }) => !internal && (used.size === 0 || used.has(topic)));
  });
  const chooseDefaultTopic = createDefaultTopicChooser();
  let chosen = $state.raw<StageTarget | null>(null);
  const builder = new LiveStageBuilder();
  const stage = $derived(
    builder.at(model.current, {
      topic: chosen?.topic ?? chooseDefaultTopic({ ...model.current, topics: shownTopics }),
      chosenPartition: chosen?.partition ?? null,
      topics: shownTopics.map(({ topic }) => topic),
      ageMs: isSteady(model.current) ? 0 : cluster.extrapolatedMs,
    }),
  );
</script>

<section class="panel-surface" aria-label="Brokers and partitions">
  <Stage
    stage={{ ...stage, cards: markRestarted(stage.cards, drill) }}
    hidesCaption
    isStill={cluster.freshness !== 'live' || cluster.rest.isResting}
    onchoose={(target) => (chosen = target)}
  />
</section>

<style>
  section {
    container-type: inline-size;
    display: flex;
    flex: 1 0 360px;
    flex-direction: column;
    overflow: hidden;
  }
</style>
