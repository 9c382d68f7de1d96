<!-- The library's search box and the buttons that add a drill, for the page's head. -->
<script lang="ts">
  import { getPage } from '../../../state/context.ts';
  import { readFileAsText } from '../../../text/read-text.ts';
  import Button from '../../../ui/Button.svelte';
  import SearchBox from '../../../ui/SearchBox.svelte';
  import NewDrillMenu from '../drafts/NewDrillMenu.svelte';
  import { openChosenFile } from '../drafts/open-drill.ts';

  const page = getPage();
  const { router } = page;
  let fileInput = $state<HTMLInputElement>();

  async function openFile(): Promise<void> {
    const file = fileInput?.files?.[0];
    if (!file || !fileInput) return;
    fileInput.value = '';
    openChosenFile(page, file, await readFileAsText(file));
  }
</script>

<SearchBox label="Search drills" value={router.query('q')} width={240} oninput={(q) => router.setQuery({ q })} />
<Button look="quiet" tip="You can also drop a drill file anywhere" onclick={() => fileInput?.click()}>
  Open a file…
</Button>
<input bind:this={fileInput} type="file" accept=".yaml,.yml" hidden onchange={() => void openFile()} />
<NewDrillMenu />
