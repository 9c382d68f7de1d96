<!--
  The network fault editor. The user edits links in a grid, previews the effects, and applies all changes together.
-->
<script lang="ts">
  import { faultFreeLink, isNetworkFault, type LinkCondition } from '../../../main/core/link-conditions.ts';
  import { controllerIdsOf } from '../../../main/core/nodes.ts';
  import { listClusterNodes } from '../../state/cluster-model.ts';
  import { getModel, getPage } from '../../state/context.ts';
  import { predictNetworkEffects } from './network-prediction.ts';
  import {
    findChangedLinks,
    getLinkConditionAfterEdits,
    type NetworkLink,
    type NetworkLinkEdits,
    linkKey,
    allNetworkLinks,
    planFaults,
  } from './network-plan.ts';
  import { buildNetworkPresets } from './network-presets.ts';
  import { plural } from '../../text/format.ts';
  import { describePredictedNetworkFaultEffects } from './network-words.ts';
  import Button from '../../ui/Button.svelte';
  import NumberField from '../../ui/NumberField.svelte';
  import CloseButton from '../../ui/CloseButton.svelte';
  import Menu from '../../ui/Menu.svelte';
  import PanelHead from '../../ui/PanelHead.svelte';
  import Switch from '../../ui/Switch.svelte';
  import NetworkGrid from './NetworkGrid.svelte';

  const { actions, router } = getPage();
  const model = getModel();

  const faults = $derived(model.current.facts.faults);
  const ids = $derived(listClusterNodes(model.current).map(({ id }) => id));
  const controllerIds = $derived(controllerIdsOf(model.current.facts));
  const links = $derived(allNetworkLinks(ids));
  let draft = $state.raw<NetworkLinkEdits>(new Map());
  let chosenLinks = $state.raw<readonly NetworkLink[]>([]);
  let bothDirections = $state(true);
  const changedLinks = $derived(findChangedLinks(faults, draft, links));
  const changedKeys = $derived(new Set(changedLinks.map(linkKey)));
  const networkFaultCount = $derived(faults.filter(({ fault }) => isNetworkFault(fault)).length);
  const conditionAt = $derived((link: NetworkLink) => getLinkConditionAfterEdits(faults, draft, link));

  const predictionLines = $derived(
    describePredictedNetworkFaultEffects(predictNetworkEffects(model.current, conditionAt), controllerIds),
  );
  const noFaultsPreset = {
    label: 'No network faults',
    hint: 'resets every link',
    draft: new Map<string, LinkCondition>(),
  };
  const presetItems = $derived(
    [...buildNetworkPresets(model.current), noFaultsPreset].map(({ label, hint, draft: wanted }) => ({
      kind: 'action' as const,
      label,
      hint,
      // Reset the links that the preset does not mention, so that the preset replaces all current network faults.
      run: () => (draft = new Map(links.map((link) => [linkKey(link), wanted.get(linkKey(link)) ?? faultFreeLink]))),
    })),
  );

  const firstLinkCondition = $derived(chosenLinks[0] === undefined ? faultFreeLink : conditionAt(chosenLinks[0]));

  function change(next: (link: LinkCondition) => LinkCondition): void {
    const all = bothDirections
      ? [...chosenLinks, ...chosenLinks.map(({ from, to }) => ({ from: to, to: from }))]
      : chosenLinks;
    draft = new Map([...draft, ...all.map((link) => [linkKey(link), next(conditionAt(link))] as const)]);
  }
  const toggle = (): void => {
    const isCut = !firstLinkCondition.isCut;
    change((link) => ({ ...link, isCut, isRefused: false }));
  };
  const refuse = (): void => change((link) => ({ ...link, isCut: true, isRefused: true }));

  /**
   * A number field that edits one setting of the selected links, such as their delay. `value` is null when the field is
   * empty.
   */
  type NumericField = {
    readonly label: string;
    readonly unit: string;
    readonly value: number | null;
    readonly min: number;
    readonly max: number;
    readonly step: 1 | 'any';
    readonly set: (value: number | null) => void;
  };
  const numericFields = $derived<readonly NumericField[]>([
    {
      label: 'Delay',
      unit: 'ms',
      value: firstLinkCondition.delayMs || null,
      min: 0,
      max: 600_000,
      step: 1,
      set: (value) => change((link) => ({ ...link, delayMs: value ?? 0 })),
    },
    {
      label: 'Loss',
      unit: '%',
      value: firstLinkCondition.loss === 0 ? null : Math.round(firstLinkCondition.loss * 1000) / 10,
      min: 0,
      max: 99,
      step: 'any',
      set: (value) => change((link) => ({ ...link, loss: (value ?? 0) / 100 })),
    },
    {
      label: 'Rate',
      unit: 'KB/s',
      value: firstLinkCondition.bytesPerSecond === null ? null : firstLinkCondition.bytesPerSecond / 1000,
      min: 1,
      max: 10_000_000,
      step: 'any',
      set: (value) => change((link) => ({ ...link, bytesPerSecond: value === null ? null : value * 1000 })),
    },
    {
      label: 'Flaps',
      unit: 'ms',
      value: firstLinkCondition.flapping[0]?.everyMs ?? null,
      min: 10,
      max: 600_000,
      step: 1,
      set: (value) =>
        change((link) => ({
          ...link,
          flapping: value === null ? [] : [{ everyMs: value, sinceMonotonicMs: 0 }],
        })),
    },
  ]);

  const holdProblem = $derived.by(() => {
    if (chosenLinks.length !== 1) return 'Select one link';
    const hasController = chosenLinks.some(({ from, to }) => controllerIds.some((id) => id === from || id === to));
    return hasController ? 'Select a link without a controller' : undefined;
  });

  function holdMessage(): void {
    const [link] = chosenLinks;
    if (link !== undefined) router.go('requests', [], { hold: `${link.from}:${link.to}` });
  }

  async function apply(): Promise<void> {
    const plan = planFaults(faults, draft, ids);
    if (await actions.replaceFaults(plan.clear, plan.add)) draft = new Map();
  }
