import { patchElement } from '#core/edits/edit.ts';
import { optionsByName } from '#core/model/optionList.ts';
import { Cluster } from '../../model/elements.ts';
import { definePacemakerRule } from '../definePacemakerRule.ts';

export const rule = definePacemakerRule({
  id: 'cluster/messages-in-the-clear',
  title: 'Corosync traffic is not encrypted',
  severity: 'warning',
  labSeverity: 'info',
  remedy: 'Enable encryption and authentication for Corosync traffic.',
  sources: [
    {
      title: 'corosync.conf(5), crypto_cipher, crypto_hash',
      url: 'https://manpages.debian.org/bookworm/corosync/corosync.conf.5.en.html',
    },
  ],
  appliesTo: [Cluster],
  originFields: ['cluster.encryption'],
  check(cluster) {
    // An extra option replaces the generated one.
    const extras = optionsByName(cluster.extraCorosyncOptions?.filter(({ section }) => section === 'totem'));
    const isUnsigned = extras['crypto_hash'] === 'none';
    if (cluster.encryption !== 'off' && !isUnsigned) return [];
    const rest = cluster.extraCorosyncOptions?.filter(
      ({ name, value }) => !name.startsWith('crypto_') || value !== 'none',
    );
    return [
      {
        message: `Corosync traffic in ${cluster.name} is neither encrypted nor authenticated. Any host on its networks can join the cluster and have nodes fenced.`,
        fix: {
          label: `Encrypt Corosync traffic in ${cluster.name}`,
          edit: (design) =>
            patchElement(design, cluster.id, { encryption: undefined, ...(rest && { extraCorosyncOptions: rest }) }),
        },
      },
    ];
  },
});
