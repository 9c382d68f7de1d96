<!--
  Forwards the menu library's trigger props to Menu's button. Menus are created lazily, so the button is rendered
  before those props exist.
-->
<script lang="ts">
  type Given = Readonly<Record<string, unknown>>;
  const { props, ongiven }: { props: Given; ongiven: (props: Given) => void } = $props();
  $effect.pre(() => ongiven(props));
</script>
