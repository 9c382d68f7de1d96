export function extractReleaseNotes(changelog: string, version: string): string;
