import { MAX_RANKED_EDGES } from '#platform/layout/graphviz.ts';
import { expect, test } from 'vitest';
import { MAX_DESIGNS } from '../../src/app/features/saved-designs/backupFile.ts';
import { MAX_JSON_DEPTH } from '../../src/core/model/jsonError.ts';
import { MAX_COORDINATE } from '../../src/core/model/design.ts';
import { MAX_OPTIONS, MAX_OWN_SECTIONS, MAX_OWN_TEXT_LENGTH } from '../../src/core/model/documentSettings.ts';
import { MAX_DESIGN_LENGTH } from '../../src/core/model/loadDesign.ts';
import { MAX_NAME_LENGTH, MAX_NOTE_LENGTH } from '../../src/core/model/nameLength.ts';
import {
  MAX_CAPTION_LENGTH,
  MAX_SCENARIO_LENGTH,
  MAX_VIEW_NAME_LENGTH,
  MAX_VIEWS,
} from '../../src/core/model/views.ts';
import { MAX_PNG_SIDE } from '../../src/diagram/image/pngSize.ts';
import { MAX_DOT_DEPTH } from '../../src/formats/dot/parseDot.ts';
import { MAX_LINK_LENGTH, MAX_LINKED_BYTES, MAX_LINKED_ELEMENTS } from '../../src/formats/link/designLink.ts';
import { MAX_CONFIG_DEPTH } from '../../src/formats/config/source.ts';
import * as limits from '../../src/import/limits.ts';
import { LAYOUT_TIMEOUT_MS } from '../../src/platform/layout/layoutClient.ts';
import { TRASH_DAYS } from '../../src/platform/persistence/trash.ts';
import { MAX_VERSIONS } from '../../src/platform/persistence/versions.ts';
import { MAX_DISKS } from '../../src/kinds/common/edits/hostTable/hostCells.ts';
import { MAX_SETTINGS } from '../../src/kinds/drbd/import/config/resolveOptions.ts';
import { MAX_CLUSTERS } from '../../src/import/config/applyCommands.ts';
import { MAX_REFERENCED } from '../../src/formats/pacemaker/parseCib.ts';
import { MAX_CHANGED } from '../../src/formats/gluster/applyGlusterCommand.ts';
import { MAX_HOST_VOLUMES, MAX_HOSTS } from '../../src/formats/drbd/parseDrbd.ts';
import { MAX_NODES } from '../../src/kinds/cluster/import/config/importClusters.ts';
import { MAX_PAIRS } from '../../src/kinds/cluster/import/config/resourceGraph.ts';
import { MAX_ELEMENTS } from '../../src/kinds/common/rules/singlePoints.ts';
import { MAX_WORK } from '../../src/improve/createSearchSpace.ts';
import { MAX_EDITED } from '../../src/formats/pacemaker/configEditor.ts';
import { MAX_COMPONENTS } from '../../src/engine/resilience/searchGroup.ts';
import { MAX_FIXES } from '../../src/core/rules/fixDesign.ts';
import { LONG_SHEET } from '../../src/app/commands/pendingHosts.ts';
import { SMALL_DESIGN } from '../../src/app/state/isSmall.ts';
import { LARGE_DESIGN } from '../../src/app/state/useSteps.ts';
import { MAX_MACHINES } from '../../src/app/features/saved-designs/layoutThumbnail.ts';
import { checkedFigures } from './manual.ts';

test('the reference page states the limits that the code enforces', () => {
  expect(checkedFigures('reference/limits.md', 'tests/docs/limits.test.ts').flat()).toEqual([
    limits.MAX_FILE_BYTES,
    MAX_DESIGN_LENGTH,
    MAX_JSON_DEPTH,
    MAX_NAME_LENGTH,
    MAX_NOTE_LENGTH,
    MAX_COORDINATE,
    MAX_VIEWS,
    MAX_VIEW_NAME_LENGTH,
    MAX_CAPTION_LENGTH,
    MAX_SCENARIO_LENGTH,
    MAX_OPTIONS,
    MAX_OWN_SECTIONS,
    MAX_OWN_TEXT_LENGTH,
    limits.MAX_GRAPHS,
    limits.MAX_DOT_LENGTH,
    MAX_DOT_DEPTH,
    limits.MAX_DOT_NODES,
    limits.MAX_DOT_EDGES,
    limits.MAX_DOT_SUBGRAPHS,
    limits.MAX_DOT_ATTRIBUTES,
    limits.MAX_CONFIG_FILES,
    limits.MAX_CONFIG_LENGTH,
    MAX_CONFIG_DEPTH,
    limits.MAX_IMPORTED_ELEMENTS,
    MAX_CLUSTERS,
    MAX_NODES,
    MAX_PAIRS,
    MAX_REFERENCED,
    MAX_EDITED,
    MAX_CHANGED,
    MAX_HOSTS,
    MAX_HOST_VOLUMES,
    MAX_SETTINGS,
    limits.MAX_SHEET_ROWS,
    limits.MAX_SHEET_COLUMNS,
    limits.MAX_SHEET_LENGTH,
    limits.MAX_NEW_SERVERS,
    MAX_DISKS,
    MAX_LINK_LENGTH,
    MAX_LINKED_BYTES,
    MAX_LINKED_ELEMENTS,
    MAX_DESIGNS,
    MAX_VERSIONS,
    TRASH_DAYS,
    MAX_PNG_SIDE,
    MAX_RANKED_EDGES,
    LAYOUT_TIMEOUT_MS / 1000,
    MAX_COMPONENTS[2],
  ]);
});

test('it states where less is searched', () => {
  expect(checkedFigures('reference/limits.md', 'tests/docs/limits.test.ts', 1).flat()).toEqual([
    MAX_COMPONENTS[3],
    MAX_COMPONENTS[2],
    MAX_ELEMENTS,
    MAX_WORK,
    MAX_MACHINES,
    MAX_FIXES,
  ]);
});

test('it states where the web app works in the background', () => {
  expect(checkedFigures('reference/limits.md', 'tests/docs/limits.test.ts', 2).flat()).toEqual([
    SMALL_DESIGN,
    LARGE_DESIGN,
    LONG_SHEET,
  ]);
});
