import { existsSync, readFileSync } from 'node:fs';
import { sharedPath } from '../support/shared.ts';

/** The kinds of the corpus that are in a format of the import. */
export const CORPUS_KINDS = [
  'drbd',
  'cib',
  'crmsh',
  'pcs-text',
  'corosync',
  'gluster',
  'gluster-cmd',
  'fstab',
  'exports',
  'multipath',
  'multipath-ll',
  'lsblk',
];

export interface CorpusFile {
  readonly kind: string;
  readonly file: string;
  readonly text: string;
  /** The verdict of the real tool. For DRBD, that of any version. */
  readonly verdict: 'yes' | 'no' | 'na';
}

/** The files of the corpus, read in place. */
export function readCorpus(): readonly CorpusFile[] {
  const rows = readFileSync(sharedPath('corpora/INDEX.tsv'), 'utf8').trim().split('\n').slice(1);
  return rows.map((row) => {
    const [kind = '', file = '', , , , , , , accepted, truth = ''] = row.split('\t');
    const verdict = /8\.[34]:ok/.test(truth) ? 'yes' : (accepted as CorpusFile['verdict']);
    return { kind, file, verdict, text: readFileSync(sharedPath('corpora', file), 'utf8') };
  });
}

/** What a real tool printed for a file, if it is recorded. */
export function truthOf({ file }: CorpusFile, ending: string): string | undefined {
  const path = sharedPath('corpora/truth', `${file}.${ending}`);
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}
