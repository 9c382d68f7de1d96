// Builds the validation message of a number field from its `min`, `max`, `step` and `required` attributes.

type NumberInput = Pick<HTMLInputElement, 'min' | 'max' | 'step'> & {
  readonly validity: Pick<ValidityState, 'valid' | 'badInput' | 'valueMissing' | 'rangeOverflow' | 'rangeUnderflow'>;
};

export function numberValidationMessage({ validity, min, max, step }: NumberInput): string | null {
  if (validity.valid) return null;
  if (validity.rangeOverflow || validity.rangeUnderflow)
    return `${describeNumberRange(parseBound(min), parseBound(max)) ?? ''}.`;
  if (step === '' || step === '1') return 'A whole number.';
  return validity.valueMissing || validity.badInput ? 'A number.' : `In steps of ${step}.`;
}

const formatNumber = (value: number): string => value.toLocaleString('en-US');

/** Describes the allowed range, or returns undefined if there is neither a minimum nor a maximum. */
export function describeNumberRange(min: number | undefined, max: number | undefined): string | undefined {
  if (max === undefined) return min === undefined ? undefined : `At least ${formatNumber(min)}`;
  return min === undefined ? `At most ${formatNumber(max)}` : `From ${formatNumber(min)} to ${formatNumber(max)}`;
}

const parseBound = (text: string): number | undefined => (text === '' ? undefined : Number(text));
