import { patchElement } from '#core/edits/edit.ts';
import { managerOn } from '#core/resources/managerOn.ts';
import { formatName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Service } from '../../model/elements/index.ts';
import { otherSoftwareOf } from '../../model/services/otherFailover.ts';
import { dataMountOf, isFloating } from '../../model/storage/dataMount.ts';
import { rawStorageOf } from '../../model/storage/rawVolumes.ts';

export const rule = defineRule({
  id: 'common/storage-not-failed-over',
  title: 'Other software fails over a service, but not its storage',
  severity: 'warning',
  remedy:
    'Store the data where all its servers can use it at once, such as on NFS or GlusterFS, or let a cluster manager fail over the service with its storage.',
  sources: [{ title: 'Pacemaker Explained, groups' }, { title: 'drbdsetup(8), primary' }],
  field: 'failoverBy',
  appliesTo: [Service],
  check(service, { index, managed, managers, paths }) {
    const software = otherSoftwareOf(service, index);
    if (!software) return [];
    const mount = dataMountOf(service, service.serverId, index);
    const needs = [mount?.sourceId ?? [], rawStorageOf(service)].flat().flatMap((id) => paths.needs(id));
    const [exclusive] = managed
      .filter(
        ({ id, form }) =>
          needs.some(({ managedId }) => managedId === id) &&
          (form.type === 'promotable' ? form.promotedMax === 1 : form.type !== 'clone'),
      )
      .toSorted((a, b) => a.title.localeCompare(b.title, 'en'));
    const title =
      exclusive?.title.replace(/^Volume group/, 'the volume group') ??
      (mount && isFloating(mount) ? mount.path : undefined);
    if (title === undefined) return [];
    const verb = !exclusive ? 'mounts' : exclusive.form.type === 'promotable' ? 'promotes' : 'activates';
    const manager = managerOn(service.serverId, managers);
    const consequence = manager
      ? `the cluster ${formatName(index, manager.elementId)} ${verb} ${title} independently. The storage cannot move while the service uses it`
      : `nothing ${verb} ${title} on another server, so it cannot start there`;
    return [
      {
        message: `${service.name} is failed over by ${software.name}, but ${consequence}.`,
        related: mount ? [mount.id] : [],
        alternatives: manager
          ? [
              {
                label: `Let the cluster ${formatName(index, manager.elementId)} fail over ${service.name}`,
                edit: (design) =>
                  patchElement(design, service.id, { failoverBy: undefined, takeoverSeconds: undefined }),
              },
            ]
          : [],
      },
    ];
  },
});
