import { memoize } from '#core/lazy.ts';
import { baseOf, lookChoiceOf, roleNameIn } from '#core/model/look.ts';
import type { ElementBase } from '#core/model/element.ts';
import { placementOf } from '#core/model/simulationState.ts';
import type { DiagramStatus } from '#diagram/model/diagram.ts';
import type { DrawingStyle } from '#diagram/model/theme.ts';
import type { GroupAnalysis } from '#engine/analysis.ts';
import type { Analysis } from '#engine/createEngine.ts';
import { drawContent } from '#engine/drawContent.ts';
import { drawContext } from '#engine/drawDiagram.ts';
import { engine } from '#engine/editorEngine.ts';

/** The simulated state of an element, as the outline shows it beside its name. */
export interface ElementState {
  readonly access?: 'read-write' | 'read-only' | 'none' | undefined;
  readonly failed: boolean;
  /** True if the cluster has fenced the server. */
  readonly fenced: boolean;
  /** Its role in replication, in the words of the diagram: "active", "Primary", "Master". */
  readonly role?: string | undefined;
  /** The server on which a service or mount runs, or "nowhere". Undefined if it runs on its own server. */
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
  const look = lookChoiceOf(analysis.design);
  const hasRoleTitles = style === 'docs' && titles === 'roles' && baseOf(look) === 'kolab';
  const drawn = style === 'docs' ? mark?.[hasRoleTitles ? 'roleTitle' : 'roleName'] : undefined;
  return {
    // A healthy secondary is a standby, and must not look like a failure.
    access: mark?.isSecondary === true ? undefined : mark?.access,
    failed: group.simulation.failed.has(element.id),
    fenced: group.simulation.fenced.has(element.id),
    role: drawn === undefined ? (hasRoleTitles ? undefined : roleOf(group, element, mark)) : roleNameIn(look, drawn),
    runsOn: runningPlace(group, element),
  };
}

/** The state in words, for screen readers and tooltips. */
export function stateLabels(state: ElementState): string[] {
  return [
    ...(state.role === undefined ? [] : [state.role]),
    ...(state.failed ? [state.fenced ? 'fenced' : 'failed'] : []),
    ...(state.access === undefined || state.failed ? [] : [ACCESS_WORDS[state.access]]),
    ...(state.runsOn === undefined ? [] : [state.runsOn === 'nowhere' ? 'stopped' : `running on ${state.runsOn}`]),
  ];
}

/** Formats the number of findings as a label. Empty if there are none. */
export function findingLabels(count = 0): string[] {
  return count === 0 ? [] : [`${count} ${count === 1 ? 'finding' : 'findings'}`];
}

/** Neither the view settings nor the colors affect the status. */
const contentOf = memoize((group: GroupAnalysis) =>
  drawContent(engine.kinds, drawContext(group.view, group.design.view, new Map())),
);

function roleOf(group: GroupAnalysis, element: ElementBase, mark: DiagramStatus | undefined): string | undefined {
  const [role] = engine.kinds.flatMap((kind) => kind.roleOf?.(element, group.view) ?? []);
  if (role !== undefined) return role;
  if (mark?.isSecondary === true) return 'Secondary';
  if (mark?.role !== 'passive') return mark?.role;
  // A server without a primary replica is active if it runs something else.
  const card = contentOf(group).cards.cards.find(({ elementId }) => elementId === element.id);
  return card?.state === 'active' ? 'active' : 'passive';
}

function runningPlace({ managed, simulation, index }: GroupAnalysis, element: ElementBase): string | undefined {
  const home = 'serverId' in element && 'standbyIds' in element ? String(element.serverId) : undefined;
  if (home === undefined) return undefined;
  const manager = managed.find(({ form, elementIds }) => form.type !== 'promotable' && elementIds[0] === element.id);
  if (!manager && !simulation.placements.has(element.id)) return undefined;
  const { startedOn } = placementOf(simulation, manager?.id ?? element.id);
  if (startedOn.includes(home)) return undefined;
  const [first] = startedOn;
  return first === undefined ? 'nowhere' : (index.get(first)?.name ?? first);
}
