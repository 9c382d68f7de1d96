// Types for the explanations of Kafka terms that the tooltip shows.

export type TermExplanation = {
  readonly title: string;
  readonly text: string;
  readonly hint: string;
  /** The position of the explained word or control in the viewport. */
  readonly box: DOMRect;
};

export type GlossaryLookup = {
  /**
   * Returns the glossary explanation of the term at the viewport position (`x`, `y`), or null if there is none. Text in
   * child elements is not searched.
   */
  atPoint(element: Element, x: number, y: number): TermExplanation | null;
  /** Returns the glossary explanation of a term in the focused control's label, or null if there is none. */
  forControl(control: Element): TermExplanation | null;
};
