/** The target system of the runs of a release. */
export const RELEASE_OS = 'debian-13';

/** The options with which each basic template must pass before a release. The mail test needs both IMAP and SMTP. */
export const RELEASE_RUNS: Readonly<Record<string, readonly string[]>> = {
  'drbd-single-primary': ['--update'],
  'drbd-cross-link': ['--services', 'imap,smtp,database'],
  'drbd-dual-primary': ['--services', 'smtp'],
  san: ['--services', 'imap', '--ansible', '--rerun'],
  nas: ['--services', 'database'],
  glusterfs: ['--services', 'smtp'],
};
