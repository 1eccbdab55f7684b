import { patchElement } from '#core/edits/edit.ts';
import { isA } from '#core/model/element.ts';
import { formatQualifiedName } from '#core/rules/formatNames.ts';
import { defineRule } from '#core/rules/rule.ts';
import { Mount, removeOptions } from '#kinds/common/index.ts';
import { Export } from '../../model/elements.ts';
import { isUdp } from '../../model/mountOptions.ts';

export const rule = defineRule<Export | Mount>({
  id: 'nas/udp',
  title: 'NFS over UDP',
  severity: 'error',
  effect: 'risks-data',
  remedy: 'Use TCP.',
  sources: [{ title: 'nfs(5), using NFS over UDP on high-speed links' }, { title: 'nfs.conf(5), udp' }],
  appliesTo: [Export, Mount],
  check(element: Export | Mount, { index }) {
    if (isA(Export, element)) {
      if (element.transport !== 'udp') return [];
      return [
        {
          message: formatUdp(element.name, element),
          fix: {
            label: `Mount ${element.name} over TCP`,
            edit: (design) => patchElement(design, element.id, { transport: undefined }),
          },
        },
      ];
    }
    const served = index.find(Export, element.sourceId);
    const asking = element.options.filter(isUdp);
    if (!served || asking.length === 0) return [];
    return [
      {
        message: formatUdp(formatQualifiedName(element, index), served),
        related: [served.id],
        fix: { label: `Mount ${element.name} over TCP`, edit: removeOptions(element.id, asking) },
      },
    ];
  },
});

function formatUdp(name: string, { version }: Export): string {
  return version === '3'
    ? `${name} uses UDP. On fast networks, fragments of different writes can be reassembled together, which corrupts data.`
    : `${name} uses UDP, which NFS ${version} does not support, so the mount fails.`;
}
