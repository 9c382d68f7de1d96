<!--
  A drill file as lists that can be edited without typing YAML. The builder keeps no copy of the drill: it shows the
  parsed text, and each change is an edit of that text.
-->
<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import X from '@lucide/svelte/icons/x';
  import { tick, type Snippet } from 'svelte';
  import { drillClientSections, type DrillGrammar, type DrillShape } from '../../../../main/contract/drill-grammar.ts';
  import type { DrillSummary } from '../../../../main/contract/drill-views.ts';
  import type { ProducerPresetView } from '../../../../main/contract/producer-views.ts';
  import { errorMessage } from '../../../../main/core/error-message.ts';
  import { capitalize, plural } from '../../../../main/core/text/format.ts';
  import { problemsAt } from '../../../../main/drills/common/drill-problems.ts';
  import { withPresetDefinition } from '../../../../main/drills/common/what-if/drill-variants.ts';
  import { formatMeasureLabel } from '../../../../main/results/words/measure-words.ts';
  import {
    asYamlList,
    asYamlMap,
    formatYamlValue,
    insertYamlItem,
    isYamlMap,
    moveYamlItem,
    readYamlMap,
    removeYamlItem,
    updateYaml,
    type YamlMap,
  } from '../../../../main/serde/yaml/edit-yaml.ts';
  import { getPage } from '../../../state/context.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import IconButton from '../../../ui/IconButton.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import { firstControllerId } from '../../stage/model/planned-stage.ts';
  import DrillLayout from '../DrillLayout.svelte';
  import StepsPanel from '../StepsPanel.svelte';
  import { describeFileProblem, type FileProblem } from '../../../../main/core/text/file-problems.ts';
  import {
    aimFault,
    describeLimit,
    describeSettings,
    initialValue,
    limitShape,
    listNodeFaults,
    withSection,
  } from './drill-forms.ts';
  import { listNames, memberShape, renameEverywhere, replaceEntry } from './drill-names.ts';
  import EntryFields, { type EntryForm } from './EntryFields.svelte';

  type Props = {
    grammar: DrillGrammar;
    presets: readonly ProducerPresetView[];
    source: string;
    /** The summary of the last valid text, which has a sentence for each step. */
    summary: DrillSummary | undefined;
    problems: readonly FileProblem[];
    /** The snippet receives the handler for a click on a broker or a controller. */
    stage: Snippet<[onbroker: (nodeId: number, anchor: HTMLElement) => void]>;
    onchange: (source: string) => void;
  };
  const { grammar, presets, source, summary, problems, stage: plannedStage, onchange }: Props = $props();
  const { cluster } = getPage();
  const undoStepsMax = 100;

  const parsed = $derived(readYamlMap(source));
  /** The lists keep their last content while the text cannot be parsed, as is usual during typing. */
  let lastParsed: YamlMap = {};
  const file = $derived.by(() => (lastParsed = parsed ?? lastParsed));
  const scope = $derived({
    grammar,
    file,
    presetNames: presets.map(({ name }) => name),
    // A drill without steps is not valid, so the summary still describes the steps that were removed.
    leavesBrokerDown: asYamlList(file['steps']).length > 0 && summary?.leavesBrokerDown,
  });
  const steps = $derived(asYamlList(file['steps']));
  const sentences = $derived(
    new Map(
      asYamlList(readYamlMap(summary?.source ?? '')?.['steps']).map((step, index) => [
        JSON.stringify(step),
        summary?.steps[index],
      ]),
    ),
  );
  let form = $state.raw<EntryForm | null>(null);
  let failure = $state('');
  let history = $state.raw<readonly { readonly before: string; readonly after: string }[]>([]);
  let root = $state<HTMLElement>();
  let dragged: number | null = null;
  let clickedNode = $state.raw<{ readonly role: string; readonly anchor: HTMLElement } | null>(null);
  let isFaultMenuOpen = $state(false);

  const nounOf = (section: string): string => (section === 'expect' ? 'expectation' : section.slice(0, -1));
  const shapeOf = (section: string): DrillShape => memberShape(grammar.file, section) ?? { kind: 'scalar' };
  const describe = (value: unknown): string =>
    isYamlMap(value) ? formatYamlValue(value).slice(1, -1).trim() : formatYamlValue(value);
  const closeForm = (): void => void (form = null);

  function commit(after: string): void {
    failure = '';
    if (after === source) return;
    history = [...history, { before: source, after }].slice(-undoStepsMax);
    onchange(after);
  }

  /** Commits an edit, unless the entry at `path` has problems. With `keys`, only those of its fields count. */
  async function commitIfValid(
    after: string,
    path: FileProblem['path'],
    keys?: FileProblem['path'],
  ): Promise<readonly FileProblem[]> {
    const { problems: all } = await cluster.bridge.request('drill.check', { source: after });
    const own = problemsAt(all, path).filter((each) => keys?.includes(each.path[0] ?? '') ?? true);
    if (own.length === 0) commit(after);
    return own;
  }

  /** Applies an edit that has no dialog. The focused control may be removed by it, so `focus` selects the next one. */
  async function apply(edit: () => string, focus: string): Promise<void> {
    try {
      commit(edit());
    } catch (error) {
      failure = errorMessage(error);
    }
    await tick();
    root?.querySelector<HTMLElement>(focus)?.focus();
  }

  function undo(): void {
    const last = history.at(-1);
    history = history.slice(0, -1);
    if (last) onchange(last.before);
  }

  function editBasics(): void {
    const fields =
      grammar.file.kind === 'fields' ? grammar.file.fields.filter(({ key }) => key === 'name' || key === 'title') : [];
    form = {
      title: 'Name and title',
      submit: 'Apply',
      label: 'Drill',
      shape: { kind: 'fields', fields },
      value: file,
      save: (value) => commitIfValid(updateYaml(source, asYamlMap(value)), [], ['name', 'title']),
    };
  }

  function editCluster(): void {
    form = {
      title: 'Cluster',
      submit: 'Apply',
      label: 'Cluster',
      shape: shapeOf('cluster'),
      value: file['cluster'],
      save: (value) =>
        commitIfValid(value === undefined ? source : updateYaml(source, withSection(scope, 'cluster', value)), [
          'cluster',
        ]),
    };
  }

  /** Opens the form of a topic, client or expectation. `oldName` is null for a new one. */
  function editEntry(section: string, oldName: string | null): void {
    const shape = shapeOf(section);
    if (shape.kind !== 'map') return;
    const entries = asYamlMap(file[section]);
    const noun = nounOf(section);
    const names = section === 'expect' ? listNames(scope, 'measures') : [1, 2, 3, 4, 5].map((n) => `${noun}-${n}`);
    const firstName = oldName ?? names.find((name) => !(name in entries)) ?? '';
    const isLimit = section === 'expect';
    const initial = initialValue(scope, isLimit ? limitShape(scope, firstName) : shape.value);
    form = {
      title: oldName === null ? `New ${noun}` : capitalize(noun),
      submit: oldName === null ? `Add ${noun}` : 'Apply',
      nameShape: shape.key,
      name: firstName,
      label: isLimit ? 'Expected value' : noun,
      shape: isLimit ? (name) => limitShape(scope, name) : shape.value,
      value: oldName === null ? initial : entries[oldName],
      async save(value, name) {
        if (name === '') return [{ path: [], message: 'is missing', absence: 'missing', isAboutKey: true }];
        if (name !== oldName && Object.hasOwn(entries, name))
          return [{ path: [], message: `the drill already has the ${noun} "${name}"`, isAboutKey: true }];
        let next = withSection(scope, section, replaceEntry(entries, oldName, oldName ?? name, value));
        if (oldName !== null && name !== oldName)
          next = renameEverywhere({ grammar, file: next }, section, oldName, name);
        const chosen = presets.find((each) => each.name === asYamlMap(value)['preset']);
        // A saved preset is copied when it is chosen, so that the file does not depend on this computer.
        const isCopied =
          chosen?.name === asYamlMap(entries[oldName ?? ''])['preset'] &&
          (chosen?.name ?? '') in asYamlMap(file['presets']);
        if (chosen !== undefined && !isCopied) next = withPresetDefinition(next, chosen.name, chosen.definition);
        return commitIfValid(updateYaml(source, next), [section, name]);
      },
    };
  }

  function editStep(index: number, draft?: YamlMap): void {
    const shape = memberShape(shapeOf('steps'), 0);
    if (shape === undefined) return;
    const isNew = index === steps.length;
    form = {
      title: isNew ? 'New step' : `Step ${index + 1}`,
      submit: isNew ? 'Add step' : 'Apply',
      label: 'Step',
      isStep: true,
      shape,
      value: isNew ? (draft ?? initialValue(scope, shape)) : steps[index],
      save: (step) =>
        commitIfValid(
          isNew
            ? insertYamlItem(source, 'steps', index, step)
            : updateYaml(source, { ...file, steps: steps.with(index, step) }),
          ['steps', index],
        ),
    };
  }

  function offerFaults(nodeId: number, anchor: HTMLElement): void {
    clickedNode = { role: `${nodeId < firstControllerId ? 'broker' : 'controller'} ${nodeId}`, anchor };
    isFaultMenuOpen = true;
  }

  /** A fault with required settings opens its form. Any other is added at once, unless the form must show a problem. */
  function listFaultItems(role: string): MenuItem[] {
    return listNodeFaults(scope, memberShape(shapeOf('steps'), 0) ?? { kind: 'scalar' }).map((fault) => {
      const step = aimFault(scope, fault, role);
      const hasSettings = isYamlMap(step[fault.key]);
      const add = async (index: number): Promise<void> => {
        if (hasSettings) return editStep(index, step);
        const own = await commitIfValid(insertYamlItem(source, 'steps', index, step), ['steps', index]);
        if (own.length > 0) editStep(index, step);
      };
      return {
        kind: 'action',
        label: hasSettings ? `${fault.label}…` : fault.label,
        run: () => void add(steps.length).catch((error: unknown) => (failure = errorMessage(error))),
      };
    });
  }

  function moveStep(from: number, to: number, control = '.entry'): void {
    if (to < 0 || to >= steps.length) return;
    void apply(() => moveYamlItem(source, 'steps', from, to), `ol li:nth-child(${to + 1}) ${control}`);
  }

  function removeStep(index: number): void {
    const next = Math.min(index + 1, steps.length - 1);
    void apply(
      () => removeYamlItem(source, 'steps', index),
      next === 0 ? '#add-step' : `ol li:nth-child(${next}) .entry`,
    );
  }

  function removeEntry(section: string, name: string): void {
    const entries = replaceEntry(asYamlMap(file[section]), name, name, undefined);
    void apply(() => updateYaml(source, { ...file, [section]: entries }), '#undo-edit');
  }

  function onStepKey(event: KeyboardEvent, index: number): void {
    if (event.key === 'Delete') removeStep(index);
    else if (event.altKey && event.key === 'ArrowUp') moveStep(index, index - 1);
    else if (event.altKey && event.key === 'ArrowDown') moveStep(index, index + 1);
    else return;
    event.preventDefault();
  }
