// Formats the changes made by a start. They are printed when the cluster is ready.

const changesShownMax = 12;

export function formatChangeLines(changes: readonly string[], hasProject: boolean): string[] {
  if (changes.length === 0 && !hasProject) return [];
  const label = hasProject ? 'project' : 'changes';
  const omittedCount = changes.length - changesShownMax;
  const shown =
    omittedCount > 0 ? [...changes.slice(0, changesShownMax), `… and ${omittedCount} more changes`] : changes;
  return (shown.length === 0 ? ['no changes'] : shown).map(
    (line, index) => `  ${index === 0 ? label : '       '}    ${line}`,
  );
}
