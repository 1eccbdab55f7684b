import { field } from '#core/model/field.ts';
import { optionList } from '#core/model/optionList.ts';
import { dependencyRef, ref } from '#core/model/reference.ts';
import { z } from '#core/schema.ts';
import { OTHER_SOFTWARE, OTHER_SOFTWARE_IDS } from '../values/otherSoftware.ts';
import { fieldValue } from '#core/model/fieldValue.ts';

/** The path of a device, directory or file on a server. The schema accepts any text, and rules validate it. */
export function hostPath(): z.ZodString {
  return z.string().max(300);
}

/** The failure domains that an element depends on, other than locations. Several of the same type are redundant. */
export function domainRefs(): z.ZodOptional<z.ZodArray<z.ZodString>> {
  return z.array(ref('failure-domain', 'drop')).optional();
}

/** Extra meta attributes for the Pacemaker resource of an element. */
export function metaOptionsField(): ReturnType<typeof optionList<Record<never, never>>> {
  return field(optionList(), {
    label: 'Extra meta attributes',
    secrets: 'entered',
    help: 'For the Pacemaker resource, such as migration-threshold. Only is-managed, maintenance and target-role are simulated.',
    advanced: true,
  });
}

/** What a service, a tier or a box depends on. */
export function dependencyRefs(): z.ZodOptional<z.ZodArray<z.ZodString>> {
  return z.array(dependencyRef(['service', 'tier', 'box'], 'drop')).optional();
}

interface DependencyLabel {
  readonly targetId: string;
  readonly label: string;
}

/** The texts on the lines of an element's dependencies. */
export function dependencyLabelsField(): z.ZodOptional<z.ZodType<DependencyLabel[]>> {
  const row = z.strictObject({
    targetId: field(dependencyRef(['service', 'tier', 'box'], 'drop'), { label: 'Dependency' }),
    label: field(z.string().max(300), { label: 'Text' }),
  });
  return field(z.array(row).max(1_000).optional(), {
    label: 'Line texts',
    secrets: 'removed',
    help: 'Drawn on the line to a dependency, such as HTTPS 443.',
  });
}

/** The software that fails over a service or a virtual IP address in place of the cluster manager. */
export const failoverByField = field(z.enum(OTHER_SOFTWARE_IDS).optional(), {
  label: 'Failed over by',
  help: 'Failover by other software is simulated and reported as assumed. The bundle does not configure it.',
  options: Object.fromEntries(Object.entries(OTHER_SOFTWARE).map(([id, { name, label = name }]) => [id, label])),
  unset: 'Cluster manager (default)',
});

export const takeoverSecondsField = field(z.int().min(0).max(86_400).optional(), {
  label: 'Takeover time',
  help: 'How long the other software takes to detect a failure and act on it. It is part of the recovery time.',
  unit: 'seconds',
  fact: true,
  defaultOf: ({ element }) => {
    const id = OTHER_SOFTWARE_IDS.find((one) => one === fieldValue(element, 'failoverBy'));
    return id === undefined ? '' : String(OTHER_SOFTWARE[id].takeoverSeconds);
  },
  when: { field: 'failoverBy', is: OTHER_SOFTWARE_IDS },
});
