import { createTwoFilesPatch, FILE_HEADERS_ONLY } from 'diff';

/** The difference between two versions of a file, without a final line break. */
export function unifiedDiff(name: string, before: string, after: string): string {
  return createTwoFilesPatch(name, name, before, after, undefined, undefined, {
    context: 3,
    headerOptions: FILE_HEADERS_ONLY,
  }).replace(/\n$/, '');
}
