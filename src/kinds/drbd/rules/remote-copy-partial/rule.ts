import { defineRule } from '#core/rules/rule.ts';
import { RemoteCopy } from '#kinds/drbd/model/elements.ts';
import { formatNames, formatName } from '#core/rules/formatNames.ts';
import { siteOf } from '#kinds/common/index.ts';
import { diskfulReplicas } from '#kinds/drbd/model/diskfulReplicas.ts';
import { lackingDependencies, workloadAt } from '#kinds/drbd/model/remoteCopies.ts';
import { tiesToProduction } from './tiesToProduction.ts';

export const rule = defineRule({
  id: 'drbd/remote-copy-partial',
  title: 'Remote copy does not recover everything',
  severity: 'warning',
  remedy:
    'Put the copy and its hardware at another site, and copy all storage of its services. Prepare and rehearse by hand what the takeover script does not start.',
  sources: [{ title: 'drbd.conf(5), connection' }],
  appliesTo: [RemoteCopy],
  check(copy, context) {
    const [{ serverId, resourceId }, { index }] = [copy, context];
    const [host, site] = [formatName(index, serverId), siteOf(serverId, index)];
    const isBeside =
      site !== undefined && diskfulReplicas(resourceId, index).every((one) => siteOf(one.serverId, index) === site);
    const ties = isBeside ? [] : tiesToProduction(copy, index);
    const workload = workloadAt(index.by(RemoteCopy, 'serverId', serverId), context);
    const lacking = lackingDependencies(workload, index);
    const left = new Set(workload.left.map(({ elementIds }) => index.get(elementIds[0])));
    return [
      ...(isBeside
        ? [
            {
              message: `The remote copy on ${host} is lost together with production, because both are at ${site.name}.`,
            },
          ]
        : []),
      ...(ties.length > 0
        ? [
            {
              message: `The remote copy on ${host} depends on ${formatNames(ties)} in production, and is lost together with it.`,
              related: ties.map(({ id }) => id),
            },
          ]
        : []),
      ...(lacking.length > 0
        ? [{ message: `After a takeover, the services on ${host} lack ${formatNames(lacking)}.` }]
        : []),
      ...(left.size > 0
        ? [{ message: `The takeover script on ${host} does not start ${formatNames([...left])}.` }]
        : []),
    ];
  },
});
