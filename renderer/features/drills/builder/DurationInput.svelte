<!-- An amount beside its unit. The unit is always written, because a bare number in a drill file means milliseconds. -->
<script lang="ts">
  import type { ControlProps } from '../../../ui/Field.svelte';
  import { joinDuration, splitDuration } from './drill-forms.ts';

  type Props = {
    control: ControlProps;
    value: unknown;
    fallback: string | undefined;
    onchange: (value: string | undefined) => void;
  };
  const { control, value, fallback, onchange }: Props = $props();
  const given = $derived(splitDuration(value));
  const standard = $derived(splitDuration(fallback));
  let chosenUnit = $state<string>();
  const unit = $derived(given.unit ?? chosenUnit ?? standard.unit ?? 's');
  /** The text as it was typed, which may include a unit. */
  let typed = $state('');

  function change(amount: string, nextUnit: string): void {
    typed = amount;
    chosenUnit = nextUnit;
    onchange(joinDuration(amount, nextUnit));
  }
</script>

<div>
  <input
    {...control}
    value={joinDuration(typed, unit) === value ? typed : given.amount}
    placeholder={standard.unit === unit ? standard.amount : fallback}
    autocomplete="off"
    oninput={(event) => change(event.currentTarget.value, unit)}
  />
  <select aria-label="Unit" value={unit} onchange={(event) => change(given.amount, event.currentTarget.value)}>
    <option value="ms">milliseconds</option>
    <option value="s">seconds</option>
    <option value="m">minutes</option>
  </select>
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 4px;
  }
  :is(input, select) {
    height: 28px;
    font-size: inherit;
  }
</style>
