/**
 * The TLS files. Volumes specify them explicitly, because the default varies by package (Debian's GlusterFS 10.3:
 * /usr/lib/ssl).
 */
export const CERTIFICATE_FILES = {
  certificate: '/etc/ssl/glusterfs.pem',
  key: '/etc/ssl/glusterfs.key',
  authorities: '/etc/ssl/glusterfs.ca',
} as const;

/**
 * Bash that exits if a file is missing, because a TLS brick would not start (Gluster docs, Setting up GlusterFS with
 * SSL/TLS).
 */
export const NEED_CERTIFICATES = `
for file in ${Object.values(CERTIFICATE_FILES).join(' ')}; do
  [ -s "$file" ] || { echo "$file is required for TLS but is missing" >&2; exit 1; }
done`;
