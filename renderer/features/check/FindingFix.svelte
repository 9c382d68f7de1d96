<!--
  The suggested fix for a finding. It shows a description and, where available, buttons and shell commands
  that apply the fix.
-->
<script lang="ts">
  import type { ClusterShape } from '../../../main/contract/cluster-shape.ts';
  import type { CheckFinding } from '../../../main/contract/findings.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import Button from '../../ui/Button.svelte';
  import HangingDialog from '../activity/transactions/HangingDialog.svelte';
  import { afterFix } from './after-fix.svelte.ts';
  import { findSuggestedReassignment, listFixedTopics, planFix } from './fix-steps.ts';
  import FixCommands from './FixCommands.svelte';
  import TopicChoice from './TopicChoice.svelte';

  const { finding, shape, onapplied }: { finding: CheckFinding; shape: ClusterShape; onapplied: () => void } = $props();
  const { jobs, router, screen } = getPage();
  const model = getModel();

  const reassignment = $derived(findSuggestedReassignment(finding.fix));
  const abortsTransaction = $derived(finding.fix.actions.some(({ kind }) => kind === 'abort-transaction'));
  const isReadOnly = $derived(model.current.facts.external?.isReadOnly === true);
  const topics = $derived(isReadOnly ? [] : listFixedTopics(finding.fix.actions));
  const isApplying = $derived(topics.some((topic) => jobs.isChanging(topic)));
  afterFix(
    () => isApplying,
    () => onapplied(),
  );
  let hangingOpen = $state(false);

  function apply(topic: string): void {
    screen.moveRequest = { kind: 'new', plan: planFix(shape, finding.fix.actions, [topic]) };
  }
</script>

<section aria-label="Fix">
  <h3>Fix</h3>
  <p>{finding.fix.text}</p>
  {#if reassignment !== null || abortsTransaction || topics.length > 0}
    <div class="buttons">
      <TopicChoice
        {topics}
        labelOf={(topic) => `Apply to ${topic}…`}
        menuLabel="Apply to a topic"
        overflowHint="the commands change all of them"
        disabled={isApplying}
        onchoose={apply}
      />
      {#if reassignment !== null}
        <Button size="small" onclick={() => (screen.move = reassignment)}>Move replicas…</Button>
      {/if}
      {#if abortsTransaction}
        <Button size="small" onclick={() => (hangingOpen = true)}>Abort hanging transactions…</Button>
        <HangingDialog bind:open={hangingOpen} />
      {/if}
    </div>
  {/if}
  {#if finding.check === 'unsafe-producer'}<a href={router.href('producers')}>Get the code under Producers</a>{/if}
  {#if isApplying}<p role="status">Applying the fix…</p>{/if}
  {#if finding.fix.commands.length > 0}<FixCommands commands={finding.fix.commands} />{/if}
</section>

<style>
  section {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
  }
  h3 {
    margin-bottom: -4px;
    font-size: var(--size-table);
    font-weight: 600;
  }
  p {
    max-width: 90ch;
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
