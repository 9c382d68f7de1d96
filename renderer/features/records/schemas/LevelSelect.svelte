<!-- Selects the compatibility level of a subject, or the registry's default level. -->
<script lang="ts">
  import { compatibilityLevels, type SubjectView } from '../../../../main/contract/endpoints/schemas.ts';
  import { toDisplayableError } from '../../../engine/engine-link.ts';
  import { getPage } from '../../../state/context.ts';
  import {
    describeCompatibility,
    describeCompatibilityLevelRemoval,
    compatibilityLevelText,
  } from '../../../text/schema-words.ts';

  type Props = { subject: string | null; level: string | null; own?: SubjectView | undefined; onchanged: () => void };
  /**
   * `level` is the effective compatibility level, or null if it is unknown. `own` holds the settings of the subject
   * itself, once they are loaded.
   */
  const { subject, level, own, onchanged }: Props = $props();
  const { cluster, notices } = getPage();
  /** The value of the option that removes the subject's own compatibility level. */
  const defaultOption = 'default';
  const selectedOption = $derived(own?.level === null ? defaultOption : (level ?? ''));

  async function choose(select: HTMLSelectElement): Promise<void> {
    const before = selectedOption;
    const isKnown = subject === null || own?.level !== undefined;
    if (!(await setLevel(select.value, isKnown ? before : ''))) select.value = before;
  }

  async function describeRemovedOverride(named: string): Promise<string> {
    const rows = await cluster.bridge.request('schemas.rows', { subjects: [named] }).catch(() => []);
    return describeCompatibilityLevelRemoval(named, rows[0] ?? null);
  }

  /**
   * Sets the compatibility level. If the previous level is known, the success notice offers an undo, because one arrow
   * key press in the select is enough to change the level by accident.
   */
  async function setLevel(chosen: string, before: string): Promise<boolean> {
    const named = compatibilityLevels.find((each) => each === chosen) ?? null;
    const targetName = subject ?? 'The default level';
    try {
      await cluster.bridge.request('schemas.setLevel', { subject, level: named });
      const undoAction = before === '' ? null : { label: `Revert to ${before}`, run: () => void setLevel(before, '') };
      notices.done(
        subject !== null && named === null ? await describeRemovedOverride(subject) : `${targetName} is now ${named}.`,
        undoAction,
        `level ${targetName}`,
      );
      return true;
    } catch (error) {
      notices.refused('The compatibility level was not changed', toDisplayableError(error));
      return false;
    } finally {
      onchanged();
    }
  }
</script>

<label
  data-tip={
    level === null ? 'The registry does not allow this user to read its settings' : describeCompatibility(level)
  }
>
  {subject === null ? 'Default compatibility' : 'Compatibility'}
  <select value={selectedOption} onchange={(event) => choose(event.currentTarget)}>
    {#if level === null}<option value="" disabled>unknown</option>{/if}
    {#if own?.level !== undefined}
      <option value={defaultOption}>
        {own.level === null ? compatibilityLevelText(own, level ?? 'unknown') : 'default'}
      </option>
    {/if}
    {#each compatibilityLevels as each (each)}<option value={each}>{each}</option>{/each}
  </select>
</label>

<style>
  label {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-size: var(--size-table);
    color: var(--text-2);
  }
</style>
