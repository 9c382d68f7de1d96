<!-- The checkbox that selects a table's row for an action on several rows. -->
<script lang="ts">
  const { name, checked, onchange }: { name: string; checked: boolean; onchange: () => void } = $props();
</script>

<!-- Stop the click here, because a click on the row opens it. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<span class="mark" onclick={(event) => event.stopPropagation()}>
  <input type="checkbox" tabindex="-1" aria-label="Select {name}" {checked} {onchange} />
</span>

<style>
  .mark {
    display: grid;
    place-items: center;
    flex: 1;
    align-self: stretch;
  }
</style>
