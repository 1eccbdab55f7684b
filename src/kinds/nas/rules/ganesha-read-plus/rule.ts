import { patchElement } from '#core/edits/edit.ts';
import { defineRule } from '#core/rules/rule.ts';
import { TARGET_SYSTEMS } from '#kinds/common/index.ts';
import { Export, NfsServer } from '../../model/elements.ts';

export const rule = defineRule({
  id: 'nas/ganesha-read-plus',
  title: 'NFS 4.2 with an old NFS-Ganesha returns wrong data',
  severity: 'warning',
  remedy: 'Use NFS 4.1, or install NFS-Ganesha 6.2 or later.',
  sources: [
    { title: 'NFS-Ganesha, issue 1188', url: 'https://github.com/nfs-ganesha/nfs-ganesha/issues/1188' },
    { title: 'Flatcar, issue 1565', url: 'https://github.com/flatcar/Flatcar/issues/1565' },
  ],
  appliesTo: [Export],
  originFields: ['export.version'],
  check(element, { index }) {
    const server = index.find(NfsServer, element.filerId);
    if (server?.implementation !== 'ganesha' || element.version !== '4.2') return [];
    if (TARGET_SYSTEMS[index.design.targetOs].hasFixedGanesha) return [];
    return [
      {
        message: `${element.name} uses NFS 4.2, and the NFS-Ganesha of ${server.name} may be older than 6.2. Clients with Linux 6.6 or later then cannot read what other hosts wrote.`,
        related: [server.id],
        fix: {
          label: `Use NFS 4.1 for ${element.name}`,
          edit: (design) => patchElement(design, element.id, { version: '4.1' }),
        },
      },
    ];
  },
});
