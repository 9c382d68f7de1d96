<!-- The saved and recent queries of a topic, and the dialog that saves the current one. -->
<script lang="ts">
  import Bookmark from '@lucide/svelte/icons/bookmark';
  import History from '@lucide/svelte/icons/history';
  import { getPage } from '../../../state/context.ts';
  import type { RouteQuery } from '../../../state/route.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import DialogForm from '../../../ui/DialogForm.svelte';
  import Field from '../../../ui/Field.svelte';
  import Menu, { type MenuItem } from '../../../ui/Menu.svelte';
  import { BrowsingPreferences, type SavedQuery } from './browser-memory.ts';
  import { formatFilterLabel, isSameQuery, startPositionLabel, withoutSelectedRecord } from './query-history.ts';

  const { topic }: { topic: string } = $props();
  const { router, clusterPreferences, notices } = getPage();
  const browsingPreferences = new BrowsingPreferences(clusterPreferences);
  const current = $derived(withoutSelectedRecord(router.route.query));
  const saved = $derived(browsingPreferences.savedQueries(topic));
  let isSaving = $state(false);
  let name = $state('');
  const isNameTaken = $derived(saved.some((other) => other.name === name.trim()));

  function run(query: RouteQuery): void {
    router.go('messages', [topic]);
    router.setQuery(query);
  }

  function remove(entry: SavedQuery): void {
    // Capture `topic` in a local, because the user can click Undo after this component is destroyed.
    const owner = topic;
    browsingPreferences.saveQuery(owner, entry.name, null);
    notices.done(`Deleted the query “${entry.name}”`, {
      label: 'Undo',
      run: () => browsingPreferences.saveQuery(owner, entry.name, entry.query),
    });
  }

  const items = $derived.by((): readonly MenuItem[] => {
    const { recent } = browsingPreferences.visitOf(topic);
    const entry = (label: string, query: RouteQuery, icon: typeof Bookmark): MenuItem => ({
      kind: 'action',
      label,
      icon,
      hint: startPositionLabel(query),
      run: () => run(query),
    });
    const commands: MenuItem[] = [
      {
        kind: 'action',
        label: 'Save this query…',
        blocked: router.isChosen('where') ? null : 'apply or remove the link’s filter first',
        run() {
          name = formatFilterLabel(current);
          isSaving = true;
        },
      },
      ...saved
        .filter(({ query }) => isSameQuery(query, current))
        .map((one): MenuItem => ({ kind: 'action', label: `Delete “${one.name}”`, run: () => remove(one) })),
    ];
    if (recent.length > 0) {
      commands.push({
        kind: 'action',
        label: 'Clear recent queries',
        run: () => browsingPreferences.clearRecent(topic),
      });
    }
    return [
      saved.map((one) => entry(one.name, one.query, Bookmark)),
      recent.map((query) => entry(formatFilterLabel(query), query, History)),
      commands,
    ]
      .filter((group) => group.length > 0)
      .flatMap((group, index): MenuItem[] => (index === 0 ? group : [{ kind: 'separator' }, ...group]));
  });
</script>

<Menu heading="Saved and recent queries" {items}>
  {#snippet trigger({ props })}
    <Button {...props} size="small"><Bookmark size={13} /> Queries</Button>
  {/snippet}
</Menu>
<Dialog
  bind:open={isSaving}
  title="Save query"
  description="Saves the start position, partition, filters and decoders for {topic}."
>
  <DialogForm
    submit={isNameTaken ? 'Replace query' : 'Save query'}
    disabled={name.trim() === ''}
    onclose={() => (isSaving = false)}
    onsubmit={() => {
      browsingPreferences.saveQuery(topic, name.trim(), current);
      isSaving = false;
    }}
  >
    <Field label="Name">
      {#snippet control(props)}
        <input {...props} type="text" maxlength="64" autocomplete="off" bind:value={name} />
      {/snippet}
    </Field>
  </DialogForm>
</Dialog>
