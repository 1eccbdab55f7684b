import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MAX_DESIGNS } from '../../src/app/features/saved-designs/backupFile.ts';
import { MAX_JSON_DEPTH } from '../../src/core/model/jsonError.ts';
import { MAX_COORDINATE } from '../../src/core/model/design.ts';
import { MAX_DESIGN_LENGTH } from '../../src/core/model/loadDesign.ts';
import { MAX_NAME_LENGTH, MAX_NOTE_LENGTH } from '../../src/core/model/nameLength.ts';
import { MAX_PNG_SIDE } from '../../src/diagram/image/pngSize.ts';
import { MAX_DOT_DEPTH } from '../../src/formats/dot/parseDot.ts';
import { MAX_LINK_LENGTH, MAX_LINKED_BYTES, MAX_LINKED_ELEMENTS } from '../../src/formats/link/designLink.ts';
import { MAX_CONFIG_DEPTH } from '../../src/formats/config/source.ts';
import * as limits from '../../src/import/limits.ts';
import { LAYOUT_TIMEOUT_MS } from '../../src/platform/layout/layoutClient.ts';
import { MAX_VERSIONS } from '../../src/platform/persistence/versions.ts';

test('the reference page states the limits that the code enforces', () => {
  const page = readFileSync(new URL('../../docs/reference/limits.md', import.meta.url), 'utf8');
  const rows = [...page.matchAll(/^\| (.+) \| ([\d,]+) \|$/gm)];
  expect(Object.fromEntries(rows.map(([, what, limit]) => [what, Number(limit!.replaceAll(',', ''))]))).toEqual({
    'Bytes in a file or on standard input': limits.MAX_FILE_BYTES,
    'Characters in a design, or in a document with graphs': MAX_DESIGN_LENGTH,
    'Nesting levels in JSON': MAX_JSON_DEPTH,
    'Characters in a title or element name': MAX_NAME_LENGTH,
    'Characters in a note': MAX_NOTE_LENGTH,
    'Distance of a stored position from the origin, on each axis': MAX_COORDINATE,
    'DOT graphs in one file': limits.MAX_GRAPHS,
    'Characters in all DOT graphs of one file': limits.MAX_DOT_LENGTH,
    'Nesting levels of braces in DOT': MAX_DOT_DEPTH,
    'Nodes in a graph': limits.MAX_DOT_NODES,
    'Edges in a graph': limits.MAX_DOT_EDGES,
    'Subgraphs in a graph': limits.MAX_DOT_SUBGRAPHS,
    'Different attribute names in a graph': limits.MAX_DOT_ATTRIBUTES,
    'Files in a folder or a ZIP archive': limits.MAX_CONFIG_FILES,
    'Characters in the configuration files of one import': limits.MAX_CONFIG_LENGTH,
    'Nesting levels in a configuration file': MAX_CONFIG_DEPTH,
    'Elements from an import of configuration': limits.MAX_IMPORTED_ELEMENTS,
    'Characters in a link': MAX_LINK_LENGTH,
    'Bytes in the design of a link, unpacked': MAX_LINKED_BYTES,
    'Elements in the design of a link': MAX_LINKED_ELEMENTS,
    'Designs in a backup file': MAX_DESIGNS,
    'Saved versions of each design': MAX_VERSIONS,
    'Pixels on each side of an exported PNG': MAX_PNG_SIDE,
  });
  expect(page).toContain(`after ${LAYOUT_TIMEOUT_MS / 1000} seconds`);
});
