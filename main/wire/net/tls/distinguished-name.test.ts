// Compares distinguished names with those that Java 21 prints for the same certificates, which were made with OpenSSL.

import { expect, it } from 'vitest';
import { DerError } from './der.ts';
import { readCertificateSubject } from './distinguished-name.ts';

/**
 * Each entry holds the name that Java's `getSubjectX500Principal().getName()` returns, and the certificate in Base64.
 */
const javaNames: readonly (readonly [string, string])[] = [
  [
    'CN=alice,OU=Ops,O=Acme\\, Inc,L=Mitte,ST=Berlin,C=DE',
    'MIICFTCCAbugAwIBAgIUYIP4n96dhKt6YIeDkWqKtURwZ8EwCgYIKoZIzj0EAwIwYDELMAkGA1UEBhMCREUxDzANBgNVBAgMBkJlcmxpbjEOMAwGA1UEBwwFTWl0dGUxEjAQBgNVBAoMCUFjbWUsIEluYzEMMAoGA1UECwwDT3BzMQ4wDAYDVQQDDAVhbGljZTAeFw0yNjEyMDExNjE5NTRaFw0zNjExMjgxNjE5NTRaMGAxCzAJBgNVBAYTAkRFMQ8wDQYDVQQIDAZCZXJsaW4xDjAMBgNVBAcMBU1pdHRlMRIwEAYDVQQKDAlBY21lLCBJbmMxDDAKBgNVBAsMA09wczEOMAwGA1UEAwwFYWxpY2UwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATaMej9f63HfDSKyYwXhqktL/0fZpf3pIlBDVqFvxYR96W5380dv3wNeYAqlYKNaZD7lRymzHhzELujHvvZdcZ5o1MwUTAdBgNVHQ4EFgQUIieRNfSTlLrEH3sCDfMoc0Bd2zIwHwYDVR0jBBgwFoAUIieRNfSTlLrEH3sCDfMoc0Bd2zIwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiEAnVn0ub+rsGsr01ZdAEgRaTnmZ916hNMqowretqLKuh4CIARpST+NFAC1ZjazlGR+9Yem+C1RNBvCWbJWBi7cjYbI',
  ],
  [
    'CN=bob+UID=u1,DC=example,DC=org',
    'MIIB8jCCAZegAwIBAgIUaJEdFCjdCDlBvLu38jPp/quXtAUwCgYIKoZIzj0EAwIwTjETMBEGCgmSJomT8ixkARkWA29yZzEXMBUGCgmSJomT8ixkARkWB2V4YW1wbGUxHjAKBgNVBAMMA2JvYjAQBgoJkiaJk/IsZAEBDAJ1MTAeFw0yNjEyMDExNjE5NTRaFw0zNjExMjgxNjE5NTRaME4xEzARBgoJkiaJk/IsZAEZFgNvcmcxFzAVBgoJkiaJk/IsZAEZFgdleGFtcGxlMR4wCgYDVQQDDANib2IwEAYKCZImiZPyLGQBAQwCdTEwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATaMej9f63HfDSKyYwXhqktL/0fZpf3pIlBDVqFvxYR96W5380dv3wNeYAqlYKNaZD7lRymzHhzELujHvvZdcZ5o1MwUTAdBgNVHQ4EFgQUIieRNfSTlLrEH3sCDfMoc0Bd2zIwHwYDVR0jBBgwFoAUIieRNfSTlLrEH3sCDfMoc0Bd2zIwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNJADBGAiEAxJ1LPVuas3NwD1fQiPHmYH4p+Hu7hTeKyxgfXjQWcd4CIQDWAtQv2g2VzG7HZrj96nHwMQkkYp7x6+VS9JgXanQ33A==',
  ],
  [
    'CN=\\#hash,O=\\ lead trail\\ ',
    'MIIBozCCAUmgAwIBAgIUDYGQO+3Kf1YougxNMDNpxAgViTAwCgYIKoZIzj0EAwIwJzEVMBMGA1UECgwMIGxlYWQgdHJhaWwgMQ4wDAYDVQQDDAUjaGFzaDAeFw0yNjEyMDExNjE5NTRaFw0zNjExMjgxNjE5NTRaMCcxFTATBgNVBAoMDCBsZWFkIHRyYWlsIDEOMAwGA1UEAwwFI2hhc2gwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATaMej9f63HfDSKyYwXhqktL/0fZpf3pIlBDVqFvxYR96W5380dv3wNeYAqlYKNaZD7lRymzHhzELujHvvZdcZ5o1MwUTAdBgNVHQ4EFgQUIieRNfSTlLrEH3sCDfMoc0Bd2zIwHwYDVR0jBBgwFoAUIieRNfSTlLrEH3sCDfMoc0Bd2zIwDwYDVR0TAQH/BAUwAwEB/zAKBggqhkjOPQQDAgNIADBFAiEAnUwotTrCk6Gz0tm7ANh8XpVDDytS+dz14C9W+f36zzkCIEtTxH+p0tJ2RkrDJGu61TtG1fczCS6UyUMN09lkiq3b',
  ],
  [
    'CN=ümläut ☃,O=quo\\"te\\;\\<x\\>\\\\back',
    'MIIBuDCCAV2gAwIBAgIUJaDGZIGVJJYkIF/RyQ5aLjtvSVUwCgYIKoZIzj0EAwIwMTEYMBYGA1UECgwPcXVvInRlOzx4PlxiYWNrMRUwEwYDVQQDDAzDvG1sw6R1dCDimIMwHhcNMjYxMjAxMTYxOTU0WhcNMzYxMTI4MTYxOTU0WjAxMRgwFgYDVQQKDA9xdW8idGU7PHg+XGJhY2sxFTATBgNVBAMMDMO8bWzDpHV0IOKYgzBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABNox6P1/rcd8NIrJjBeGqS0v/R9ml/ekiUENWoW/FhH3pbnfzR2/fA15gCqVgo1pkPuVHKbMeHMQu6Me+9l1xnmjUzBRMB0GA1UdDgQWBBQiJ5E19JOUusQfewIN8yhzQF3bMjAfBgNVHSMEGDAWgBQiJ5E19JOUusQfewIN8yhzQF3bMjAPBgNVHRMBAf8EBTADAQH/MAoGCCqGSM49BAMCA0kAMEYCIQDL67/rldd9W20HBm8z1plWiZNc6ZOdV/NbHzMXZYQvgwIhAM3q4v5RYMPjohBPEfUBnXjg9kCTqItpxKThRzwua9wV',
  ],
  [
    'CN=a\\=b\\+c,2.5.4.4=#0c02426f,2.5.4.42=#0c02416c,2.5.4.12=#0c024472,2.5.4.5=#13023132',
    'MIIB3TCCAYOgAwIBAgIUacwDd6BRBPsX1ivQlRArOzySvKYwCgYIKoZIzj0EAwIwRDELMAkGA1UEBRMCMTIxCzAJBgNVBAwMAkRyMQswCQYDVQQqDAJBbDELMAkGA1UEBAwCQm8xDjAMBgNVBAMMBWE9YitjMB4XDTI2MTIwMTE2MTk1NFoXDTM2MTEyODE2MTk1NFowRDELMAkGA1UEBRMCMTIxCzAJBgNVBAwMAkRyMQswCQYDVQQqDAJBbDELMAkGA1UEBAwCQm8xDjAMBgNVBAMMBWE9YitjMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE2jHo/X+tx3w0ismMF4apLS/9H2aX96SJQQ1ahb8WEfelud/NHb98DXmAKpWCjWmQ+5Ucpsx4cxC7ox772XXGeaNTMFEwHQYDVR0OBBYEFCInkTX0k5S6xB97Ag3zKHNAXdsyMB8GA1UdIwQYMBaAFCInkTX0k5S6xB97Ag3zKHNAXdsyMA8GA1UdEwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSAAwRQIhAOlI3KGKo63JKZFF/C/NNCnc8c9cPtD0ughOG92mI+9qAiBQhx0gOJ0ka0ohjUrVCeXt9IYzDStaXZzOCa0nGQ1fww==',
  ],
  [
    'CN=\\00b\\00m\\00p\\00s\\00t\\00r\\00�\\00m',
    'MIIBMDCB1wIUNuTbcR+RxJuPbi1yPZgzdaLHTgcwCgYIKoZIzj0EAwIwGzEZMBcGA1UEAx4QAGIAbQBwAHMAdAByAPYAbTAeFw0yNjEyMDExNjE5NTRaFw0zNjExMjgxNjE5NTRaMBsxGTAXBgNVBAMeEABiAG0AcABzAHQAcgD2AG0wWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAATaMej9f63HfDSKyYwXhqktL/0fZpf3pIlBDVqFvxYR96W5380dv3wNeYAqlYKNaZD7lRymzHhzELujHvvZdcZ5MAoGCCqGSM49BAMCA0gAMEUCIQDHnLnktsXYA4tJA6Wkdq6e67lXf/KEltI5ltn/vKKbggIgTHLJ8vmCoRAy0fJS6hvXuoxLJlqx5a/wbFT0JvsCSHo=',
  ],
];

it.each(javaNames)('readCertificateSubject formats %s as Java does', (name, certificate) => {
  expect(readCertificateSubject(Buffer.from(certificate, 'base64'))).toBe(name);
});

it('readCertificateSubject throws DerError for a certificate truncated at any length', () => {
  const certificate = Buffer.from(javaNames[0]?.[1] ?? '', 'base64');
  for (let length = 0; length < certificate.length; length++) {
    expect(() => readCertificateSubject(certificate.subarray(0, length))).toThrow(DerError);
  }
});
