import type { Edit } from '../edits/edit.ts';
import type { Payload } from '../edits/verdict.ts';
import type { Design } from '../model/design.ts';
import type { DesignIndex } from '../model/designIndex.ts';
import type { ElementBase, ElementId, ElementType } from '../model/element.ts';
import type { SourceLine } from '../model/imported.ts';
import type { SimulationState } from '../model/simulationState.ts';
import type { ManagedResource, ResourceManager } from '../resources/managedResource.ts';
import type { Defect, Effect } from '../model/defect.ts';
import type { Steps } from '../steps.ts';
import type { Cycles } from '../storage/findCycles.ts';
import type { Offer, PathContext } from '../storage/offer.ts';

/** `error`: the tools or the kernel refuse it, or data will be lost. `warning`: fails under a foreseeable fault. `info`: better practice. */
export type Severity = 'error' | 'warning' | 'info';

/** Where a fact comes from: "drbd.conf(5), allow-two-primaries", with a link where there is one. */
export interface Source {
  readonly title: string;
  readonly url?: string;
}

/** An independent group of elements, such as a cluster with its storage, in which a rule can simulate failures. */
export interface GroupState extends Pick<RuleContext, 'index' | 'simulation' | 'managed' | 'paths' | 'offerOf'> {
  /** The state after the failure of an element, at position `at` of a scenario. */
  probe(elementId: ElementId, at: number): GroupState;
}

/** The read-only context of a rule. It describes the design without failures, unless the rule simulates some. */
export interface RuleContext {
  readonly design: Design;
  readonly index: DesignIndex;
  readonly simulation: SimulationState;
  readonly managed: readonly ManagedResource[];
  readonly managers: readonly ResourceManager[];
  readonly paths: PathContext;
  /** The storage elements in a dependency cycle. */
  readonly onCycle: Cycles;
  /** The independent groups. The array is cached per design, and each group object is reused until an edit affects it. */
  readonly groups: readonly GroupState[];
  offerOf(elementId: ElementId | undefined, serverId: ElementId): Offer;
}

/** An edit that resolves a finding. */
export interface Fix {
  readonly label: string;
  readonly edit: Edit;
  /** Other findings whose fixes complete this fix, usually from another element kind. `applyFix` runs them in the same step. */
  readonly followUps?: readonly Pick<Finding, 'ruleId' | 'elementId'>[];
}

/** A drop or a link, as the user would make it. */
export type Gesture = ({ readonly drop: Payload } | { readonly link: ElementId }) & { readonly to: ElementId };

/** A problem that a rule reports for the element being checked. */
export interface Violation {
  /** One or two full sentences that state the problem with element names. They give no advice. */
  readonly message: string;
  /** The other elements involved. */
  readonly related?: readonly ElementId[];
  /** Violations with the same key have one cause, and the app lists them as one. */
  readonly cause?: string;
  /** The imported file line that the violation refers to. Default: the element's source line. */
  readonly origin?: SourceLine;
  /** An edit that resolves the violation and needs no decision. It is applied automatically where it makes nothing worse. */
  readonly fix?: Fix | undefined;
  /** Other ways to resolve it. The user can choose one, but none is applied automatically. */
  readonly alternatives?: readonly Fix[];
  /** Edits that resolve it with made-up hardware or addresses. Only the user applies them, so the search for a goal does not. */
  readonly suggestions?: readonly Fix[];
  /** Further suggestions, which the editor works out. Those that it refuses are left out. */
  readonly gestures?: readonly Gesture[];
  /** Set if a value is merely not entered yet. The app lists that as to do, and draws no badge. */
  readonly isMissingValue?: true;
  /** Replaces the rule's effect. Null if this violation has none. */
  readonly effect?: Effect | null;
  /** The elements that suffer the effect, instead of those that the rule names. */
  readonly affected?: readonly ElementId[];
  /** The field of the element in which the user can resolve it. Default: that of the rule. */
  readonly field?: string;
}

