<!-- A small illustration of a lesson's subject, as labelled rows of cells. It shows no measurement. -->
<script lang="ts">
  const { subject }: { subject: string } = $props();

  /** Each letter is a cell in one of `colors`, a dot is the outline of a missing cell, and a space is a gap. */
  const drawings: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    log: { P0: 'nnnnnnnnnnna.', P1: 'nnnnnnna.', P2: 'nnnnnnnnna.' },
    segments: { '.timeindex': 'n   n   a   n', '.index': 'n   n   a   n', '.log': 'nnnnnnnnaagnnn' },
    keys: { shoes: 'a  a a   a  a', games: ' g    g g  g', toys: '  y y  y  y  y' },
    replication: { leader: 'ggggggggaaaaaa', follower: 'ggggggggaaaa..', slowest: 'gggggggg......' },
    acks: { 'acks=0': 'gggggggrrrrrrr', 'acks=1': 'gggggggrrrgggg', 'acks=all': 'gggggggggggggg' },
    kraft: { 'voter 1': 'aaaaaaar', 'voter 2': 'nnnnnnn yaaaaa', 'voter 3': 'nnnnnnn ynnnnn' },
    groups: { 'member 1': 'nnnnnaa', 'member 2': 'nnnnnaayyyyyyy', 'member 3': 'nnnnna' },
    delivery: { 'at most': 'gggggg..gggg', 'at least': 'ggggggggyygggg', exactly: 'gggggggggggg' },
    presets: { 'no linger': 'a a a a a a a', linger: 'aaaa aaaa aaaa', lz4: 'gg   gg   gg' },
    retention: { written: 'nnnn nnnn aaaa', delete: '.... nnnn aaaa', compact: '.n.. n..n aaaa' },
    skew: { P0: 'aaa', P1: 'aaaayyyyyrrrrr', P2: 'aa' },
    'on-call': { writes: 'ggggrrrrrrgggg', lag: 'nnnnnyyyyyyynn', you: '      aaaag' },
  };
  const colors: Readonly<Record<string, string>> = {
    n: 'var(--line-strong)',
    a: 'var(--accent)',
    g: 'var(--ok)',
    y: 'var(--degraded)',
    r: 'var(--lost)',
  };
</script>

<svg viewBox="0 0 256 84" aria-hidden="true">
  {#each Object.entries(drawings[subject] ?? {}) as [label, cells], row (label)}
    <text x="66" y={25 + row * 21} text-anchor="end">{label}</text>
    {#each cells as cell, column (column)}
      {#if cell !== ' '}
        <rect
          x={74 + column * 12}
          y={14 + row * 21}
          width="10"
          height="15"
          rx="2"
          fill={colors[cell] ?? 'none'}
          class={{ missing: cell === '.' }}
        />
      {/if}
    {/each}
  {/each}
</svg>

<style>
  svg {
    display: block;
    width: 100%;
    height: 84px;
    border-radius: var(--radius-control);
    background: var(--surface-0);
  }
  text {
    font-size: var(--size-caption);
    fill: var(--text-2);
  }
  .missing {
    stroke: var(--text-3);
    stroke-dasharray: 2 2;
  }
</style>
