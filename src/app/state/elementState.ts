import { memoize } from '#core/lazy.ts';
import { baseOf, lookChoiceOf, roleNameIn } from '#core/model/look.ts';
import type { ElementBase } from '#core/model/element.ts';
import { fieldValue } from '#core/model/fieldValue.ts';
import { formatAllNames } from '#core/rules/formatNames.ts';
import type { DiagramStatus } from '#diagram/model/diagram.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { GroupAnalysis } from '#engine/analysis.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { drawContent } from '#engine/drawContent.ts';
import { drawContext } from '#engine/drawDiagram.ts';
import { elementState } from '#engine/elementStates.ts';
import { engine } from '#engine/editorEngine.ts';

/** The simulated state of an element, as the outline shows it beside its name. */
export interface ElementState {
  readonly access?: 'read-write' | 'read-only' | 'none' | undefined;
  /** Why it does not work: "failed", "fenced", "stopped", "split brain". */
  readonly trouble?: string | undefined;
  /** Its role in replication, in the words of the diagram: "active", "Primary", "Master". */
  readonly role?: string | undefined;
  /** The server on which it runs. Undefined if that is its own server. */
  readonly runsOn?: string | undefined;
}

const ACCESS_WORDS = {
  'read-write': 'readable and writable',
  'read-only': 'read-only',
  none: 'not accessible',
} as const;

/** The simulated state of an element. Only the group that contains the element is simulated. */
export function stateOf(
  analysis: Analysis,
  element: ElementBase,
  style: DrawingStyle = 'workbench',
  { titles } = analysis.design.view,
): ElementState {
  const group = analysis.groupOf(element.id);
  const mark = contentOf(group).status.get(element.id);
  const { loss, outage, role, hostIds = [] } = elementState(element, group);
  const homeId = fieldValue(element, 'serverId');
  const isAway = homeId !== undefined && hostIds.length > 0 && !hostIds.some((id) => id === homeId);
  const look = lookChoiceOf(analysis.design);
  const hasRoleTitles = style === 'docs' && titles === 'roles' && baseOf(look) === 'kolab';
  const drawn = style === 'docs' ? mark?.[hasRoleTitles ? 'roleTitle' : 'roleName'] : undefined;
  const name =
    drawn === undefined
      ? hasRoleTitles
        ? undefined
        : (role ?? drawnRoleOf(group, element, mark))
      : roleNameIn(look, drawn);
  return {
    // A healthy secondary is a standby, and must not look like a failure.
    // Neither must a mount that lacks access on only one of its servers.
    access: mark?.isSecondary === true || (hostIds.length > 1 && mark?.access === 'none') ? undefined : mark?.access,
    trouble: loss ?? outage,
    // As in the picture, what is down has no role.
    role: loss ? undefined : name,
    runsOn: isAway ? formatAllNames(group.index, hostIds) : undefined,
  };
}

/** The state in words, for screen readers and tooltips. */
export function stateLabels({ role, trouble, access, runsOn }: ElementState): string[] {
  const words = [role, trouble ?? (access && ACCESS_WORDS[access]), runsOn && `running on ${runsOn}`];
  return words.filter((word) => word !== undefined);
}

/** Formats the number of findings as a label. Empty if there are none. */
export function findingLabels(count = 0): string[] {
  return count === 0 ? [] : [`${count} ${count === 1 ? 'finding' : 'findings'}`];
}

/** Neither the view settings nor the colors affect the status. */
const contentOf = memoize((group: GroupAnalysis) =>
  drawContent(engine.kinds, drawContext(group.view, group.design.view, new Map())),
);

function drawnRoleOf(group: GroupAnalysis, element: ElementBase, mark: DiagramStatus | undefined): string | undefined {
  if (mark?.isSecondary === true) return 'Secondary';
  if (mark?.role !== 'passive') return mark?.role;
  // A server without a primary replica is active if it runs something else.
  const card = contentOf(group).cards.cards.find(({ elementId }) => elementId === element.id);
  return card?.state === 'active' ? 'active' : 'passive';
}
