// Status icons for the severity levels of findings, and for the verdicts on whether a restart is safe.

import type { OutageTableRow } from '../../../main/contract/outage-views.ts';
import type { FindingSeverity } from '../../../main/contract/findings.ts';
import type { GlyphShape, GlyphTone } from '../../ui/glyph.ts';

type Style = { readonly label: string; readonly shape: GlyphShape; readonly tone: GlyphTone };

export const severityStyles: Readonly<Record<FindingSeverity, Style>> = {
  critical: { label: 'Critical', shape: 'cross', tone: 'lost' },
  warning: { label: 'Warning', shape: 'triangle', tone: 'degraded' },
  info: { label: 'Info', shape: 'hollow-diamond', tone: 'muted' },
};

export const restartSafetyIcons: Readonly<Record<OutageTableRow['verdict'], Omit<Style, 'label'>>> = {
  safe: { shape: 'disc', tone: 'ok' },
  unsafe: { shape: 'cross', tone: 'lost' },
  unknown: { shape: 'half', tone: 'degraded' },
  down: { shape: 'ring', tone: 'muted' },
};
