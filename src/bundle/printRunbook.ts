import { byTopicOrder, type Page } from './runbook/order.ts';
import { printAnsible } from './ansible/printAnsible.ts';
import { linesOf, type ConfigFragment } from './files/configFragment.ts';
import { firewallTeardown } from './runbook/firewallTeardown.ts';
import { RUNBOOK_LIBRARY } from './runbook/library/index.ts';
import { phaseBodies } from './runbook/phaseBodies.ts';
import { DRILL_LIBRARY, hasDrillScript, printDrillScript } from './runbook/printDrillScript.ts';
import { printDrills } from './runbook/printDrills.ts';
import { powerProcedure } from './runbook/powerProcedure.ts';
import { printHealth } from './runbook/printHealth.ts';
import { printPhase } from './runbook/printPhase.ts';
import { printRunbookReadme } from './runbook/printRunbookReadme.ts';
import { printSecretsReadme } from './runbook/printSecretsReadme.ts';
import type { RunbookContext } from './runbook/runbookContext.ts';
import { stateTeardown } from './runbook/stateTeardown.ts';
import { updateProcedure } from './runbook/updateProcedure.ts';

/** The manual procedures of the runbook. */
const PAGES = {
  outside: { file: '01-outside-the-hosts.md', title: 'External prerequisites' },
  update: { file: '91-rolling-update.md', title: 'Rolling update' },
  switchover: { file: '92-manual-switchover.md', title: 'Manual switchover' },
  takeover: { file: '93-site-takeover.md', title: 'Site takeover' },
  power: { file: '94-power-loss.md', title: 'Power loss and planned shutdown' },
  'split-brain': { file: '95-split-brain-recovery.md', title: 'Split-brain recovery' },
  teardown: { file: '99-teardown.md', title: 'Teardown' },
} as const;

/** The runbook and its related files. Empty for a design without hosts to set up. */
export function printRunbook(context: RunbookContext): readonly ConfigFragment[] {
  const bodies = phaseBodies(context);
  if (bodies.length === 0) return [];
  const hasDrill = hasDrillScript(context.deployment);
  const library = [RUNBOOK_LIBRARY, ...context.deployment.library, ...(hasDrill ? DRILL_LIBRARY : [])];
  return [
    {
      path: 'runbook/lib.sh',
      exclusive: true,
      lines: [...linesOf(library.join('\n').trimEnd()), ...printHealth(context)],
    },
    ...bodies.map((body) => printPhase(body, bodies, context)),
    page('runbook/README.md', printRunbookReadme(bodies, context)),
    page('secrets/README.md', printSecretsReadme(context)),
    ...(context.deployment.drills.length > 0 ? [page('runbook/90-failover-drill.md', printDrills(context))] : []),
    ...(hasDrill ? [printDrillScript(context)] : []),
    ...sectionPages(context),
    ...printAnsible(bodies, context),
  ];
}

function page(path: string, lines: ConfigFragment['lines']): ConfigFragment {
  return { path, exclusive: true, lines };
}

function sectionPages(context: RunbookContext): readonly ConfigFragment[] {
  const { deployment } = context;
  const all = [
    ...deployment.sections,
    updateProcedure(context),
    ...powerProcedure(context),
    ...firewallTeardown(context),
    stateTeardown(context),
  ];
  return (Object.keys(PAGES) as Page[]).flatMap((name) => {
    const sections = all.filter((section) => section.page === name).toSorted(byTopicOrder);
    if (sections.length === 0) return [];
    const { file, title } = PAGES[name];
    return [
      page(`runbook/${file}`, [
        ...linesOf(`# ${title}`),
        ...sections.flatMap(({ lines }) => [...linesOf(''), ...lines]),
      ]),
    ];
  });
}
