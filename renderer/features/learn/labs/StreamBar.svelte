<!--
  Fields that define the key-skew lab's workload: the key distribution, record rate, record size and processing time.
-->
<script lang="ts">
  import { getPage } from '../../../state/context.ts';
  import { formatCount, plural } from '../../../text/format.ts';
  import { readFileAsText } from '../../../text/read-text.ts';
  import Field from '../../../ui/Field.svelte';
  import Segmented from '../../../ui/Segmented.svelte';
  import Toolbar from '../../../ui/Toolbar.svelte';
  import { keyListLengthMax, parseHotKeys, parseKeyList } from './key-list.ts';
  import {
    readHotKeysParameter,
    readKeyDistributionKind,
    readNumericParameter,
    keySkewParameterRanges,
    type KeyDistributionKind,
  } from './key-setup.ts';
  import NumberField from './NumberField.svelte';

  const { kept, router } = getPage();
  const query = (name: string): string => router.query(name);
  const kind = $derived(readKeyDistributionKind(query));
  const hotKeys = $derived(readHotKeysParameter(query));
  const exponent = $derived(readNumericParameter(query, 'exponent'));
  const list = $derived(parseKeyList(kept.keyList));

  async function handleFileDrop(event: DragEvent): Promise<void> {
    const file = event.dataTransfer?.files[0];
    if (!file) return;
    event.preventDefault();
    kept.keyList = await readFileAsText(file);
  }
</script>

<Toolbar label="Input stream">
  <Segmented
    label="Keys"
    value={kind}
    choices={[
      {
        value: 'hot',
        label: 'Hot keys',
        tip: 'A few hot keys have fixed shares and the rest are uniform, as on Black Friday',
      },
      { value: 'zipf', label: 'Zipf', tip: 'The n-th key is 1/n^s as frequent as the first: words, shops, customers' },
      { value: 'uniform', label: 'Uniform', tip: 'All keys are equally frequent' },
      { value: 'list', label: 'Custom', tip: 'Paste keys or CSV' },
    ]}
    onchange={(next: KeyDistributionKind) => router.setQuery({ stream: next === 'hot' ? null : next })}
  />
  {#if kind === 'hot'}
    <div class="hot">
      <Field label="Share, %" inline error={parseHotKeys(hotKeys).problem}>
        {#snippet control(props)}
          <input
            {...props}
            value={hotKeys}
            spellcheck="false"
            oninput={(event) => router.setQuery({ hot: event.currentTarget.value })}
          />
        {/snippet}
      </Field>
    </div>
  {:else if kind === 'zipf'}
    <label class="slider">
      s = {exponent.toFixed(2)}
      <input
        type="range"
        aria-label="Exponent"
        min={keySkewParameterRanges.exponent[0]}
        max={keySkewParameterRanges.exponent[1]}
        step="0.05"
        value={exponent}
        oninput={(event) => router.setQuery({ exponent: event.currentTarget.value })}
      />
    </label>
  {/if}
  {#if kind !== 'list'}<NumberField label={kind === 'hot' ? 'Other keys' : 'Keys'} name="keys" width={72} />{/if}
  <div class="records">
    <NumberField label="Records/s" name="rate" />
    <NumberField label="Record size, B" name="bytes" />
    <NumberField label="Processing, ms" name="work" width={56} step={0.5} />
  </div>
</Toolbar>
{#if kind === 'list'}
  <div
    class="list"
    role="group"
    aria-label="Custom keys"
    ondragover={(event) => event.preventDefault()}
    ondrop={handleFileDrop}
  >
    <Field
      label="Keys"
      hint="one per line, or CSV with a count; you can drop a file here"
      error={
        list.leftOut > 0
          ? `only the first ${formatCount(keyListLengthMax)} different keys count; ${formatCount(list.leftOut)} are left out`
          : list.uncounted > 0
            ? `${plural(list.uncounted, 'line')} without a readable number: counted as 1`
            : null
      }
    >
      {#snippet control(props)}
        <textarea
          {...props}
          rows="4"
          class="mono"
          spellcheck="false"
          placeholder={'shoes,1200\ngames,800\ncustomer-17'}
          bind:value={kept.keyList}
        ></textarea>
      {/snippet}
    </Field>
    <p class="caption">{plural(list.keys.length, 'key')} in {plural(list.lines, 'line')}</p>
  </div>
{/if}

<style>
  .hot {
    width: 264px;
  }
  .slider {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: var(--size-table);
    white-space: nowrap;
  }
  .slider input {
    width: 140px;
  }
  .records {
    display: flex;
    gap: 8px;
    margin-left: auto;
  }
  .list {
    padding: 8px 16px;
    background: var(--surface-1);
    border-bottom: 1px solid var(--line);
  }
</style>