</script>

{#snippet entry(
  title: string,
  detail: string,
  path: FileProblem['path'],
  onclick: () => void,
  onkeydown?: (event: KeyboardEvent) => void,
)}
  <button type="button" class="entry" {onclick} {onkeydown}>
    <span>{title}</span> <span class="detail">{detail}</span>
    {#each problemsAt(problems, path) as problem, index (index)}
      <span class="problem">
        {describeFileProblem(problem)}
      </span>
    {/each}
  </button>
{/snippet}

{#snippet entries(section: string)}
  {#each Object.entries(asYamlMap(file[section])) as [name, value] (name)}
    {const title = $derived(section === 'expect' ? formatMeasureLabel(name) : `${capitalize(nounOf(section))} ${name}`)}
    {const detail = $derived(
      section === 'expect' ? describeLimit(name, value) : describeSettings(memberShape(shapeOf(section), name), value),
    )}
    <li>
      {@render entry(title, detail, [section, name], () => editEntry(section, name))}
      <IconButton label="Remove {nounOf(section)} {name}" onclick={() => removeEntry(section, name)}>
        <X size={14} />
      </IconButton>
    </li>
  {/each}
{/snippet}

{#snippet stage()}{@render plannedStage(offerFaults)}{/snippet}

<section class="builder" aria-label="Builder" bind:this={root}>
  <DrillLayout {stage}>
    {#snippet top()}
      <fieldset class="setup panel-surface" disabled={parsed === null}>
        <div>
          <header>
            <h2>Setup</h2>
            <Button
              repeats
              id="undo-edit"
              size="small"
              look="quiet"
              disabled={history.at(-1)?.after !== source}
              onclick={undo}
            >
              Undo
            </Button>
            <Button size="small" onclick={() => editEntry('topics', null)}>Add topic</Button>
            <Menu
              items={drillClientSections.map((section) => ({
                kind: 'action',
                label: section === 'groups' ? 'Consumer group' : capitalize(nounOf(section)),
                blocked: section === 'copiers' && listNames(scope, 'topics').length < 2 ? 'needs two topics' : null,
                run: () => editEntry(section, null),
              }))}
            >
              {#snippet trigger({ props })}<Button size="small" {...props}>Add client</Button>{/snippet}
            </Menu>
          </header>
          <ul aria-label="Setup">
            <li>{@render entry('Name and title', describe(file['name'] ?? ''), ['name'], editBasics)}</li>
            <li>
              {@render entry(
                'Cluster',
                describeSettings(shapeOf('cluster'), file['cluster']) || `${plural(3, 'broker')}, no racks`,
                ['cluster'],
                editCluster,
              )}
            </li>
            {#each ['topics', ...drillClientSections] as section (section)}{@render entries(section)}{/each}
          </ul>
        </div>
        <div>
          <header>
            <h2>Expectations</h2>
            <Button size="small" onclick={() => editEntry('expect', null)}>Add expectation</Button>
          </header>
          <ul aria-label="Expectations">
            {@render entries('expect')}
          </ul>
        </div>
      </fieldset>
    {/snippet}
    {#snippet side()}
      <fieldset class="steps" disabled={parsed === null}>
        <StepsPanel>
          {#snippet actions()}
            <Button
              size="small"
              look="quiet"
              disabled={steps.length === 0}
              onclick={() => void apply(() => updateYaml(source, { ...file, steps: [] }), '#add-step')}
            >
              Remove all
            </Button>
            <Button id="add-step" size="small" onclick={() => editStep(steps.length)}>Add step</Button>
          {/snippet}
          {#if parsed === null}
            <p>The YAML cannot be read. Your text is kept, and the lists can be edited once it is fixed.</p>
          {/if}
          {#if failure !== ''}<p class="problem" role="alert">{failure}</p>{/if}
          <ol aria-label="Steps">
            {#each steps as step, index (index)}
              {const alias = $derived(asYamlMap(step)['as'])}
              {const sentence = $derived(sentences.get(JSON.stringify(step)))}
              <li
                draggable={parsed !== null}
                ondragstart={() => (dragged = index)}
                ondragend={() => (dragged = null)}
                ondragover={(event) => dragged !== null && event.preventDefault()}
                ondrop={() => dragged !== null && moveStep(dragged, index)}
              >
                <span class="number">{index + 1}</span>
                {@render entry(
                  sentence ?? describe(step),
                  sentence !== undefined && typeof alias === 'string' ? `as “${alias}”` : '',
                  ['steps', index],
                  () => editStep(index),
                  (event) => onStepKey(event, index),
                )}
                <span class="tools">
                  <IconButton
                    label="Move step {index + 1} up"
                    tip="Move up (Alt ↑)"
                    data-move="up"
                    onclick={() => moveStep(index, index - 1, '[data-move=up]')}
                  >
                    <ArrowUp size={14} />
                  </IconButton>
                  <IconButton
                    label="Move step {index + 1} down"
                    tip="Move down (Alt ↓)"
                    data-move="down"
                    onclick={() => moveStep(index, index + 1, '[data-move=down]')}
                  >
                    <ArrowDown size={14} />
                  </IconButton>
                  <IconButton label="Remove step {index + 1}" tip="Remove (Delete)" onclick={() => removeStep(index)}>
                    <X size={14} />
                  </IconButton>
                </span>
              </li>
            {/each}
          </ol>
        </StepsPanel>
      </fieldset>
    {/snippet}
  </DrillLayout>
</section>

{#if clickedNode}
  <Menu
    bind:open={isFaultMenuOpen}
    heading="Add a step for {clickedNode.role}"
    items={listFaultItems(clickedNode.role)}
    anchor={clickedNode.anchor}
    onclosed={() => form === null && clickedNode?.anchor.focus()}
  />
{/if}
<Dialog bind:open={() => form !== null, closeForm} title={form?.title ?? ''} width={640}>
  {#if form}
    {#key form}<EntryFields {scope} {form} onclose={closeForm} />{/key}
  {/if}
</Dialog>

<style>
  .builder,
  .steps {
    display: flex;
    flex-direction: column;
    flex: 1;
    min-height: 0;
  }
  fieldset {
    min-width: 0;
    margin: 0;
  }
  .steps {
    padding: 0;
    border: 0;
  }
  .setup {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: 12px 32px;
    padding: 12px;
  }
  @media (max-width: 959px) {
    .setup {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  fieldset:disabled {
    color: var(--text-3);
  }
  header,
  li {
    display: flex;
    align-items: center;
  }
  header {
    gap: 4px;
    padding-bottom: 4px;
  }
  h2 {
    flex: 1;
    padding-left: 4px;
    font-size: var(--size-heading);
    font-weight: 600;
  }
  li {
    border-radius: var(--radius-control);
  }
  ol li {
    min-height: 32px;
  }
  .tools {
    display: flex;
  }
  li:not(:hover, :focus-within) .tools {
    opacity: 0;
  }
  li:hover {
    background: var(--surface-2);
  }
  .entry {
    flex: 1;
    min-width: 0;
    padding: 5px 4px;
    border-radius: var(--radius-control);
    text-align: left;
    overflow-wrap: anywhere;
  }
  ul .entry {
    display: grid;
    grid-template-columns: 148px minmax(0, 1fr);
    column-gap: 12px;
  }
  [aria-label='Expectations'] .entry {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  .number {
    width: 20px;
    text-align: center;
    cursor: grab;
  }
  p,
  .number,
  .detail {
    color: var(--text-2);
  }
  .problem {
    grid-column: 1 / -1;
    display: block;
    color: var(--lost-text);
  }
</style>
