import { patchElement } from '#core/edits/edit.ts';
import { hasPlaceholder } from '#core/model/unknownFields.ts';
import { formatNames } from '#core/rules/formatNames.ts';
import { Cluster } from '../../model/elements.ts';
import { arrangeUnits, preferenceFor } from '../../model/units.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';
import { managedOn } from '../managedOn.ts';
import { membersByName } from '../membersByName.ts';

export const rule = definePacemakerRule({
  id: 'cluster/stickiness-below-preference',
  title: 'Low stickiness causes automatic failback',
  severity: 'info',
  remedy: 'Increase the resource stickiness above the score of the preferred server.',
  sources: [
    {
      title: 'Clusters from Scratch, prevent resources from moving after recovery',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Clusters_from_Scratch/html/active-passive.html',
    },
    {
      title: 'Pacemaker Explained, resource-stickiness',
      url: 'https://clusterlabs.org/projects/pacemaker/doc/2.1/Pacemaker_Explained/html/resources.html',
    },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.stickiness'],
  check(cluster, { index, managed }) {
    // No location score exceeds 100, so higher stickiness values need no further check.
    if (cluster.stickiness >= 100) return [];
    const serverIds = membersByName(cluster.id, index).map(({ serverId }) => serverId);
    const here = [...new Set(serverIds.flatMap((serverId) => managedOn(serverId, managed)))];
    // An import leaves the preferred server open if no constraint names one.
    const hasNoPreference = (id: string): boolean => {
      const element = index.get(id);
      return element !== undefined && hasPlaceholder(element, 'serverId');
    };
    const restless = arrangeUnits(here, serverIds).filter(
      (unit) =>
        !unit.resources.some(({ elementIds }) => elementIds.some(hasNoPreference)) &&
        unit.resources.filter(({ isAuxiliary }) => !isAuxiliary).length * cluster.stickiness <
          preferenceFor(unit, unit.serverIds[0] ?? ''),
    );
    if (restless.length === 0) return [];
    const elements = [
      ...new Set(restless.flatMap(({ resources }) => resources.flatMap(({ elementIds }) => elementIds))),
    ];
    return [
      {
        message: `With a resource stickiness of ${cluster.stickiness}, ${cluster.name} moves ${formatNames(elements.map((id) => index.get(id)))} back as soon as the preferred server returns, which causes a second outage.`,
        related: elements,
        fix: {
          label: `Prevent automatic failback in ${cluster.name}`,
          edit: (design) => patchElement(design, cluster.id, { stickiness: 200 }),
        },
      },
    ];
  },
});
