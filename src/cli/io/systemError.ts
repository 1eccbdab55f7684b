const REASONS: Readonly<Record<string, string>> = {
  EACCES: 'permission denied.',
  EDQUOT: 'the disk quota is exceeded.',
  EEXIST: 'it exists and is not a folder.',
  EFBIG: 'the file size limit is exceeded.',
  EISDIR: 'it is a folder.',
  ELOOP: 'too many levels of symbolic links.',
  ENAMETOOLONG: 'the name is too long.',
  ENOENT: 'no such file or folder.',
  ENOSPC: 'the disk is full.',
  ENOTDIR: 'a part of the path is not a folder.',
  ENOTEMPTY: 'the folder is not empty.',
  EPERM: 'permission denied.',
  EROFS: 'the filesystem is read-only.',
};

/** The errno name of a failed system call, such as `ENOENT`; empty for other errors. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

/** The cause of a failed system call, without its code and the name of the call. */
export function reasonOf(error: unknown): string {
  return REASONS[codeOf(error)] ?? (error instanceof Error ? error.message : String(error));
}

/** An error as a system call would throw it. */
export function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}