</script>

<section class="network" aria-label="Network">
  <PanelHead
    title="Network"
    meta={changedLinks.length > 0
      ? `${plural(changedLinks.length, 'change')} not applied yet`
      : networkFaultCount > 0
        ? `${plural(networkFaultCount, 'fault')} on`
        : 'all links work'}
  >
    {#snippet actions()}
      <Menu items={presetItems}>
        {#snippet trigger({ props })}<Button {...props} size="small">Presets</Button>{/snippet}
      </Menu>
      <Button size="small" disabled={changedLinks.length === 0} onclick={() => (draft = new Map())}>Discard</Button>
      <Button size="small" look="primary" disabled={changedLinks.length === 0} onclick={() => void apply()}
        >Apply</Button
      >
      <CloseButton label="Close the network panel" onclick={() => router.setQuery({ network: null })} />
    {/snippet}
  </PanelHead>
  <div class="body">
    <div class="matrix">
      <NetworkGrid
        ends={[...ids, 'clients']}
        {controllerIds}
        conditionOf={conditionAt}
        isChanged={(link) => changedKeys.has(linkKey(link))}
        onchoose={(next) => (chosenLinks = next)}
        ontoggle={toggle}
        onmend={() => change(() => faultFreeLink)}
      />
    </div>
    <div class="editor" role="group" aria-label="Selected links">
      <div class="verbs">
        <Button size="small" tip="Space" disabled={chosenLinks.length === 0} onclick={toggle}
          >{firstLinkCondition.isCut ? 'Reconnect' : 'Cut'}</Button
        >
        <Button
          size="small"
          tip="Delete"
          disabled={chosenLinks.length === 0}
          onclick={() => change(() => faultFreeLink)}>Reset</Button
        >
        <Switch label="Both ways" checked={bothDirections} onchange={(on) => (bothDirections = on)} />
      </div>
      <Button size="small" disabled={chosenLinks.length === 0} onclick={refuse}>Refuse connections</Button>
      <Button size="small" tip={holdProblem} disabled={holdProblem !== undefined} onclick={holdMessage}
        >Hold a message on it…</Button
      >
      <div class="amounts">
        {#each numericFields as amount (amount.label)}
          <NumberField
            label={amount.label}
            hint={amount.unit}
            inline
            min={amount.min}
            max={amount.max}
            step={amount.step}
            disabled={chosenLinks.length === 0}
            value={amount.value}
            onchange={amount.set}
          />
        {/each}
      </div>
    </div>
    <div class="outlook" role="status" aria-label="Effects">
      <h3>{changedLinks.length > 0 ? 'Predicted effects' : 'Effects'}</h3>
      <ul>
        {#each predictionLines as sentence (sentence)}<li>{sentence}</li>{:else}<li class="caption">
            All links work.
          </li>{/each}
      </ul>
    </div>
  </div>
</section>

<style>
  .network {
    flex: none;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line-strong);
    --head-inset: 16px;
  }
  .body {
    display: flex;
    flex-wrap: wrap;
    gap: 12px 24px;
    max-height: 40vh;
    padding: 8px 16px 12px;
    overflow: auto;
  }
  .matrix,
  .editor {
    flex: none;
  }
  .editor {
    display: grid;
    gap: 8px;
    align-content: start;
    width: 232px;
  }
  .verbs {
    display: flex;
    gap: 8px;
  }
  .amounts {
    display: grid;
    gap: 4px;
  }
  .amounts :global(.field) {
    grid-template-columns: 76px minmax(0, 1fr);
  }
  .outlook {
    flex: 1;
    min-width: 220px;
    font-size: var(--size-table);
    line-height: 17px;
  }
  h3 {
    margin-bottom: 4px;
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 600;
    color: var(--text-3);
  }
  li + li {
    margin-top: 4px;
  }
</style>
