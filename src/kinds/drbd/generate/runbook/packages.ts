import { linesOf } from '#bundle/files/configFragment.ts';
import type { PackageNeed, RunbookSection, RunbookStep } from '#bundle/runbook/deployment.ts';
import { quoteShell } from '#formats/shell.ts';
import { systemFamily, type SystemFamily } from '#kinds/common/index.ts';
import type { ViewContext } from '#kinds/contract/kind.ts';
import type { Resource } from '../../model/elements.ts';
import type { ResourcePlan } from '../config/planResource.ts';
import { verifyCron } from '../config/verifyCron.ts';
import { serversOf } from './resourceHosts.ts';

const CRON: Readonly<Record<SystemFamily, string>> = { debian: 'cron', 'red-hat': 'cronie', suse: 'cron' };

/** LINBIT's installation instructions. */
const GUIDE = 'https://linbit.com/drbd-user-guide/drbd-guide-9_0-en/';

/**
 * The source of the kernel module for each DRBD version. Mainline Linux has only 8.4, and Debian, Ubuntu and RHEL do
 * not ship 9. LINBIT provides it for all of them, and ELRepo for RHEL (DRBD user's guide, installing packages). SLES
 * has 9 in its High Availability extension.
 */
const SOURCES: Readonly<Record<SystemFamily, Readonly<Record<Resource['generation'], Source>>>> = {
  debian: {
    '8.4': {
      install: '',
      hint: 'the running kernel has no module for DRBD 8.4. If modinfo drbd finds none, install the generic kernel or, on Ubuntu before 25.10, its linux-modules-extra package. If it finds DRBD 9, remove that or select it in the design',
    },
    '9': {
      install:
        'DEBIAN_FRONTEND=noninteractive apt-get install -y -q "linux-headers-$(uname -r)" && DEBIAN_FRONTEND=noninteractive apt-get install -y -q drbd-dkms',
      known: 'apt-cache show drbd-dkms',
      hint: `this system provides only DRBD 8.4. Add a LINBIT repository, which provides drbd-dkms for DRBD 9 (Ubuntu: add-apt-repository ppa:linbit/linbit-drbd9-stack; Debian: see ${GUIDE}), or change the design to DRBD 8.4 if two nodes without quorum are sufficient`,
    },
  },
  'red-hat': {
    '8.4': {
      install: 'dnf install -y kmod-drbd84 drbd84-utils',
      known: 'dnf -q list kmod-drbd84',
      hint: 'this system does not provide DRBD. Add the ELRepo repository, which provides kmod-drbd84',
    },
    '9': {
      install: 'dnf install -y kmod-drbd9x drbd9x-utils || dnf install -y kmod-drbd drbd-utils drbd-pacemaker',
      known: 'dnf -q list kmod-drbd9x || dnf -q list kmod-drbd',
      hint: `this system does not provide DRBD. Add the ELRepo repository for kmod-drbd9x, or the LINBIT repository for kmod-drbd (${GUIDE})`,
    },
  },
  suse: {
    '8.4': { install: '', hint: 'this system does not provide DRBD 8.4' },
    '9': {
      install: 'zypper --non-interactive install drbd drbd-kmp-default',
      known: 'zypper -q search --match-exact drbd-kmp-default',
      hint: 'enable the High Availability extension, which provides DRBD 9',
    },
  },
};

interface Source {
  readonly install: string;
  /** A shell test for whether the module's package is available. Absent if the module is part of the kernel or unavailable. */
  readonly known?: string;
  readonly hint: string;
}

/** The DRBD tools, and cron for scheduled verification. */
export function packages(plans: readonly ResourcePlan[], { index }: ViewContext): readonly PackageNeed[] {
  const family = systemFamily(index.design.targetOs);
  return plans.flatMap((plan) => {
    const hostIds = serversOf(plan.replicas);
    const elementIds = [plan.resource.id];
    const compares = hostIds.filter((hostId) => verifyCron(hostId, [plan]).length > 0);
    return [
      // On RHEL, the tools are installed with the module, from the same vendor.
      { hostIds, packages: family === 'red-hat' ? ['policycoreutils-python-utils'] : ['drbd-utils'], elementIds },
      ...(compares.length > 0 ? [{ hostIds: compares, packages: [CRON[family]], elementIds }] : []),
    ];
  });
}

/** Checks during preflight that the right kernel module is available, and installs it later. */
export function moduleSteps(plans: readonly ResourcePlan[], { index }: ViewContext): readonly RunbookStep[] {
  const family = systemFamily(index.design.targetOs);
  return (['8.4', '9'] as const).flatMap((generation): RunbookStep[] => {
    const own = plans.filter(({ resource }) => resource.generation === generation);
    if (own.length === 0) return [];
    const { install, known, hint } = SOURCES[family][generation];
    const has = `drbd_has_module ${generation}`;
    const common = {
      hostIds: [...new Set(own.flatMap(({ replicas }) => serversOf(replicas)))],
      elementIds: own.map(({ resource }) => resource.id),
    };
    return [
      {
        ...common,
        phase: 'preflight',
        stage: 'drbd-source',
        title: `Check that DRBD ${generation} is available`,
        done: known === undefined ? has : `${has} ||\n{ ${known}; }`,
        run: `fail ${quoteShell(hint)}`,
      },
      {
        ...common,
        phase: 'packages',
        stage: 'drbd-module',
        title: `Install the DRBD ${generation} kernel module`,
        done: `${has} && command -v drbdadm`,
        run: install === '' ? `fail ${quoteShell(hint)}` : `{ ${install}; } || fail ${quoteShell(hint)}`,
        check: `drbd_load_module ${generation}`,
      },
    ];
  });
}

/** The check before the reboot of an update, where the module is packaged apart from the kernel. */
export function moduleUpdateSections(
  plans: readonly ResourcePlan[],
  { index }: ViewContext,
): readonly RunbookSection[] {
  const sources = SOURCES[systemFamily(index.design.targetOs)];
  const resources = plans
    .map(({ resource }) => resource)
    .filter(({ generation }) => sources[generation].install !== '');
  const [first] = resources;
  if (!first) return [];
  const text = `## The DRBD kernel module

**A new kernel may come without DRBD ${first.generation}.** After the update and before the reboot, check that this prints a version
${first.generation}.x for the newest kernel:

    modinfo -F version -k "$(ls -v /lib/modules | tail -n 1)" drbd

If it does not, install the module package for that kernel. With DKMS, install the headers of that kernel and check \`dkms status\`.`;
  return [{ page: 'update', topic: 'drbd', lines: linesOf(text, ...resources.map(({ id }) => id)) }];
}
