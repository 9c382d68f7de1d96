// Finds glossary terms in the rendered DOM and provides their tooltips. This avoids wrapping each term in markup, which
// would change the accessible names of elements.
//
// Two attributes adjust the search. `data-no-terms` excludes an element. `data-term` treats an element as a label, so
// that even very common terms in it get a tooltip.

import type { GlossaryLookup, TermExplanation } from '../../ui/explainer.ts';
import { distinctTermsIn, findGlossaryTerms } from './find-terms.ts';
import type { GlossaryTerm } from './glossary-term.ts';

/** A selector for labels and headings. Very common terms such as "topic" get a tooltip only in these elements. */
const labelSelector = 'th, dt, label, legend, h1, h2, h3, [role="columnheader"], [role="tab"], [data-term]';
/**
 * Elements that match this selector are not searched for glossary terms. They usually hold code or the user's data.
 * Menus are excluded too, because a tooltip would cover their items. Config names in `.mono` elements still get
 * tooltips.
 */
const excludedSelector = '.mono, pre, textarea, select, .cm-editor, [role="menu"], [role="option"], [data-no-terms]';

const buildExplanation = ({ name, explanation }: GlossaryTerm, box: DOMRect): TermExplanation => {
  return { title: name, text: explanation, hint: 'F1: all terms on this screen, with links', box };
};

/**
 * Whether the text looks like a dotted config name, such as `retention.ms`. In `.mono` elements, only config names get
 * glossary tooltips.
 */
const isConfigName = (text: string): boolean => /^[a-z]+(\.[a-z]+)+$/.test(text.trim());

function isSearched(node: Text): boolean {
  const excludedBy = node.parentElement?.closest(excludedSelector) ?? null;
  return excludedBy === null || (excludedBy.matches('.mono') && isConfigName(node.data));
}

export const termExplainer: GlossaryLookup = {
  atPoint(element, x, y) {
    const isLabel = element.closest(labelSelector) !== null;
    const range = document.createRange();
    for (const node of element.childNodes) {
      if (!(node instanceof Text) || !isSearched(node)) continue;
      for (const { term, start, end } of findGlossaryTerms(node.data)) {
        if (term.isEveryday && !isLabel) continue;
        range.setStart(node, start);
        range.setEnd(node, end);
        const box = [...range.getClientRects()].find(
          (at) => x >= at.left && x <= at.right && y >= at.top && y <= at.bottom,
        );
        if (box) return buildExplanation(term, box);
      }
    }
    return null;
  },

  forControl(control) {
    const isField = control instanceof HTMLInputElement || control instanceof HTMLSelectElement;
    const label = isField ? control.labels?.[0] : control.closest(labelSelector);
    if (!label || control.closest('[data-no-terms]')) return null;
    // Search only the label's first text node, because a label can wrap its field and so also contain the field's
    // options.
    const terms = distinctTermsIn(textsIn(label).slice(0, 1));
    const term = terms.find(({ isEveryday }) => !isEveryday) ?? (isField ? undefined : terms[0]);
    return term ? buildExplanation(term, control.getBoundingClientRect()) : null;
  },
};

/**
 * Returns the glossary terms on the screen in alphabetical order. If a dialog with a form is open, only that form is
 * searched.
 */
export function termsOnScreen(): readonly GlossaryTerm[] {
  const regions = document.querySelectorAll('[role="dialog"] form');
  const searched = regions.length > 0 ? regions : document.querySelectorAll('main, header, footer');
  return distinctTermsIn([...searched].flatMap(textsIn)).toSorted((a, b) => a.name.localeCompare(b.name));
}

function textsIn(root: Element): readonly string[] {
  const texts: string[] = [];
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  for (let node = walker.nextNode(); node !== null; node = walker.nextNode()) {
    if (node instanceof Text && node.data.trim() !== '' && isSearched(node)) texts.push(node.data);
  }
  return texts;
}
