export function downloadElectron(root: string): Promise<string | null>;