/** A design check. A rule may read the whole context, but reports only on the element that it is given. */
export interface Rule<T extends ElementBase = ElementBase> {
  /** The rule id, in the form `<kind>/<thing-problem>`. It matches the rule's folder. */
  readonly id: string;
  readonly title: string;
  readonly severity: Severity;
  /** Severity in the `lab` profile, where it differs. */
  readonly labSeverity?: Severity;
  /** What a finding does to its element. The simulation and the analysis apply it, so they need not repeat the check. */
  readonly effect?: Effect;
  /** What suffers the effect instead: the element that this field refers to, or with `related` those of the violation. */
  readonly affects?: string;
  /** Set if imported files show the problem directly, as a fault in status output or as a contradiction. Such findings are listed first. */
  readonly isObserved?: true;
  /** Set for a rule on ownership, authority or arbitration. The app suggests no edit that would break it. */
  readonly isInvariant?: true;
  /** Set if it reports only on imported elements, so that the others can be skipped. */
  readonly needsImport?: boolean;
  /** Set if it checks only the elements that hold a secret, as they are. All other rules see placeholders, so that no finding quotes a secret. */
  readonly seesSecrets?: true;
  /** How to resolve a finding of this rule, as an instruction that ends with a full stop. */
  readonly remedy: string;
  /** What the design document tells a customer in place of the messages: what can happen, and what would prevent it. It holds for every finding of the rule. */
  readonly risk?: string;
  readonly sources: readonly Source[];
  /** The field of the element in which the user can resolve a finding that has no fix. */
  readonly field?: string;
  /** The element types that it checks, or `all`. */
  readonly appliesTo: readonly ElementType<T>[] | 'all';
  /**
   * By default a rule sees only the independent group of the element, and its result is cached with the group. Set `design` if the
   * finding or its fix depends on unconnected elements, as a duplicate address does. Shared elements always get the whole design.
   */
  readonly scope?: 'design';
  /** The rules that report a more specific cause. This rule's finding is dropped if one of their findings names the same element. */
  readonly yieldsTo?: readonly string[];
  /** The elements of a finding for which other rules yield to it. Default: all that it names. */
  explains?(finding: Finding): readonly ElementId[];
  /** The fields, as `type.field`, whose line in an imported file the finding points to. The first that a file sets is used. Default: the element's line. */
  readonly originFields?: readonly string[];
  /** For a rule with `design` scope: does slow work on one group in steps and caches it, so that `check` is quick. */
  prepare?(group: GroupState): Steps<unknown>;
  check(element: T, context: RuleContext): readonly Violation[];
}

/** Declares a rule. It returns its argument, and exists only so that TypeScript infers the element type. */
export function defineRule<T extends ElementBase>(rule: Rule<T>): Rule {
  return rule as unknown as Rule;
}

/** A violation with its rule and severity, as the app, the CLI and the API report it. */
export interface Finding {
  readonly ruleId: string;
  readonly title: string;
  readonly severity: Severity;
  readonly isObserved?: true;
  readonly elementId: ElementId;
  readonly elementName: string;
  readonly message: string;
  readonly remedy: string;
  readonly sources: readonly Source[];
  readonly related: readonly ElementId[];
  /** Findings with the same key have one cause. */
  readonly cause?: string;
  readonly fix?: Fix;
  readonly alternatives?: readonly Fix[];
  readonly suggestions?: readonly Fix[];
  readonly gestures?: readonly Gesture[];
  readonly isMissingValue?: true;
  readonly effect?: NonNullable<Defect['effect']>;
  /** The field of the element in which the user can resolve it. */
  readonly field?: string;
  /** The line of an imported configuration file that the finding is about. */
  readonly origin?: SourceLine;
  /** The author's reason, if the finding is waived. Waived findings block nothing. */
  readonly waived?: string;
}

/** One object, because diagrams are cached by their findings. */
export const NO_FINDINGS: readonly Finding[] = [];
