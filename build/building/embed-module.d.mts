export function embedModule(source: string): string;
