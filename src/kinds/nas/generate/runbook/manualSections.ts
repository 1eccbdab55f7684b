import { linesOf, type ConfigLine } from '#bundle/files/configFragment.ts';
import type { RunbookSection } from '#bundle/runbook/deployment.ts';
import { PHASES } from '#bundle/runbook/phases.ts';
import { powerSteps } from '#bundle/runbook/powerProcedure.ts';
import type { DesignIndex } from '#core/model/designIndex.ts';
import { escapeMarkdown } from '#formats/markdown.ts';
import { Export, Filer, NfsServer } from '../../model/elements.ts';
import { exportsLines } from '../config/exportsLines.ts';
import { squashedDirectories } from './squashedDirectories.ts';

/**
 * The manual steps on filers before clients can mount, and on clustered servers whose exports squash root.
 *
 * @throws ConfigProblem for a relative path or an invalid hostname.
 */
export function manualSections(index: DesignIndex): readonly RunbookSection[] {
  const power = index.all(Filer).flatMap(({ id, name }) =>
    powerSteps('devices', [id], {
      down: `Shut down the filer ${escapeMarkdown(name)}.`,
      up: `Start the filer ${escapeMarkdown(name)}. Wait until it serves its exports.`,
    }),
  );
  return [...filerSections(index), ...ownSections(index), ...power];
}

function ownSections(index: DesignIndex): readonly RunbookSection[] {
  return index.all(NfsServer).flatMap((server): RunbookSection[] => {
    const lines = squashedDirectories(server.id, index).flatMap(({ path, elementIds }) =>
      linesOf(`- [ ] \`${path}\``, ...elementIds),
    );
    if (lines.length === 0) return [];
    const text = `## ${escapeMarkdown(server.name)}

The exports use root squashing, so the runbook creates these directories with the mode 1777. After \`${PHASES.clients.file}\`, you can restrict
each to the user of its service:
`;
    return [{ page: 'outside', topic: 'nfs-servers', lines: [...linesOf(text, server.id), ...lines] }];
  });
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
      ...squashedDirectories(filer.id, index).flatMap(({ path, elementIds }) =>
        linesOf(
          `- [ ] Create the directory \`${path}\` with the mode 1777, so that \`${PHASES.clients.file}\` can copy the data of its service there. Afterward, you can restrict it to the user of that service`,
          ...elementIds,
        ),
      ),
      ...settingLines(filer, index),
    ],
  }));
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
