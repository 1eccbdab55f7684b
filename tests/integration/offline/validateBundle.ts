import type { Design } from '../../../src/core/model/design.ts';
import { engine } from '../../../src/engine/engine.ts';
import { generator } from '../../../src/engine/generator.ts';
import { withFolderUntil, writeTextsTo } from '../../support/writeBundle.ts';
import { filesLike, type BundleFile, type Complaint, type OfflineValidator } from './offlineValidator.ts';

/** A complaint with the judge that made it. */
export interface Verdict extends Complaint {
  readonly judge: string;
}

/** All files of the design's bundle but the picture, which no tool of a host reads. */
export function bundleFiles(design: Design): readonly BundleFile[] {
  const options = { images: {} };
  const made = generator.bundle(engine.analyze(design), options);
  if (!made.ok) throw new Error(made.error.message);
  return made.value.entries.flatMap(({ path, content, executable }) =>
    typeof content === 'string' ? [{ path, text: content, executable }] : [],
  );
}

/** What the judges that have something to judge say against the files; all at once, so that they share the hosts. */
export async function validateFiles(
  files: readonly BundleFile[],
  judges: readonly OfflineValidator[],
): Promise<readonly Verdict[]> {
  return withFolderUntil(async (folder) => {
    writeTextsTo(folder, files);
    const said = await Promise.all(
      judges
        .filter((judge) => judge.appliesTo(files))
        .map(async (judge) => {
          const complaints = await validateOnce(judge, folder, files);
          return complaints.map((complaint) => ({ judge: judge.id, ...complaint }));
        }),
    );
    return said.flat();
  });
}

const results = new Map<string, Promise<readonly Complaint[]>>();

function validateOnce(validator: OfflineValidator, folder: string, files: readonly BundleFile[]) {
  if (!validator.reads) return validator.judge(folder, files);
  const key = JSON.stringify([validator.id, filesLike(files, validator.reads)]);
  if (!results.has(key)) results.set(key, validator.judge(folder, files));
  return results.get(key)!;
}
