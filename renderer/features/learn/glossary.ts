// The glossary of Kafka terms.

import { kraftTerms, logTerms, replicationTerms } from './broker-terms.ts';
import { accessTerms, consumerTerms, producerTerms } from './client-terms.ts';
import type { GlossaryTerm } from './glossary-term.ts';

export const glossarySubjects: readonly { readonly title: string; readonly terms: readonly GlossaryTerm[] }[] = [
  { title: 'Topics and logs', terms: logTerms },
  { title: 'Replication', terms: replicationTerms },
  { title: 'KRaft', terms: kraftTerms },
  { title: 'Producers and transactions', terms: producerTerms },
  { title: 'Consumers', terms: consumerTerms },
  { title: 'Connections, access and schemas', terms: accessTerms },
];

export const glossary = glossarySubjects.flatMap(({ terms }) => terms);
