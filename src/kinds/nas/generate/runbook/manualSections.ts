import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import type { ElementId } from '#core/model/element.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { dataMountOf, dataUser, Mount, pathInside, servicesOn } from '#kinds/common/index.ts';
import { Export, Filer, NfsServer } from '../../model/elements.ts';
import { exportsLines } from '../config/exportsLines.ts';

/**
 * The manual steps on filers before clients can mount, and on clustered servers whose exports squash root.
 *
 * @throws ConfigProblem for a relative path or an invalid hostname.
 */
export function manualSections(index: DesignIndex): readonly RunbookSection[] {
  return [...filerSections(index), ...ownSections(index)];
}

function filerSections(index: DesignIndex): readonly RunbookSection[] {
  return index.all(Filer).map((filer) => ({
    page: 'outside',
    topic: 'nas-filers',
    lines: [
      ...linesOf(
        `## ${escapeMarkdown(filer.name)}\n\nConfigure the filer as follows. The files in \`hosts/${filer.hostName}\` contain the equivalent settings for a Linux host.\n`,
        filer.id,
      ),
      ...exportsLines(filer, index).map(({ text, elementIds }) => ({ text: `- [ ] Export \`${text}\``, elementIds })),
      ...directoryLines(filer.id, index),
      ...settingLines(filer, index),
    ],
  }));
}

/** Manual steps on clustered NFS servers: the runbook creates the exported directories, but their contents belong to users known only to clients. */
function ownSections(index: DesignIndex): readonly RunbookSection[] {
  return index.all(NfsServer).flatMap((server): RunbookSection[] => {
    const lines = directoryLines(server.id, index);
    const mount = index.find(Mount, server.mountId);
    if (lines.length === 0 || mount === undefined) return [];
    const words = `## ${escapeMarkdown(server.name)}

The exports use root squashing, so root on a client cannot create the following directories. After \`${PHASES.resources.file}\` and before
\`${PHASES.clients.file}\`, create them on the host where \`${mount.path}\` is mounted:
`;
    return [{ page: 'outside', topic: 'nfs-servers', lines: [...linesOf(words, server.id), ...lines] }];
  });
}

/** With root squashing, clients cannot create service directories, so they are created on the server (exports(5)). */
function directoryLines(filerId: ElementId, index: DesignIndex): readonly ConfigLine[] {
  const squashed = index.by(Export, 'filerId', filerId).filter(({ rootSquash }) => rootSquash !== 'no_root_squash');
  return squashed.flatMap((served) =>
    servicesOn(served, index).flatMap((service) => {
      const mount = dataMountOf(service, service.serverId, index);
      if (mount?.sourceId !== served.id) return [];
      const path = `${served.path}/${pathInside(service.dataPath, mount.path)}`;
      const user = dataUser(service.role, index.design.targetOs);
      return linesOf(
        `- [ ] Create the directory \`${path}\`, owned by the UID that \`id -u ${user}\` reports on the clients. Copy any data owned by root into it on the server side, because \`${PHASES.clients.file}\` does not copy that data`,
        service.id,
        served.id,
      );
    }),
  );
}

const OLD_GANESHA =
  'If the filer runs NFS-Ganesha, check that it is 6.2 or later, or choose NFS 4.1 in the design. With NFS 4.2, older versions return wrong data to Linux 6.6 and later';

function settingLines(filer: Filer, index: DesignIndex): readonly ConfigLine[] {
  const { id, ip, idDomain, leaseSeconds, graceSeconds, heads } = filer;
  const versions = index.by(Export, 'filerId', id).map(({ version }) => version);
  const ports = versions.includes('3')
    ? 'ports 2049 (NFS) and 111 (rpcbind) and the mountd, lockd and statd ports'
    : 'TCP port 2049';
  return [
    ...linesOf(`- [ ] Allow the clients listed above to access ${ports} at ${ip}`, id),
    ...(heads === 'pair'
      ? linesOf(`- [ ] Configure ${ip} to fail over to the other controller with the exports`, id)
      : []),
    ...(versions.includes('4.2') ? linesOf(`- [ ] ${OLD_GANESHA}`, id) : []),
    ...(idDomain === undefined ? [] : linesOf(`- [ ] Set the NFSv4 domain to ${escapeMarkdown(idDomain)}`, id)),
    ...(leaseSeconds === undefined ? [] : linesOf(`- [ ] Set the lease time to ${leaseSeconds} s`, id)),
    ...(graceSeconds === undefined ? [] : linesOf(`- [ ] Set the grace period to ${graceSeconds} s`, id)),
  ];
}
