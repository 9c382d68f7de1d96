// Addresses at which a cloud machine tells whoever asks who it is, with credentials. Nothing here asks there. Pure.

/** Link-local addresses, those of metadata services beside them, and the names they are known by. */
export function isMetadataAddress(host: string): boolean {
  const address = host
    .toLowerCase()
    .replaceAll(/^\[|\]$|\.$/g, '')
    .replace(/^::ffff:/, '');
  if (/^169\.254\.\d+\.\d+$/.test(address) || address === '100.100.100.200') return true;
  if (/^fe[89ab][0-9a-f]:/.test(address) || /^fd00:ec2:/.test(address)) return true;
  return /^metadata(?:\.google\.internal|\.goog)?$/.test(address);
}
