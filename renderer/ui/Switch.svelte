<script lang="ts">
  type Props = { label: string; checked: boolean; onchange: (checked: boolean) => void; tip?: string | undefined };
  const { label, checked, onchange, tip }: Props = $props();
</script>

<button type="button" role="switch" aria-checked={checked} data-tip={tip} onclick={() => onchange(!checked)}>
  <span class="track"><span class="thumb"></span></span>
  {label}
</button>

<style>
  button {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 24px;
    padding: 0 4px;
    border-radius: var(--radius-control);
    font-size: var(--size-table);
    color: var(--text-2);
    white-space: nowrap;
  }
  .track {
    width: 24px;
    height: 14px;
    padding: 2px;
    border-radius: 999px;
    background: var(--text-3);
    transition: background 120ms var(--ease);
  }
  .thumb {
    display: block;
    width: 10px;
    height: 10px;
    border-radius: 999px;
    background: var(--surface-1);
    transition: translate 120ms var(--ease);
  }
  [aria-checked='true'] .track {
    background: var(--accent);
  }
  [aria-checked='true'] .thumb {
    translate: 10px 0;
  }
</style>
