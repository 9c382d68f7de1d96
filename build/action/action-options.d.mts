export function splitOptions(text: string): string[];
