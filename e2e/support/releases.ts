import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const RELEASED = join(import.meta.dirname, '../../tests/fixtures/released');

/** The design from which each release's links and images were made. */
export const LINKED_DESIGN = 'templates/glusterfs.quorate.json';

/** The SVG exports that are not named after their design. */
const DRAWN_FROM: Readonly<Record<string, string>> = { 'recovery-site.svg': 'drbd-recovery-site.quorate.json' };

/** The files that one release wrote. */
export interface Release {
  readonly name: string;
  readonly folder: string;
  /** Paths of all its files, relative to the folder. */
  readonly files: readonly string[];
  /** Those that are designs. */
  readonly designs: readonly string[];
  read(this: void, path: string): string;
  /** The design file that a file is, or from which an image was made. */
  designIn(this: void, path: string): string;
}

export const releases: readonly Release[] = readdirSync(RELEASED, { withFileTypes: true })
  .filter((entry) => entry.isDirectory())
  .map(({ name }) => {
    const folder = join(RELEASED, name);
    const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((path) =>
      statSync(join(folder, path)).isFile(),
    );
    const read = (path: string): string => readFileSync(join(folder, path), 'utf8');
    return {
      name,
      folder,
      files,
      designs: files.filter((path) => path.endsWith('.quorate.json')).sort(),
      read,
      designIn: (path) => {
        const design = DRAWN_FROM[path] ?? path.replace(/\.(?:svg|png)$/, '.quorate.json');
        return read(files.includes(design) ? design : `templates/${design}`);
      },
    };
  });

/** The releases that have this file. A release has no files in the formats that it left unchanged. */
export function releasesWith(path: string): readonly Release[] {
  const found = releases.filter(({ files }) => files.includes(path));
  if (found.length === 0) throw new Error(`No release has ${path}.`);
  return found;
}

/** The releases that left links, backups and the database unchanged, and have exports instead. */
export const releasesWithExports = releases.filter(({ files }) => !files.includes('backup.json'));

/** The content of a design file. Left out: format versions, which a migration may raise, and the page's schema address. */
export function contentOf(text: string): unknown {
  return { ...(JSON.parse(text) as object), versions: undefined, $schema: undefined };
}
