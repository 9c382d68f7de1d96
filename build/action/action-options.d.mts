export function splitActionOptions(text: string): string[];
