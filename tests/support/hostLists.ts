import { runIn } from '../cli/quorate.ts';

export const HOST_ROWS = [
  ['Server name', 'Site', 'Rack', 'IP address', 'iLO', 'RAM (GB)', 'Data disk (TB)', 'OS'],
  ['ash', 'Zürich', 'R1', '10.20.0.11', '10.99.0.11', 16, 7.68, 'RHEL 9'],
  ['elm', 'Zürich', 'R2', '10.20.0.12', '10.99.0.12', 16, 7.68, 'RHEL 9'],
  ['yew', 'Zürich', 'R2', '10.20.0.13', '10.99.0.13', 64, 2, 'RHEL 9'],
];

/** Gives the content of a file to `quorate import`. */
export async function importHosts(content, ...options) {
  const { status, stdout, stderr } = await runIn('.', ['import', '-', ...options], content);
  const all = (wanted) => Object.values(JSON.parse(stdout.toString()).elements).filter(({ type }) => type === wanted);
  return { code: status, stdout: stdout.toString(), stderr: stderr.toString(), all };
}
