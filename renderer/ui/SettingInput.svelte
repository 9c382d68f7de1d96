<!--
  The control for a setting's value. A one-line input silently removes line breaks, which corrupts SQL and PEM text, so
  the control becomes a text area once its value has one.
-->
<script lang="ts">
  import { tick } from 'svelte';
  import type { ControlProps } from './Field.svelte';

  type Props = ControlProps & {
    value: string;
    onchange: (value: string) => void;
    isSecret?: boolean;
    placeholder?: string;
    list?: string | undefined;
  };
  const { value, onchange, isSecret = false, list, ...attributes }: Props = $props();
  const lineBreak = /[\r\n]/;
  const rowsMax = 8;
  let area = $state<HTMLTextAreaElement>();
  /** Replacing the text area when its last line break is deleted would take the focus away. */
  let keepsArea = $state(false);

  async function paste(event: ClipboardEvent & { currentTarget: HTMLInputElement }): Promise<void> {
    const text = event.clipboardData?.getData('text/plain') ?? '';
    // A line break at the end of a single line was most likely copied by accident.
    if (!lineBreak.test(text.trim())) return;
    event.preventDefault();
    const { selectionStart, selectionEnd } = event.currentTarget;
    const head = value.slice(0, selectionStart ?? 0) + text.replaceAll('\r\n', '\n');
    onchange(head + value.slice(selectionEnd ?? 0));
    await tick();
    area?.focus();
    area?.setSelectionRange(head.length, head.length);
  }

  function editLines(text: string): void {
    keepsArea = true;
    // A text area reports every line break as a line feed.
    onchange(value.includes('\r\n') ? text.replaceAll('\n', '\r\n') : text);
  }
</script>

{#if keepsArea || lineBreak.test(value)}
  <textarea
    {...attributes}
    bind:this={area}
    class={['mono', { secret: isSecret }]}
    rows={Math.min(rowsMax, value.split('\n').length)}
    value={value.replaceAll('\r\n', '\n')}
    oninput={(event) => editLines(event.currentTarget.value)}
    spellcheck="false"
    autocomplete="off"
  ></textarea>
{:else}
  <input
    {...attributes}
    class="mono"
    type={isSecret ? 'password' : 'text'}
    {value}
    {list}
    oninput={(event) => onchange(event.currentTarget.value)}
    onpaste={(event) => void paste(event)}
    spellcheck="false"
    autocomplete={isSecret ? 'new-password' : 'off'}
  />
{/if}

<style>
  .secret {
    -webkit-text-security: disc;
  }
</style>
