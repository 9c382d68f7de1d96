<!-- Passes a lazily created menu's trigger props to the button, which was rendered before the menu existed. -->
<script lang="ts">
  type Given = Readonly<Record<string, unknown>>;
  const { props, ongiven }: { props: Given; ongiven: (props: Given) => void } = $props();
  $effect.pre(() => ongiven(props));
</script>
