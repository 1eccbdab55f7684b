import { TARGET_OS, type TargetOs } from '#core/model/design.ts';
import { leaveOut, quoted, settingOf, type Report } from '#formats/config/source.ts';
import type { Documents } from './documents.ts';

/** The target OS from the first os-release(5) file that names a supported system. */
export function readTargetOs(documents: Documents, report: Report): TargetOs | undefined {
  let first: TargetOs | undefined;
  for (const document of documents('os-release')) {
    const { content } = document;
    const [id = '', version = ''] = ['ID', 'VERSION_ID'].map((name) => settingOf(content, name)?.value);
    const family = /^(?:rhel|centos|rocky|almalinux|ol)$/.test(id) ? 'el' : id.replace(/^sles.*/, 'sles');
    const name = `${family}-${family === 'ubuntu' ? version : version.split('.', 1)[0]}`;
    const found = (Object.keys(TARGET_OS) as TargetOs[]).find((one) => one === name);
    if (!found) leaveOut(report, document, `${quoted(`${id} ${version}`)} is not a supported target OS.`);
    else if (first && found !== first)
      leaveOut(
        report,
        document,
        `A design has one target OS. ${TARGET_OS[first]} was imported, not ${TARGET_OS[found]}.`,
      );
    first ??= found;
  }
  return first;
}
