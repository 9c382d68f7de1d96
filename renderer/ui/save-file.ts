// Saves text or bytes as a browser download. Nothing leaves this computer.

export function saveFile(name: string, type: string, text: string): void {
  saveBlob(name, new Blob([text], { type }));
}

export function saveBlob(name: string, blob: Blob): void {
  const url = URL.createObjectURL(blob);
  startDownload(url, name);
  URL.revokeObjectURL(url);
}

/** Without `name`, the server names the file. */
export function startDownload(url: string, name = ''): void {
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
}
