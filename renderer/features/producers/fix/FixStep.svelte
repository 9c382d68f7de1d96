<!-- The second panel: the smallest change of the producer, in its own library, and the change that its topic needs. -->
<script lang="ts">
  import * as v from 'valibot';
  import { nameWriter } from '../../../../main/contract/service-views.ts';
  import { getPage } from '../../../state/context.ts';
  import { formatTime } from '../../../text/date-time.ts';
  import CopyButton from '../../../ui/CopyButton.svelte';
  import TopicFix from '../../check/TopicFix.svelte';
  import { adviseTimeoutSeconds, nameTimeout } from './case-words.ts';
  import type { ProducerCase } from './producer-cases.ts';
  import SettingDiff from './SettingDiff.svelte';
  import Step from './Step.svelte';

  const { shown }: { shown: ProducerCase } = $props();
  const { producer, loss, hasReturned } = $derived(shown);
  const { verdict, topic, replicas, minInSyncReplicas } = $derived(producer);
  /** A fix that has been applied stays in view, beside its proof. */
  const fix = $derived(producer.fix ?? (hasReturned ? loss?.producer.fix : null));
  const { clusterPreferences } = getPage();
  const titlesSchema = v.record(v.string(), v.string());
  const titles = $derived(clusterPreferences.get<Record<string, string>>('fixLibraries', titlesSchema, {}));
  const chosenTitle = $derived(titles[nameWriter(producer)]);
  const code = $derived(fix?.codes.find(({ title }) => title === chosenTitle) ?? fix?.codes[0]);
  const counts = ['', 'one setting', 'two settings', 'three settings', 'four settings'];
  /** No setting of the producer protects a single replica. */
  const isTopicFirst = $derived(verdict.needsTopicFix && replicas === 1);
  const title = $derived.by(() => {
    if (isTopicFirst) return code ? 'Add replicas first' : 'Add replicas';
    if (code && code.lines.filter(({ change }) => change === 'add').length > code.settingCount)
      return 'Change these lines';
    if (code) return `Change ${counts[code.settingCount] || 'these settings'}`;
    if (verdict.needsTopicFix) return 'Change the topic';
    return verdict.upgrade === undefined ? 'No setting to change' : 'Upgrade the library';
  });
  const topicNeed = $derived.by(() => {
    if (replicas === 1) return 'more replicas';
    return minInSyncReplicas === 1 ? 'min.insync.replicas=2' : 'unclean.leader.election.enable=false';
  });
</script>

{#snippet topicFix()}
  <div class={['topic', { first: isTopicFirst }]}>
    <p>
      The topic {code && !isTopicFirst ? 'also needs' : 'needs'} {topicNeed}, or it can lose records with any producer.
    </p>
    <TopicFix topics={[topic]} isPrimary={producer.fix === null || isTopicFirst} label="Fix the topic…" />
  </div>
{/snippet}

<Step number={2} label="Fix" {title}>
  {#snippet action()}
    {#if code}
      <CopyButton look={producer.fix && !isTopicFirst ? 'primary' : 'plain'} label="Copy" text={code.copyText} />
    {/if}
  {/snippet}
  {#if isTopicFirst}{@render topicFix()}{/if}
  {#if fix && code}
    {#if fix.codes.length > 1}
      <select
        aria-label="Library"
        value={code.title}
        onchange={(event) =>
          clusterPreferences.set('fixLibraries', { ...titles, [nameWriter(producer)]: event.currentTarget.value })
        }
      >
        {#each fix.codes as each (each.title)}<option>{each.title}</option>{/each}
      </select>
    {/if}
    <SettingDiff lines={code.lines} />
    <p>{fix.effect}</p>
    {#if producer.acks !== -1}
      <p class="note">
        To outlast a failure, keep {nameTimeout(producer)} at {adviseTimeoutSeconds(loss?.cost)} s or more.
      </p>
    {/if}
  {:else if verdict.upgrade !== undefined}
    <p>Use {verdict.upgrade} or later. Some earlier releases can lose acknowledged records with idempotence.</p>
  {:else if !verdict.needsTopicFix}
    <p>No setting that the brokers can see would make this producer safer.</p>
  {/if}
  {#if verdict.needsTopicFix && !isTopicFirst}{@render topicFix()}{/if}
  {#each code?.notes ?? [verdict.condition ?? []].flat() as note (note)}<p class="note">{note}</p>{/each}
  {#snippet footer()}
    {#if hasReturned && loss?.fixed && producer.fix === null}
      <span class="returned">
        ✓ The producer returned with acks=all{producer.isIdempotent ? ' and idempotence' : ''} at
        {formatTime(loss.fixed.firstSeenMs)}.
      </span>
    {:else if hasReturned}
      The producer returned with a part of the fix.
    {:else if code}
      Restart the producer with this change{producer.service === undefined ? ' and the same client id' : ''}.
    {/if}
  {/snippet}
</Step>

<style>
  select {
    align-self: start;
    max-width: 100%;
  }
  .topic {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 6px 8px;
    padding-top: 8px;
    border-top: 1px solid var(--line);
  }
  .topic.first {
    padding: 0 0 8px;
    border-top: none;
    border-bottom: 1px solid var(--line);
  }
  .topic p {
    flex: 1 1 160px;
  }
  .note {
    font-size: var(--size-table);
  }
  .returned {
    color: var(--ok-text);
  }
</style>
