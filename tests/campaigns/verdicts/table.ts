// Formats the truth, the audit and the verdict of each service as one table.

import type { Audit } from './audit.ts';
import type { Service } from './truths.ts';

/** The fields of a service in the output of `highwater drill services --json` that the campaign reads. */
export type Verdict = {
  readonly name: string;
  readonly verdict: 'passed' | 'failed' | 'undecided' | 'notTested';
  readonly reason: string;
  readonly withoutResult?: { readonly least: number; readonly most: number | null } | null;
};

export type Outcome = {
  readonly service: Service;
  readonly audit: Audit | undefined;
  readonly stated: Verdict | undefined;
};

export function isWrong({ service, stated }: Outcome): boolean {
  return stated?.verdict === (service.truth === 'harmful' ? 'passed' : 'failed');
}

export function formatOutcomes(outcomes: readonly Outcome[]): string {
  const header = ['service', 'library', 'truth', 'inputs', 'audited harm', 'verdict', 'withoutResult', 'reason'];
  const rows = outcomes.map((outcome) => {
    const { service, audit, stated } = outcome;
    return [
      service.name,
      service.library,
      service.truth,
      String(audit?.inputs ?? '-'),
      formatAudit(audit),
      `${stated?.verdict ?? '-'}${isWrong(outcome) ? ' (WRONG)' : ''}`,
      formatBounds(stated?.withoutResult),
      stated?.reason ?? '',
    ];
  });
  const table = [header, ...rows];
  const widths = header.map((_, column) => Math.max(...table.map((row) => row[column]?.length ?? 0)));
  const lines = table.map((row) => row.map((cell, column) => cell.padEnd(widths[column] ?? 0)).join('  '));
  const totals = [...Map.groupBy(outcomes, ({ service }) => service.truth)].map(([truth, group]) => {
    const byVerdict = Map.groupBy(group, ({ stated }) => stated?.verdict ?? 'without a verdict');
    return `${truth}: ${[...byVerdict].map(([verdict, { length }]) => `${length} ${verdict}`).join(', ')}`;
  });
  return [...lines.map((line) => line.trimEnd()), '', ...totals].join('\n');
}

function formatAudit(audit: Audit | undefined): string {
  if (audit === undefined) return 'not audited';
  const kinds = (['missing', 'unread', 'repeated'] as const).filter((kind) => audit[kind] > 0);
  return kinds.map((kind) => `${audit[kind]} ${kind}`).join(', ') || 'none';
}

function formatBounds(bounds: Verdict['withoutResult']): string {
  if (!bounds) return '-';
  if (bounds.most === null) return `at least ${bounds.least}`;
  return bounds.least === bounds.most ? String(bounds.least) : `${bounds.least} to ${bounds.most}`;
}
