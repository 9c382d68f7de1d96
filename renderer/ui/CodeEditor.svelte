<!-- An editor for JSON, YAML or plain text. CodeMirror is loaded on demand. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { CodeEditorHandle, EditorLanguage, EditorDiagnostic } from './code-editor.ts';
  import type { EditorCompleter } from './editor-completions.ts';

  type Props = {
    text: string;
    language: EditorLanguage;
    label: string;
    hint?: string;
    height?: number | 'fill';
    numbered?: boolean;
    readOnly?: boolean;
    check?: (text: string) => readonly EditorDiagnostic[] | Promise<readonly EditorDiagnostic[]>;
    complete?: EditorCompleter;
  };
  let {
    text = $bindable(),
    language,
    label,
    hint = '',
    height = 120,
    numbered = false,
    readOnly = false,
    check,
    complete,
  }: Props = $props();
  let host = $state<HTMLElement>();
  let editor: CodeEditorHandle | null = null;

  $effect(() => {
    const element = host;
    const options = { language, label, hint, numbered, readOnly, check: check ?? null, complete: complete ?? null };
    if (!element) return;
    let ended = false;
    void import('./code-editor.ts').then(({ createEditor }) => {
      if (ended) return;
      editor = createEditor(element, { ...options, text: untrack(() => text), onchange: (next) => (text = next) });
    });
    return () => {
      ended = true;
      editor?.destroy();
      editor = null;
    };
  });
  $effect(() => {
    // Read `text` first. `editor?.setText(text)` would skip the read while the editor is loading, and the effect would
    // not track it.
    const next = text;
    editor?.setText(next);
  });
</script>

<div
  class={['editor', { fill: height === 'fill' }]}
  style:height={height === 'fill' ? undefined : `${height}px`}
  bind:this={host}
></div>

<style>
  .editor {
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-control);
    background: var(--surface-2);
    overflow: hidden;
    min-width: 0;
  }
  .editor:focus-within {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
  }
  .fill {
    flex: 1;
    min-height: 0;
  }
</style>
