// Judges the code of a library whose defaults are unknown. No default makes up for acks=0 or acks=1.

import type { ProducerConfigCheckView } from '../../contract/producer-config-views.ts';
import { fixProducer } from '../common/fix-producer.ts';
import { clientLibraries } from '../common/library-table.ts';
import { maskStrings } from './code-text.ts';

const assignment = /\b(?:acks|[Rr]equired?_?[Aa]cks)\s*[:=]\s*([^,;)}\n]*)/g;
/** A quoted key, as in a dictionary of options. */
const quotedKey = /["'](acks)["'](?=\s*:)/g;

function parseWeakAcks(value: string, code: string): 0 | 1 | null {
  if (/^(?:1|\w+\.RequireOne|ProduceAcks\.LEADER)$/.test(value)) return 1;
  // kafka-go's NewWriter takes 0 to mean all.
  const isZero = /^(?:0|\w+\.RequireNone|ProduceAcks\.NO_RESPONSE)$/.test(value) && !code.includes('WriterConfig');
  return isZero ? 0 : null;
}

/** Returns null unless every value that `code`, which has no comments, gives to acks is 0 or 1. */
export function judgeWeakAcks(
  code: string,
): Pick<ProducerConfigCheckView, 'verdict' | 'summary' | 'risks' | 'fix' | 'notes'> | null {
  const values = [...maskStrings(code.replaceAll(quotedKey, '$1')).matchAll(assignment)].map(([, value = '']) =>
    parseWeakAcks(value.trim(), code),
  );
  const [acks = null] = values;
  if (acks === null || values.includes(null)) return null;
  const library = Object.values(clientLibraries).find(({ source }) => source?.test(code)) ?? clientLibraries.untested;
  const { copyText = '', notes = [] } = fixProducer(library, { acks, isIdempotent: false })?.codes[0] ?? {};
  return {
    verdict: 'unsafe',
    summary: `When a leader fails, records can be lost (acks=${acks}). Highwater does not read this library’s other settings.`,
    risks: ['loss'],
    fix: { lines: copyText.split('\n'), text: `${copyText}\n`, topicChange: null },
    notes,
  };
}
