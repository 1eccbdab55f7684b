import { patchElement } from '../../src/core/edits/edit.ts';
import { waiverKey, type Design } from '../../src/core/model/design.ts';
import { importConfig, type ConfigImport } from '../../src/engine/importConfig.ts';
import { sequentialIds } from '../../src/core/edits/sequentialIds.ts';
import { UNKNOWN_VALUE_RULE } from '../../src/core/model/unknownFields.ts';
import { engine } from '../../src/engine/engine.ts';
import { editedFiles, type FileEdits } from './editedFiles.ts';

export function tryImport(files: Readonly<Record<string, string>>): ReturnType<typeof importConfig> {
  return importConfig(
    Object.entries(files).map(([name, text]) => ({ name, text })),
    { newId: sequentialIds() },
  );
}

export function importFiles(files: Readonly<Record<string, string>>): ConfigImport {
  const result = tryImport(files);
  if (!result.ok) throw new Error(JSON.stringify(result.error));
  return result.value;
}

export function importedCluster(edits: FileEdits = {}): Design {
  return importFiles(editedFiles(edits)).design;
}

/** Edits of crm.txt that make the filesystem a clone with GFS2. */
export const AS_GFS2 = [
  ['fstype=xfs', 'fstype=gfs2'],
  [
    'group g_db fs vip db',
    'group g_db vip db\nclone c_fs fs meta interleave=true\norder fs_after_data Mandatory: ms_data:promote c_fs:start\ncolocation fs_on_data inf: c_fs ms_data:Master',
  ],
] as const;

/** The edit that adds the lock manager for it. */
export const WITH_DLM = [
  'property ',
  'primitive dlm ocf:pacemaker:controld\nclone c_dlm dlm meta interleave=true\norder locks Mandatory: c_dlm c_fs\nproperty ',
] as const;

/** Enters the values of the running cluster that a bundle needs, and accepts the other placeholders. */
export function completed(imported: Design): Design {
  const ofType = (type: string) => Object.values(imported.elements).filter((element) => element.type === type);
  let design = imported;
  for (const [at, { id }] of ofType('network').slice(0, 2).entries())
    design = patchElement(design, id, { cidr: `10.${at + 1}.0.0/24` });
  for (const [at, { id }] of ofType('address').slice(-2).entries())
    design = patchElement(design, id, { ip: `192.0.2.${at + 1}` });
  design = engine.setTargetOs('debian-12')(design, () => 'unused');
  const waivers = Object.keys(design.elements).map((elementId) => [
    waiverKey(UNKNOWN_VALUE_RULE, elementId),
    { ruleId: UNKNOWN_VALUE_RULE, elementId, reason: 'Accepted.' },
  ]);
  return { ...design, waivers: Object.fromEntries(waivers) };
}
