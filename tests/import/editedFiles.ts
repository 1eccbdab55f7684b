import { RUNNING_CLUSTER } from './formatSamples.ts';

/** For each file: its new text, replacements in its text, or null to leave it out. */
export type FileEdits = Readonly<Record<string, string | null | readonly (readonly [string, string])[]>>;

export function editedFiles(edits: FileEdits = {}, base = RUNNING_CLUSTER): Record<string, string> {
  const files = { ...base };
  for (const [name, edit] of Object.entries(edits)) {
    if (edit === null) delete files[name];
    else if (typeof edit === 'string') files[name] = edit;
    else {
      for (const [from, to] of edit) {
        if (!files[name]?.includes(from)) throw new Error(`${name} does not contain ${from}`);
        files[name] = files[name].replace(from, to);
      }
    }
  }
  return files;
}
