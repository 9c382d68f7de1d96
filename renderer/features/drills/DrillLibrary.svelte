<!--
  The library of drills (scripted failure scenarios). It shows a searchable list, and next to it the selected drill's
  description and Run button. Some drills ask the user to predict the outcome. Their explanation is collapsed at first,
  so that it does not reveal the answers.
-->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import { tick } from 'svelte';
  import { keepLineEndings } from '../../../main/serde/file-text.ts';
  import type { DrillRunSummary, DrillSummary } from '../../../main/contract/drill-views.ts';
  import type { ErrorResponse } from '../../../main/contract/contract.ts';
  import { toDisplayableError } from '../../engine/engine-link.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { drillLevelLabels, findShownRunState, runStateLabels } from './drill-words.ts';
  import { groupDrills } from '../../state/drill-groups.ts';
  import { drillMatchesSearch } from './drill-search.ts';
  import { drillPreviewText } from '../../text/drill-preview.ts';
  import { containsEveryWord } from '../../text/word-search.ts';
  import EmptyState from '../../ui/EmptyState.svelte';
  import SearchBox from '../../ui/SearchBox.svelte';
  import Toolbar from '../../ui/Toolbar.svelte';
  import { plural } from '../../text/format.ts';
  import { readFileAsText } from '../../text/read-text.ts';
  import Button from '../../ui/Button.svelte';
  import type { EditorDiagnostic } from '../../ui/code-editor.ts';
  import RefusalBox from '../../ui/RefusalBox.svelte';
  import { saveFile } from '../../ui/save-file.ts';
  import SplitPane from '../../ui/SplitPane.svelte';
  import StateGlyph from '../../ui/StateGlyph.svelte';
  import ClusterChoice from './ClusterChoice.svelte';
  import ConfirmPrograms from './ConfirmPrograms.svelte';
  import { getDraftFolder, setDraftFolder } from './draft-folders.ts';
  import NewDrillMenu from './NewDrillMenu.svelte';
  import { openSimulation, openYamlFile } from './open-drill.ts';

  type Props = {
    drills: readonly DrillSummary[];
    /** Saved runs, newest first. */
    runs: readonly DrillRunSummary[];
    chosen: string;
    busy: boolean;
  };
  const { drills, runs, chosen, busy }: Props = $props();
  const page = getPage();
  const model = getModel();
  const { cluster, drills: feed, router } = page;

  const drafts = $derived(feed.drafts.all);
  const customDraftNames = $derived([...drafts.keys()].filter((name) => !drills.some((each) => each.name === name)));
  const search = $derived(router.query('q'));
  const matchingDrills = $derived(drills.filter((each) => drillMatchesSearch(each, search)));
  const matchingDraftNames = $derived(
    customDraftNames.filter((file) => {
      const summary = drafts.get(file)?.summary;
      return containsEveryWord(file, search) || (summary && drillMatchesSearch(summary, search));
    }),
  );
  const name = $derived(
    drafts.has(chosen) || drills.some((each) => each.name === chosen)
      ? chosen
      : (groupDrills(matchingDrills)[0]?.drills[0] ?? drills[0])?.name,
  );
  const original = $derived(drills.find((each) => each.name === name));
  const draft = $derived(drafts.get(name ?? ''));
  /** Prefer the edited version of the drill, if there is one. */
  const drill = $derived(draft?.summary ?? original);
  const lastRunOf = (drillName: string): DrillRunSummary | undefined => runs.find((run) => run.drill === drillName);
  const lastRun = $derived(drill === undefined ? undefined : lastRunOf(drill.name));
  const source = $derived(draft?.source ?? original?.source ?? '');
  const problems = $derived(draft?.problems ?? []);
  /** Show the editor if the URL requests it, or if the file is not a valid drill yet. */
  const editing = $derived(router.query('edit') !== '' || drill === undefined);
  const folder = $derived(getDraftFolder(page.appPreferences, name ?? ''));
  let answers = $state.raw<ReadonlyMap<string, string>>(new Map());
  let refusal = $state.raw<ErrorResponse | null>(null);
  let starting = $state(false);
  let startProgress = $state<string | null>(null);
  let isConfirmingRun = $state(false);
  let detailWidth = $state(620);
  let fileInput = $state<HTMLInputElement>();

  const keyOf = (questionText: string): string => `${name ?? ''}/${questionText}`;

  function choose(next: string): void {
    refusal = null;
    router.go('drills', [next], search === '' ? {} : { q: search });
  }

  /** Opens or closes the editor. This replaces the layout, so the focus must be restored. */
  async function setEditing(isEditing: boolean): Promise<void> {
    router.setQuery({ edit: isEditing ? 'yes' : null });
    await tick();
    document.getElementById('edit-drill')?.focus();
  }

  async function openFile(): Promise<void> {
    const file = fileInput?.files?.[0];
    if (!file || !fileInput) return;
    fileInput.value = '';
    openYamlFile(page, file.name, await readFileAsText(file));
  }

  function updateDraft(edited: string): void {
    if (name === undefined) return;
    const text = keepLineEndings(source, edited);
    if (text === original?.source) feed.drafts.forget(name);
    else feed.drafts.note(name, text);
  }

  /** Validates the source and maps each problem to its line. Problems without a line number map to line 1. */
  async function validateSource(edited: string): Promise<readonly EditorDiagnostic[]> {
    const text = keepLineEndings(source, edited);
    if (name === undefined || text === original?.source) return [];
    const checked = await feed.drafts.write(name, text);
    const lines = text.split(/\r?\n/);
    return checked.problems.map((problem) => {
      const [, line = '1', message = problem] = /^line (\d+): (.*)$/s.exec(problem) ?? [];
      const from = lines.slice(0, Number(line) - 1).reduce((sum, each) => sum + each.length + 1, 0);
      const text = lines[Number(line) - 1] ?? '';
      return { from: from + text.length - text.trimStart().length, to: from + text.length, message };
    });
  }

  function discard(): void {
    if (name !== undefined) {
      setDraftFolder(page.appPreferences, name, '');
      feed.drafts.forget(name);
    }
    if (original === undefined) choose('');
    else router.setQuery({ edit: null });
  }

  /**
   * Starts the drill. If it would run programs on this computer, first shows their commands and asks for confirmation.
   */
  async function confirmOrRun(): Promise<void> {
    // Call `drafts.write` to parse the latest edits. `drill` is derived from the parsed draft, so the check below could
    // otherwise use an outdated version.
    if (draft && name !== undefined) await feed.drafts.write(name, draft.source);
    if (drill && drill.programs.length > 0 && feed.place !== 'simulation') isConfirmingRun = true;
    else await run();
  }

  async function run(): Promise<void> {
    refusal = null;
    starting = true;
    const endProgress = cluster.bridge.subscribe('engine.progress', ({ text }) => (startProgress = text));
    try {
      if (draft && name !== undefined && (await feed.drafts.write(name, source)).problems.length > 0) {
        router.setQuery({ edit: 'yes' });
        return;
      }
      if (feed.place === 'simulation') return openSimulation(router, source);
      const predictions =
        drill?.questions.map(({ ask: questionText }) => answers.get(keyOf(questionText)) ?? null) ?? [];
      const mayRunPrograms = isConfirmingRun;
      isConfirmingRun = false;
      await cluster.bridge.request('drill.run', {
        source,
        predictions,
        mayRunPrograms,
        directory: folder,
        onTemporaryCluster: feed.place === 'temporary',
      });
      router.go('drills', ['run']);
    } catch (error) {
      refusal = toDisplayableError(error);
    } finally {
      endProgress();
      startProgress = null;
      starting = false;
    }
  }
