import type { BundleFile } from '../integration/offline/offlineValidator.ts';
import { bundleFiles } from '../integration/offline/validateBundle.ts';
import type { Variant } from './variant.ts';

const generated = new Map<string, readonly BundleFile[]>();

/** The files of a variant's bundle, generated once per test process. */
export function variantBundle({ id, design }: Variant): readonly BundleFile[] {
  const files = generated.get(id) ?? bundleFiles(design());
  generated.set(id, files);
  return files;
}
