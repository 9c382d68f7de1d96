// Recognizes cloud instance metadata endpoints, which hand out the machine's credentials to any caller. Highwater's
// HTTP client refuses to contact them.

/** Matches link-local addresses, other known metadata service addresses, and their host names. */
export function isCloudMetadataAddress(host: string): boolean {
  const address = host
    .toLowerCase()
    .replaceAll(/^\[|\]$|\.$/g, '')
    .replace(/^::ffff:([\da-f]{1,4}):([\da-f]{1,4})$/, (_all, high: string, low: string) => dottedQuad(high, low))
    .replace(/^::ffff:/, '');
  if (/^169\.254\.\d+\.\d+$/.test(address) || address === '100.100.100.200') return true;
  if (/^fe[89ab][0-9a-f]:/.test(address) || /^fd00:ec2:/.test(address)) return true;
  return /^metadata(?:\.google\.internal|\.goog)?$/.test(address);
}

/** Converts two IPv6 groups to dotted form. `URL` normalizes the IPv4-mapped `::ffff:10.0.0.1` to `::ffff:a00:1`. */
function dottedQuad(high: string, low: string): string {
  return Buffer.from(high.padStart(4, '0') + low.padStart(4, '0'), 'hex').join('.');
}
