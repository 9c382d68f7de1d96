// Types for the explanations of Kafka terms that the tooltip shows.

export type TermExplanation = {
  readonly title: string;
  readonly text: string;
  readonly hint: string;
  /** The position of the explained word or control in the viewport. */
  readonly box: DOMRect;
};

export type GlossaryLookup = {
  /** Explains the word at a point in the element's own text, or returns null if it needs no explanation. */
  atPoint(element: Element, x: number, y: number): TermExplanation | null;
  /** Explains the label of a control that received keyboard focus. */
  forControl(control: Element): TermExplanation | null;
};
