import { manualStep, type ChangeStep } from '#bundle/plan/changeStep.ts';
import { facts } from '#bundle/runbook/hostFact.ts';
import type { ElementId } from '#core/model/element.ts';
import { groupBy } from '#core/model/groupBy.ts';
import { quoteShell, shellCommand } from '#formats/shell.ts';
import type { ChangeContext, ChangeSide } from '#kinds/contract/kindPlanner.ts';
import type { SanArray, SanController } from '../../model/elements.ts';
import { controllersOf, sanClients } from '../../model/sanClients.ts';
import { normalizePortal } from '../config/initiatorScript.ts';
import { sessionSettings } from '../config/iscsidConf.ts';

/** The session of a host with an iSCSI portal. */
interface Login {
  readonly hostId: ElementId;
  readonly array: SanArray;
  readonly controller: SanController;
  readonly portal: string;
}

interface LoginChange {
  readonly login: Login;
  readonly old: Login | undefined;
  readonly now: Login | undefined;
  /** The host has other sessions with the array while this one changes. */
  readonly hasOtherPath: boolean;
}

const WORKING = "! multipath -ll | grep -E ' (failed|faulty) '";

/**
 * The sessions that are added, moved to another portal, and removed, in that order. Each step has one portal, so that the others
 * keep the LUNs available. The first logins of a host to an array are steps of the runbook.
 */
export function loginSteps({ before, after }: ChangeContext): readonly ChangeStep[] {
  const [from, to] = [loginsOf(before), loginsOf(after)];
  const changes = [...new Map([...from, ...to])].flatMap(([key, login]): readonly LoginChange[] => {
    const [old, now] = [from.get(key), to.get(key)];
    const [had, has] = [from, to].map((all) =>
      [...all.values()].filter(({ hostId, array }) => hostId === login.hostId && array.id === login.array.id),
    );
    const isRenamed = old?.array.targetName !== now?.array.targetName;
    if (!had?.length || !after.hostNames.has(login.hostId) || (old?.portal === now?.portal && !isRenamed)) return [];
    return [{ login, old, now, hasOtherPath: (has?.length ?? 0) > (now ? 1 : 0) && !(old && now && isRenamed) }];
  });
  // A new name of the target applies to all its portals at once.
  const groups = groupBy(changes, ({ login, old, now, hasOtherPath }) =>
    [hasOtherPath ? login.controller.id : login.array.id, !old, !now].join(),
  );
  return [...groups.values()].map(loginStep);
}

function loginsOf({ index }: ChangeSide): ReadonlyMap<string, Login> {
  const logins = sanClients(index).flatMap(({ server, arrays }) =>
    arrays
      .filter(({ transport }) => transport === 'iscsi')
      .flatMap((array) =>
        controllersOf(index, array, server).flatMap((controller) => {
          const portal = normalizePortal(controller.port);
          return portal === undefined ? [] : { hostId: server.id, array, controller, portal };
        }),
      ),
  );
  return new Map(logins.map((login) => [`${login.hostId} ${login.controller.id}`, login]));
}

function loginStep(changes: readonly [LoginChange, ...LoginChange[]]): ChangeStep {
  const [{ login, hasOtherPath }] = changes;
  const distinct = (side: 'old' | 'now'): readonly Login[] => [
    ...new Map(changes.flatMap((change) => change[side] ?? []).map((one) => [one.portal, one])).values(),
  ];
  const [old, now] = [distinct('old'), distinct('now')];
  const [from, to] = [old, now].map((logins) => logins.map(({ portal }) => portal).join(', '));
  const { name } = login.array;
  const isMove = old.length > 0 && now.length > 0;
  const precaution = hasOtherPath
    ? 'The other paths keep the LUNs available, so go on only if multipath -ll shows them as active and ready on every host. Finish this step on all hosts before you change another portal.'
    : 'The hosts have no other path to the array in the meantime. First stop everything that uses its LUNs, and the whole cluster if SBD does.';
  const step = manualStep(now.length > 0 ? 'first' : 'last', {
    title: isMove
      ? `Move the iSCSI sessions with ${name} from ${from} to ${to} by hand`
      : `Log ${now.length > 0 ? `in to ${name} at ${to}` : `out of ${name} at ${from}`} by hand`,
    explanation:
      old.length > 0
        ? `Sessions and node records do not follow a change on the array. ${precaution}`
        : 'This adds a path, and interrupts nothing.',
    hostIds: [...new Set(changes.map((change) => change.login.hostId))],
    manualCommands: [
      ...(old.length > 0 ? ['# On each host:', 'multipath -ll'] : []),
      ...old.flatMap((one) => [`${nodeCommand(one)} --logout`, `${nodeCommand(one)} -o delete`]),
      ...(now.length > 0 ? [`# Set up ${to} on the array. Then, on each host:`] : []),
      ...now.flatMap(logInCommands),
    ],
    outcome: hasOtherPath ? 'partial' : 'unknown',
    check: [...old.map((one) => `! ${sessionTest(one)}`), ...now.map(sessionTest), WORKING].join(' && '),
    needs: [facts.byHand],
    elementIds: [...new Set(changes.map((change) => change.login.controller.id))],
  });
  return now.length > 0 ? { ...step, rank: isMove ? 5 : 4 } : { ...step, rank: -1 };
}

function nodeCommand({ array, portal }: Login): string {
  return shellCommand('iscsiadm', '-m', 'node', '-T', array.targetName, '-p', portal);
}

function logInCommands(login: Login): readonly string[] {
  const settings = Object.entries(sessionSettings(login.array)).map(([name, value]) =>
    shellCommand('-o', 'update', '-n', name, '-v', value),
  );
  return ['-o new', ...settings, '--login'].map((options) => `${nodeCommand(login)} ${options}`);
}

function sessionTest({ array, portal }: Login): string {
  return `iscsiadm -m session | grep -F ${quoteShell(` ${portal},`)} | grep -F ${quoteShell(` ${array.targetName} `)} >/dev/null`;
}
