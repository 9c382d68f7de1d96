<!--
  The network fault editor. The user edits links in a grid, previews the effects, and applies all changes together.
-->
<script lang="ts">
  import { faultFreeLink, isNetworkFault, type LinkCondition } from '../../../../main/core/faults/link-conditions.ts';
  import { controllerIdsOf } from '../../../../main/core/nodes.ts';
  import { listClusterNodes } from '../../../state/cluster-model.ts';
  import { getModel, getPage } from '../../../state/context.ts';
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
  import { capitalize, plural } from '../../../text/format.ts';
  import { describePredictedNetworkFaultEffects, linkEndpointName } from './network-words.ts';
  import Button from '../../../ui/Button.svelte';
  import NumberField from '../../../ui/NumberField.svelte';
  import CloseButton from '../../../ui/CloseButton.svelte';
  import Menu from '../../../ui/Menu.svelte';
  import PanelHead from '../../../ui/PanelHead.svelte';
  import Switch from '../../../ui/Switch.svelte';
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

  const predictionLines = $derived.by(() => {
    const hiddenPartitions = new Map([...model.current.partitions].filter(([topic]) => model.hidden.hasTopic(topic)));
    const ofAll = predictNetworkEffects(model.current, conditionAt);
    const ofHidden = predictNetworkEffects({ ...model.current, partitions: hiddenPartitions }, conditionAt);
    return describePredictedNetworkFaultEffects(ofAll, controllerIds, ofHidden);
  });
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
      label: 'Packet loss',
      unit: '%',
      value: firstLinkCondition.loss === 0 ? null : Math.round(firstLinkCondition.loss * 1000) / 10,
      min: 0,
      max: 99,
      step: 'any',
      set: (value) => change((link) => ({ ...link, loss: (value ?? 0) / 100 })),
    },
    {
      label: 'Bandwidth',
      unit: 'KB/s',
      value: firstLinkCondition.bytesPerSecond === null ? null : firstLinkCondition.bytesPerSecond / 1000,
      min: 1,
      max: 10_000_000,
      step: 'any',
      set: (value) => change((link) => ({ ...link, bytesPerSecond: value === null ? null : value * 1000 })),
    },
    {
      label: 'Flap every',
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

  const selectionText = $derived.by(() => {
    const [link, ...others] = chosenLinks;
    if (link === undefined || others.length > 0) return `${plural(chosenLinks.length, 'link')} selected`;
    const ends = [link.from, link.to].map((end) => linkEndpointName(end, controllerIds));
    return capitalize(ends.join(bothDirections ? ' ↔ ' : ' → '));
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
  <PanelHead title="Network" meta={networkFaultCount > 0 ? plural(networkFaultCount, 'fault') : 'all links work'}>
    {#snippet actions()}
      <Menu items={presetItems}>
        {#snippet trigger({ props })}<Button {...props} size="small">Scenarios</Button>{/snippet}
      </Menu>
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
      <h3>{selectionText}</h3>
      <div class="verbs">
        <Button size="small" tip="Space" disabled={chosenLinks.length === 0} onclick={toggle}>
          {firstLinkCondition.isCut ? 'Reconnect' : 'Cut'}
        </Button>
        <Button
          size="small"
          tip="Delete"
          disabled={chosenLinks.length === 0}
          onclick={() => change(() => faultFreeLink)}
        >
          Reset
        </Button>
        <Switch label="Both ways" checked={bothDirections} onchange={(on) => (bothDirections = on)} />
      </div>
      <div class="verbs">
        <Button size="small" disabled={chosenLinks.length === 0} onclick={refuse}>Refuse connections</Button>
        <Button size="small" tip={holdProblem} disabled={holdProblem !== undefined} onclick={holdMessage}>
          Hold a message…
        </Button>
      </div>
      <div class="amounts">
        {#each numericFields as amount (amount.label)}
          <NumberField
            label={amount.label}
            hint={amount.unit}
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
        {#each predictionLines as sentence (sentence)}
          <li>{sentence}</li>
        {:else}
          <li class="caption">No effect on leaders or writes is expected.</li>
        {/each}
      </ul>
    </div>
  </div>
  <div class="foot">
    <span class="caption">
      {changedLinks.length > 0 ? `${plural(changedLinks.length, 'change')} not applied yet` : ''}
    </span>
    <Button size="small" look="quiet" disabled={changedLinks.length === 0} onclick={() => (draft = new Map())}>
      Discard
    </Button>
    <Button size="small" look="primary" disabled={changedLinks.length === 0} onclick={apply}>Apply</Button>
  </div>
</section>

<style>
  .network {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
    background: var(--surface-1);
  }
  .body {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    grid-auto-rows: max-content;
    gap: 12px;
    padding: 10px 12px;
    overflow-y: auto;
  }
  .matrix {
    overflow-x: auto;
  }
  .editor,
  .amounts {
    display: grid;
    gap: 6px 8px;
  }
  .amounts {
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
  .verbs,
  .foot {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .foot {
    padding: 6px 8px 6px 12px;
    border-top: 1px solid var(--line);
  }
  .foot span {
    flex: 1;
  }
  .outlook {
    font-size: var(--size-table);
    line-height: 17px;
  }
  h3 {
    font-size: var(--size-caption);
    line-height: 14px;
    font-weight: 600;
    color: var(--text-3);
  }
  li {
    margin-top: 4px;
  }
</style>
