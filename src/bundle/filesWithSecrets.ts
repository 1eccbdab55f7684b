import { findSecrets } from '#secrets/findSecrets.ts';
import type { BundleEntry } from './files/bundleEntry.ts';
import { SECRETS_FOLDER } from './runbook/library/index.ts';

/** Files that are about secrets in Quorate's own words and code, which the scanner would mistake for settings. */
const OWN_TEXTS = new Set(['runbook/lib.sh', 'secrets/README.md']);

/** What stands for a secret: a placeholder, a variable of the shell or of Ansible, or the command that reads it on a host. */
const STAND_IN = new RegExp(String.raw`^(?:CHANGE_ME|REMOVED|\$[({a-z]|\{\{ |cat ${SECRETS_FOLDER}/)`);

/** The paths of the text files that contain one of the given secrets, or something that the import would take for a secret. */
export function filesWithSecrets(entries: readonly BundleEntry[], secrets: readonly string[]): readonly string[] {
  const words = [...new Set(secrets)].map((secret) => secret.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  const known = words.length === 0 ? undefined : new RegExp(words.join('|'));
  // Many hosts have the same files.
  const verdicts = new Map<string, boolean>();
  const looksSecret = (text: string): boolean => {
    const verdict = verdicts.get(text) ?? text.split('\n').some(hasSecret);
    verdicts.set(text, verdict);
    return verdict;
  };
  return entries
    .filter(
      ({ path, content }) =>
        typeof content === 'string' &&
        (known?.test(content) === true || (!OWN_TEXTS.has(path) && looksSecret(content))),
    )
    .map(({ path }) => path);
}

function hasSecret(line: string): boolean {
  return findSecrets(line).some(({ start, end }) => !STAND_IN.test(line.slice(start, end)));
}
