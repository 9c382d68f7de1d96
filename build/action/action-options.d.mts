export function optionsIn(text: string): string[];
