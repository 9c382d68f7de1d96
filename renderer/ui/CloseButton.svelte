<!--
  A panel's close button. If several panels are open, the Escape key closes the last one in DOM order (see
  WorkspaceShell).
-->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import IconButton from './IconButton.svelte';

  const { label, onclick }: { label: string; onclick: () => void } = $props();
</script>

<IconButton {label} {onclick} tip="{label} (Esc)" data-closes><X size={14} /></IconButton>