</script>

{#snippet mark(run: DrillRunSummary | undefined)}
  {#if run && run.state !== 'aborted'}
    {@const shown = findShownRunState(run)}
    <span class="mark" data-tip="Last run: {run.summary}"
      ><StateGlyph
        shape={shown === 'passed' ? 'disc' : shown === 'failed' ? 'cross' : 'square'}
        tone={shown === 'failed' ? 'lost' : 'muted'}
        size={10}
      />{runStateLabels[shown].toLowerCase()}</span
    >
  {/if}
{/snippet}

{#snippet entry(to: string, title: string, preview: string)}
  <a
    href={router.href('drills', [to])}
    aria-current={to === name ? 'page' : undefined}
    onclick={(event) => {
      event.preventDefault();
      choose(to);
    }}
  >
    {#if drafts.has(to) && !customDraftNames.includes(to)}<span class="mark">changed</span>{:else}{@render mark(
        lastRunOf(to),
      )}{/if}
    <strong>{title}</strong>
    <span>{preview}</span>
  </a>
{/snippet}

{#snippet list()}
  <Toolbar label="Drill search">
    <SearchBox label="Search drills" value={search} width={320} oninput={(q) => router.setQuery({ q })} />
    <span class="caption"
      >{search === ''
        ? ''
        : `${matchingDrills.length + matchingDraftNames.length} of ${drills.length + customDraftNames.length}`}</span
    >
    <a class="course" href={router.href('learn')}>Follow the course</a>
    <NewDrillMenu />
  </Toolbar>
  <nav class="list" aria-label="Drills">
    {#if matchingDrills.length + matchingDraftNames.length === 0}
      <EmptyState title="No drill matches “{search}”" low>
        Names, titles, descriptions and tags were searched. To practice an incident, open <a
          href={router.href('drills', ['on-call'])}>On call</a
        >.
        {#snippet actions()}<Button onclick={() => router.setQuery({ q: null })}>Clear the search</Button>{/snippet}
      </EmptyState>
    {/if}
    {#if matchingDraftNames.length > 0}
      <h2>Your files</h2>
      {#each matchingDraftNames as each (each)}
        {@const summary = drafts.get(each)?.summary}
        {@render entry(each, summary?.title ?? each, summary ? drillPreviewText(summary) : 'Not a valid drill')}
      {/each}
    {/if}
    {#each groupDrills(matchingDrills) as { title, isLeading, drills: members } (title)}
      {#snippet entries()}
        {#each members as each (each.name)}{@render entry(each.name, each.title, drillPreviewText(each))}{/each}
      {/snippet}
      {#if isLeading}
        <h2>{title}</h2>
        {@render entries()}
      {:else}
        <!-- Choosing a drill never closes another group, which would move the rows under the pointer. -->
        {#key search === ''}<details
            class="subject"
            {@attach (group) => void (group.open ||= search !== '' || members.some((each) => each.name === name))}
          >
            <summary>{title} <small class="caption">{members.length}</small></summary>
            {@render entries()}
          </details>{/key}
      {/if}
    {/each}
    <p class="open">
      <Button size="small" onclick={() => fileInput?.click()}>Open a drill file</Button>
      <input bind:this={fileInput} type="file" accept=".yaml,.yml" hidden onchange={() => void openFile()} />
      or drop it anywhere.
    </p>
  </nav>
{/snippet}

{#snippet detail()}
  {#if name !== undefined}
    <div class="detail" role="region" aria-label="Drill">
      <header>
        <div>
          <h2>{drill?.title ?? name}</h2>
          <p class="tags">
            {#if drill}{[drillLevelLabels[drill.level], plural(drill.brokers, 'broker'), ...drill.tags].join(
                ' · ',
              )}{:else}Not a valid drill{/if}
            {#if lastRun}· <a href={router.href('drills', ['runs', lastRun.runId])}>last run</a>{/if}
          </p>
        </div>
        {#if drill}
          {#if drill.programs.length === 0}
            <Button onclick={() => router.go('drills', ['what-if', 'search'], { drill: source })}
              >Find what breaks it</Button
            >
          {/if}
          <Button id="edit-drill" onclick={() => void setEditing(!editing)}
            >{editing ? 'Back to the description' : 'Edit the file'}</Button
          >
        {:else if router.query('edit') !== ''}
          <Button onclick={() => choose('')}>Back to the library</Button>
        {/if}
        <Button
          look="primary"
          disabled={(busy && feed.place !== 'simulation') || starting}
          onclick={() => void confirmOrRun()}
        >
          <Play size={14} /> Run it
        </Button>
      </header>
      {#if drill}<ClusterChoice source={drill.source} bind:place={feed.place} />{/if}
      {#if drill && drill.programs.length > 0}
        <p class="note">The drill starts a program on this computer: <code>{drill.programs.join(', ')}</code></p>
      {/if}
      {#each (problems.length === 0 && drill?.warnings) || [] as warning (warning)}
        <p class="note" role="status"><StateGlyph shape="triangle" tone="degraded" />{warning}</p>
      {/each}
      {#if refusal}<RefusalBox {refusal} />{/if}
      {#if startProgress !== null}<p class="note" role="status">
          <StateGlyph shape="clock" tone="degraded" />
          {startProgress}
        </p>{/if}
      {#if busy}<p class="note">
          <StateGlyph shape="clock" tone="degraded" /> A drill is running.
          <a href={router.href('drills', ['run'])}>Watch it</a>
        </p>{/if}
      {#if editing}
        <!-- The editor is loaded on demand, because it includes the YAML parser and the reference. -->
        {#await import('./builder/DrillEditor.svelte') then { default: DrillEditor }}
          {#key name}
            <DrillEditor {source} summary={drill} {problems} check={validateSource} onchange={updateDraft}>
              {#snippet actions()}
                <Button size="small" onclick={() => saveFile(`${drill?.name ?? 'drill'}.yaml`, 'text/yaml', source)}
                  >Save as a file</Button
                >
                {#if draft}<Button size="small" onclick={discard}
                    >{original ? 'Undo all changes' : 'Close the file'}</Button
                  >{/if}
              {/snippet}
            </DrillEditor>
          {/key}
        {:catch error}
          <RefusalBox refusal={toDisplayableError(error)} />
        {/await}
      {:else if drill}
        {#if drill.questions.length === 0 || feed.place === 'simulation'}
          {#if drill.story !== ''}<p class="story">{drill.story}</p>{/if}
        {:else}
          {#if drill.situation !== null}<p class="story">{drill.situation}</p>{/if}
          <h3>What do you expect?</h3>
          {#each drill.questions as question (question.ask)}
            <fieldset>
              <legend>{question.ask}</legend>
              {#each question.answers as answer (answer)}
                <label>
                  <input
                    type="radio"
                    name={keyOf(question.ask)}
                    checked={answers.get(keyOf(question.ask)) === answer}
                    onchange={() => (answers = new Map(answers).set(keyOf(question.ask), answer))}
                  />
                  {answer}
                </label>
              {/each}
            </fieldset>
          {/each}
          {#key name}
            <details hidden={drill.story === ''}>
              <summary>Explanation, with the answers</summary>
              <p class="story">{drill.story}</p>
            </details>
          {/key}
        {/if}
        {#if drill.outage}
          <h3>Differences from the report</h3>
          <p class="story outage">
            {drill.outage.leavesOut}
            <a href={drill.outage.source} target="_blank" rel="noreferrer"
              >Read the report at {new URL(drill.outage.source).host}</a
            >
          </p>
        {/if}
        <!--
          Collapse the steps of a drill with a quiz, because a step such as "Wait until payments-0 has a new leader"
          gives away the answers. Keep them open for a draft, or if the drill has no `situation` text.
        -->
        <details open={drill.questions.length === 0 || drill.situation === null || draft !== undefined}>
          <summary>Steps</summary>
          <ol>
            {#each drill.steps as step, index (index)}<li>{step}</li>{/each}
          </ol>
          <p class="note">
            <Button size="small" onclick={() => void setEditing(true)}>Change the steps</Button>
          </p>
        </details>
        {#if model.current.facts.profile === 'laptop'}
          <p class="note">This cluster has short timeouts: what takes a second can take ten with Kafka’s defaults.</p>
        {/if}
      {/if}
    </div>
  {/if}
{/snippet}

<ConfirmPrograms
  bind:open={isConfirmingRun}
  bind:folder={() => folder, (text) => setDraftFolder(page.appPreferences, name ?? '', text)}
  commands={drill?.programs ?? []}
  onconfirm={run}
/>

{#if router.query('edit') === ''}
  <SplitPane
    label="Drill panel width"
    bind:size={detailWidth}
    least={420}
    leastFirst={320}
    first={list}
    second={detail}
  />
{:else}
  {@render detail()}
{/if}

<style>
  .list {
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 4px 8px 16px;
    background: var(--surface-1);
  }
  .list h2 {
    padding: 12px 8px 4px;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 500;
    color: var(--text-3);
  }
  .list .mark {
    display: inline-flex;
    align-items: center;
    gap: 5px;
    float: right;
    padding-left: 8px;
    font-size: var(--size-caption);
    color: var(--text-3);
  }
  .course {
    margin: 0 8px 0 auto;
    font-size: var(--size-table);
    color: var(--accent-text);
  }
  details {
    margin-top: 12px;
  }
  summary {
    width: fit-content;
    font-size: var(--size-table);
    color: var(--accent-text);
  }
  .subject {
    margin-top: 4px;
    border-top: 1px solid var(--line);
  }
  .subject summary {
    width: auto;
    padding: 8px 8px 4px;
    font-weight: 550;
    color: var(--text-1);
  }
  .open {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 12px 8px 0;
    font-size: var(--size-table);
    color: var(--text-2);
  }
  .list a {
    display: block;
    padding: 6px 8px;
    border-radius: var(--radius-control);
    color: inherit;
    text-decoration: none;
  }
  .list a:hover {
    background: var(--surface-2);
  }
  .list a[aria-current] {
    background: var(--accent-soft);
    box-shadow: inset 2px 0 var(--accent);
  }
  .list strong {
    display: block;
    font-size: var(--size-body);
    line-height: 18px;
    font-weight: 550;
  }
  .list span {
    display: block;
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  .detail {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
    overflow: auto;
    padding: 12px 16px 16px;
    font-size: var(--size-body);
    line-height: 20px;
    background: var(--surface-1);
  }
  .detail > :global(.refusal) {
    flex: none;
    margin-top: 12px;
  }
  header {
    display: flex;
    align-items: flex-start;
    gap: 8px;
  }
  header div {
    flex: 1;
    min-width: 0;
  }
  header h2 {
    font-size: var(--size-heading);
    line-height: 20px;
    font-weight: 600;
  }
  .tags,
  .note {
    font-size: var(--size-table);
    line-height: 16px;
    color: var(--text-2);
  }
  .note {
    margin-top: 12px;
    display: flex;
    gap: 6px;
    align-items: center;
    flex-wrap: wrap;
  }
  .story.outage {
    margin-top: 4px;
  }
  .tags a,
  .outage a,
  .note a {
    color: var(--accent-text);
  }
  .story {
    margin-top: 12px;
    max-width: 68ch;
  }
  h3 {
    margin-top: 16px;
    font-size: var(--size-table);
    line-height: 16px;
    font-weight: 600;
  }
  fieldset {
    margin: 8px 0 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0;
    color: var(--text-2);
  }
  label {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    margin-right: 16px;
  }
  ol {
    margin: 4px 0 0;
    padding-left: 24px;
    font-size: var(--size-table);
    line-height: 20px;
    color: var(--text-2);
    list-style: decimal;
  }
</style>
