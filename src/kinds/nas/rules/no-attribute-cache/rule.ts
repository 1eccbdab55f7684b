import { formatNames, formatQualifiedName } from '../../../../core/rules/formatNames.ts';
import { defineRule } from '../../../../core/rules/rule.ts';
import { Mount, servicesIn } from '../../../common/index.ts';
import { removeOptions } from '../../edits/removeOptions.ts';
import { Export } from '../../model/elements.ts';
import { formatOptions } from '../../model/formatOptions.ts';
import { disablesAttributeCache } from '../../model/mountOptions.ts';

export const rule = defineRule({
  id: 'nas/no-attribute-cache',
  title: 'A mail spool without an attribute cache',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Take noac and actimeo=0 out; one server at a time works on a spool.',
  sources: [{ title: 'nfs(5), ac and noac' }],
  appliesTo: [Mount],
  check(mount, { index }) {
    const forgetting = mount.options.filter(disablesAttributeCache);
    const spools = servicesIn(mount, index).filter(({ role }) => role === 'imap');
    if (!index.find(Export, mount.sourceId) || forgetting.length === 0 || spools.length === 0) return [];
    const said = formatOptions(forgetting);
    return [
      {
        message: `${formatQualifiedName(mount, index)} has the option ${said}: each look of ${formatNames(spools)} at a message is a round trip, and each write waits for the NFS server.`,
        related: spools.map(({ id }) => id),
        fix: { label: `Take ${said} out`, edit: removeOptions(mount.id, forgetting) },
      },
    ];
  },
});
