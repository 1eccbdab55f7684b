import { readdirSync } from 'node:fs';
import { Failure } from '../../src/cli/command.ts';
import { importGivenFiles, readGivenFiles } from '../../src/cli/io/givenFiles.ts';
import type { Design } from '../../src/core/model/design.ts';
import { sharedPath } from '../support/shared.ts';
import { readCorpus } from './corpus.ts';
import { RUNNING_CLUSTER } from './formatSamples.ts';
import { tryImport } from './runningCluster.ts';
import { everyNth, sample } from '../support/full.ts';

export type NamedDesign = readonly [name: string, design: Design];

export const SAMPLE_FOLDERS = ['oracles/drbd/bundles', 'oracles/gluster/samples/bad'];

function imported(name: string, files: Readonly<Record<string, string>>): NamedDesign[] {
  const result = tryImport(files);
  return result.ok ? [[name, result.value.design]] : [];
}

/** The running cluster: as a whole, each file alone, and without each file. */
export function partialClusters(): readonly NamedDesign[] {
  return [
    ...imported('all files', RUNNING_CLUSTER),
    ...Object.entries(RUNNING_CLUSTER).flatMap(([name, text]) => {
      const { [name]: _, ...others } = RUNNING_CLUSTER;
      return [...imported(`only ${name}`, { [name]: text }), ...imported(`without ${name}`, others)];
    }),
  ];
}

/** The files of the corpus that can be imported. */
export function corpusDesigns(): readonly NamedDesign[] {
  return sample(readCorpus(), everyNth(24)).flatMap(({ kind, file, text }) =>
    kind.startsWith('dot') ? [] : imported(file, { input: text }),
  );
}

/** The sample folders that can be imported. */
export async function sampleDesigns(): Promise<readonly NamedDesign[]> {
  const paths = SAMPLE_FOLDERS.flatMap((folder) => readdirSync(sharedPath(folder)).map((name) => `${folder}/${name}`));
  const designs: NamedDesign[] = [];
  for (const path of sample(paths, everyNth(12))) {
    try {
      designs.push([path, importGivenFiles(await readGivenFiles([sharedPath(path)])).design]);
    } catch (error) {
      if (!(error instanceof Failure)) throw error;
    }
  }
  return designs;
}
