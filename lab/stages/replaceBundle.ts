import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { bundleDesign } from '../../src/api/bundleDesign.ts';
import { PHASES } from '../../src/bundle/runbook/phases.ts';
import { writeEntries } from '../support/writeEntries.ts';
import { BUNDLE, copyBundle } from './runbook.ts';
import type { Lab, Report } from './stage.ts';

/** The verification of the deployed bundle must say that a plan has outdated it. */
export async function checkOutdated({ guests }: Lab, report: Report): Promise<void> {
  const results = await Promise.all(guests.map((guest) => guest.attempt(`${BUNDLE}/runbook/${PHASES.verify.file}`)));
  const observed = results.some(({ ok, output }) => !ok && output.includes('this bundle is outdated')) ? 'yes' : 'no';
  report({ title: 'The old bundle', checks: [{ subject: 'It says that it is outdated', expected: 'yes', observed }] });
}

/** Gives the hosts the bundle of the changed design, as a plan asks. */
export async function replaceBundle(lab: Lab): Promise<void> {
  await rm(join(lab.folder, 'bundle'), { recursive: true });
  await writeEntries(join(lab.folder, 'bundle'), await bundleDesign(lab.plan.analysis.design));
  await copyBundle(lab);
}
