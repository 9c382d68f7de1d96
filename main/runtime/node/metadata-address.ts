// Recognizes cloud instance metadata endpoints, which hand out the machine's credentials to any caller. Highwater's
// HTTP client refuses to contact them.

/** Matches link-local addresses, other known metadata service addresses, and their host names. */
export function isCloudMetadataAddress(host: string): boolean {
  const address = host
    .toLowerCase()
    .replaceAll(/^\[|\]$|\.$/g, '')
    .replace(/^::ffff:/, '');
  if (/^169\.254\.\d+\.\d+$/.test(address) || address === '100.100.100.200') return true;
  if (/^fe[89ab][0-9a-f]:/.test(address) || /^fd00:ec2:/.test(address)) return true;
  return /^metadata(?:\.google\.internal|\.goog)?$/.test(address);
}
