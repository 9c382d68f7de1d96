export function generateEsmWrapper(source: string): string;
