// Rewords a failed validation of a request for a form. The engine's message has the field's path and the endpoint.

import type { ErrorResponse } from '../../main/contract/contract.ts';
import { capitalize } from '../../main/core/text/format.ts';

const message = /^(?:[\w.]+\.)?([a-zA-Z]+)(?:\.\d+)*( must be |: )(.*) \(\w+\.\w+\)$/s;
const comparisons: Readonly<Record<string, string>> = {
  '>=': 'at least ',
  '<=': 'at most ',
  '>': 'more than ',
  '<': 'less than ',
};

export function rewordInputProblem(refusal: ErrorResponse): ErrorResponse {
  const [, field, verb = '', problem = ''] = (refusal.code === 'BAD_INPUT' && message.exec(refusal.message)) || [];
  if (field === undefined) return refusal;
  const name = field.replace(/Ms$/, ' (in ms)').replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  const words = problem
    .replace(/^[<>]=?(?=-?\d)/, (sign) => comparisons[sign] ?? sign)
    .replace(/^number, but is (?:null|NaN|undefined)$/, 'a number');
  return { ...refusal, message: `${capitalize(name)}${verb}${words}` };
}
