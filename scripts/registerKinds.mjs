// Writes the lists in src/kinds from src/kinds/registry.json. There is one list for each part of a kind, so that the app can load the
// parts separately.
//
// The order of the registry decides which kind is asked first, and the last kind in a design names its DOT graph. Imports run by
// `importRank`, because storage is imported before the storage that can be on top of it.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const byImportRank = (kinds) => kinds.toSorted((a, b) => a.importRank - b.importRank);

/** `entry` is the file of a kind that exports `member`; by default, the member has the id of the kind. */
const LISTS = [
  {
    file: 'index.ts',
    entry: 'index.ts',
    name: 'kinds',
    type: 'readonly Kind[]',
    from: './contract/kind',
    isRequired: true,
  },
  {
    file: 'versions.ts',
    entry: 'model/version.ts',
    member: 'version',
    name: 'versions',
    type: 'Readonly<Record<string, number>>',
    isRequired: true,
  },
  {
    file: 'generators.ts',
    entry: 'generate/index.ts',
    member: 'generator',
    name: 'generators',
    type: 'readonly KindGenerator[]',
    from: './contract/kindGenerator',
  },
  {
    file: 'resilience.ts',
    entry: 'resilience/index.ts',
    member: 'resilience',
    name: 'resilienceOfKinds',
    type: 'readonly KindResilience[]',
    from: './contract/kindResilience',
  },
  {
    file: 'explainers.ts',
    entry: 'explain/index.ts',
    member: 'explainer',
    name: 'explainers',
    type: 'readonly KindExplainer[]',
    from: './contract/kindExplainer',
  },
  {
    file: 'importers.ts',
    entry: 'import/index.ts',
    member: 'importer',
    name: 'importers',
    type: 'readonly KindImporter[]',
    from: './contract/kindImporter',
    order: byImportRank,
    also: "export { createNetworkPlanner } from './common/import/index.ts';",
  },
  {
    file: 'configImporters.ts',
    entry: 'import/config/index.ts',
    member: 'configImporter',
    name: 'configImporters',
    order: byImportRank,
    also: "export { createContext } from './common/import/config/index.ts';",
  },
];

/** The text of each list, by its file name in `folder`. */
export function kindLists(folder) {
  const registry = JSON.parse(readFileSync(join(folder, 'registry.json'), 'utf8'));
  return new Map(LISTS.map((list) => [list.file, printList(list, registry, folder)]));
}

function printList({ entry, member, name, type, from, order = (kinds) => kinds, isRequired, also }, registry, folder) {
  const ids = order(registry)
    .map(({ id }) => id)
    .filter((id) => {
      const exists = existsSync(join(folder, id, entry));
      if (!exists && isRequired) throw new Error(`src/kinds/${id}/${entry} is missing.`);
      return exists;
    });
  const typeName = /(\w+)\[\]/.exec(type ?? '')?.[1];
  const [open, close] = type?.startsWith('Readonly<') ? '{}' : '[]';
  return [
    '// Generated from registry.json by `npm run kinds`.',
    ...(from ? [`import type { ${typeName} } from '${from}.ts';`] : []),
    ...ids.map((id) => `import { ${member ? `${member} as ${id}` : id} } from './${id}/${entry}';`),
    '',
    ...(also ? [also, ''] : []),
    '// prettier-ignore',
    `export const ${name}${type ? `: ${type}` : ''} = ${open}${ids.join(', ')}${close};`,
    '',
  ].join('\n');
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const folder = fileURLToPath(new URL('../src/kinds', import.meta.url));
  for (const [file, text] of kindLists(folder)) writeFileSync(join(folder, file), text);
}
