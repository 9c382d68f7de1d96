<!-- A number field that validates range and step and shows the error. Its value is null while it is empty. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Field from './Field.svelte';
  import { numberValidationMessage, describeNumberRange } from './number-problem.ts';

  /**
   * With `inline`, there is no room for a validation message, so the field shows a colored border and a tooltip
   * instead.
   */
  type Props = Omit<ComponentProps<typeof Field>, 'control'> & {
    value?: number | null | undefined;
    min?: number;
    max?: number;
    /** Use `any` to allow fractions. */
    step?: number | 'any';
    required?: boolean;
    disabled?: boolean;
    placeholder?: string;
    width?: number;
    /**
     * Whether the current input is valid. A field inside a form does not need this, because the form validates its
     * fields on submit.
     */
    fits?: boolean;
    /** Called when the user enters a valid value. The value is null for an empty optional field. */
    onchange?: (value: number | null) => void;
  };
  let {
    error = null,
    inline = false,
    value = $bindable(),
    min,
    max,
    step = 1,
    required = false,
    disabled = false,
    placeholder,
    width,
    fits = $bindable(true),
    onchange,
    ...field
  }: Props = $props();
  let validationMessage = $state<string | null>(null);
  let input = $state<HTMLInputElement>();
  // Clear the error when the parent replaces an invalid value with a valid one.
  $effect(() => {
    void value;
    if (input?.validity.valid) [validationMessage, fits] = [null, true];
  });

  function check(): void {
    if (input === undefined) return;
    validationMessage = numberValidationMessage(input);
    fits = validationMessage === null;
  }
  function handleInput(): void {
    check();
    if (input && fits) onchange?.(input.value === '' ? null : input.valueAsNumber);
  }
</script>

<Field {...field} {inline} error={inline ? error : (validationMessage ?? error)}>
  {#snippet control(props)}
    <input
      {...props}
      type="number"
      {min}
      {max}
      {step}
      {required}
      {disabled}
      {placeholder}
      bind:value
      bind:this={input}
      style:width={width && `${width}px`}
      aria-invalid={validationMessage !== null || props['aria-invalid']}
      data-tip={inline ? (validationMessage ?? describeNumberRange(min, max)) : undefined}
      oninput={handleInput}
      oninvalid={check}
    />
  {/snippet}
</Field>
