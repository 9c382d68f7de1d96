<!--
  Passes the props of DropdownMenu.Trigger up to Menu.svelte. Menu.svelte renders its button outside the trigger, so
  that the dropdown can be mounted lazily without replacing the button.
-->
<script lang="ts">
  type TriggerProps = Readonly<Record<string, unknown>>;
  const { props, ongiven }: { props: TriggerProps; ongiven: (props: TriggerProps) => void } = $props();
  $effect.pre(() => ongiven(props));
</script>
