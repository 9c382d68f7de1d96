// The shape and color of the status icon for each event severity.

import type { EventTone } from '../../../../main/results/timeline/journal-sentences.ts';
import type { GlyphShape, GlyphTone } from '../../../ui/glyph.ts';

export const eventToneStyles: Readonly<Record<EventTone, { shape: GlyphShape; tone: GlyphTone }>> = {
  bad: { shape: 'cross', tone: 'lost' },
  warn: { shape: 'half', tone: 'degraded' },
  good: { shape: 'disc', tone: 'ok' },
  plain: { shape: 'disc', tone: 'muted' },
};
