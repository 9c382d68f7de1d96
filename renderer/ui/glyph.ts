// The shapes and tones of `StateGlyph`. They have a module of their own, so that code without Svelte can name them.

export type GlyphShape =
  | 'diamond'
  | 'hollow-diamond'
  | 'disc'
  | 'half'
  | 'ring'
  | 'cross'
  | 'snow'
  | 'square'
  | 'clock'
  | 'triangle';
export type GlyphTone = 'accent' | 'ok' | 'degraded' | 'lost' | 'frozen' | 'muted';
