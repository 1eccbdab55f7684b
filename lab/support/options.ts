import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { CHANGE_NAMES, type ChangeName } from './changeNames.ts';
import { DEFAULT_FAULTS, FAULT_NAMES, type FaultName } from './faultNames.ts';
import { LabError } from './system.ts';

export const USAGE = `Usage: npm run lab -- TEMPLATE|FILE [options]
       npm run lab -- --release [TEMPLATE...]

Boots the servers of a design under QEMU, runs its runbook, injects faults, and compares the outcome with the simulation.

  --services ROLE[,ROLE]  Keep only the services of these types, which is faster. For example: imap,smtp
  --without HOST[,HOST]   Leave these servers out, such as all clients but one.
  --add FILE[,FILE]       Install these kernel modules (.ko) and packages (.deb) in every guest. DRBD 9 needs that.
  --os debian-12|debian-13
                          Override the target OS of the design.
  --ansible               Deploy with the bundle's playbook.
  --dry-runs              Before each script, run it with --dry-run, and check that this changes nothing.
  --rerun                 Run the runbook a second time, and check that this changes nothing.
  --update                Before the faults, follow the rolling update on every host, and reinstall the packages of its services.
  --changes NAME[,NAME]   Before the faults, plan and apply these changes to the running hosts:
                          fencing, service, grow, brick, resource, node, mount
  --faults NAME[,NAME]    The faults to inject, in this order: ${FAULT_NAMES.join(', ')}.
                          Default: ${DEFAULT_FAULTS.join()}
  --slowdown 1-9          Run all clocks this many times slower, for more servers than cores. This turns KVM off.
  --until STEP            Stop after a script, such as 40.
  --resume                Continue an earlier run from its last checkpoint.
  --keep                  At the end, leave the guests running until you press Ctrl+C.
  --name NAME             The name of the run's folder. Default: the name of the template or file.

--release runs the basic templates that have no row in docs/reference/lab.md, or the named ones, and writes their rows.
Repeat the command to resume.

Images and runs are stored in $QUORATE_LAB_DIR, by default ~/.cache/quorate-lab.
Exit codes: 0 passed or stopped by --until, 1 failed, 2 cannot run, 130 interrupted.`;

export interface Options {
  /** A template id or the path of a design file. */
  readonly source: string;
  readonly services: readonly string[] | undefined;
  readonly without?: readonly string[] | undefined;
  /** The absolute paths of kernel modules and packages. */
  readonly added: readonly string[];
  readonly dryRuns: boolean;
  readonly os: string | undefined;
  readonly ansible: boolean;
  readonly rerun: boolean;
  readonly update: boolean;
  readonly changes: readonly ChangeName[];
  readonly faults: readonly FaultName[];
  readonly slowdown: number;
  readonly until: string | undefined;
  readonly resume: boolean;
  readonly keep: boolean;
  readonly imageFolder: string;
  readonly runFolder: string;
}

/** Reads the command line. Returns undefined for `--help`. */
export function readOptions(args: readonly string[], env: NodeJS.ProcessEnv): Options | undefined {
  const { values, positionals } = parse(args);
  if (values.help) return undefined;
  const [source] = positionals;
  if (source === undefined || positionals.length > 1) throw new LabError(`Specify one template or file.\n\n${USAGE}`);
  const name = values.name ?? source.replace(/^.*\/|\.(quorate\.)?json$/g, '').replace(/\W+/g, '-');
  if (!/^[\w-]{1,40}$/.test(name)) throw new LabError('Specify --name with 1 to 40 letters, digits, "-" and "_".');
  const folder = resolve(env['QUORATE_LAB_DIR'] ?? join(homedir(), '.cache/quorate-lab'));
  // The path appears in QEMU options, configuration files and socket addresses.
  if (!/^[\w./-]{1,50}$/.test(folder)) {
    throw new LabError(`Set QUORATE_LAB_DIR to a path of at most 50 letters, digits and "./_-". ${folder} is not one.`);
  }
  const { slowdown = '1' } = values;
  if (!/^[1-9]$/.test(slowdown)) throw new LabError('--slowdown takes a whole number from 1 to 9.');
  return {
    source,
    services: values.services?.split(','),
    without: values.without?.split(','),
    added: values.add?.split(',').map(readAddedFile) ?? [],
    dryRuns: values['dry-runs'] === true,
    os: values.os,
    ansible: values.ansible === true,
    rerun: values.rerun === true,
    update: values.update === true,
    changes: readNames('--changes', values.changes, CHANGE_NAMES) ?? [],
    faults: readNames('--faults', values.faults, FAULT_NAMES) ?? DEFAULT_FAULTS,
    slowdown: Number(slowdown),
    until: values.until,
    resume: values.resume === true,
    keep: values.keep === true,
    imageFolder: join(folder, 'images'),
    runFolder: join(folder, 'runs', name),
  };
}

function readAddedFile(file: string): string {
  if (!/\.(?:ko|deb)$/.test(file)) throw new LabError(`--add takes .ko and .deb files. "${file}" is neither.`);
  if (!existsSync(file)) throw new LabError(`${file} does not exist.`);
  return resolve(file);
}

function readNames<T extends string>(option: string, list: string | undefined, names: readonly T[]): T[] | undefined {
  return list?.split(',').map((text) => {
    const name = names.find((one) => one === text);
    if (!name) throw new LabError(`${option} takes ${names.join(', ')}. "${text}" is none of them.`);
    return name;
  });
}

const TEXT = { type: 'string' } as const;
const FLAG = { type: 'boolean' } as const;
const CONFIG = {
  allowPositionals: true,
  options: {
    services: TEXT,
    without: TEXT,
    add: TEXT,
    'dry-runs': FLAG,
    os: TEXT,
    changes: TEXT,
    faults: TEXT,
    slowdown: TEXT,
    until: TEXT,
    name: TEXT,
    ansible: FLAG,
    rerun: FLAG,
    update: FLAG,
    resume: FLAG,
    keep: FLAG,
    help: FLAG,
  },
} as const;

function parse(args: readonly string[]): ReturnType<typeof parseArgs<typeof CONFIG>> {
  try {
    return parseArgs({ ...CONFIG, args: [...args] });
  } catch (error) {
    throw new LabError(`${(error as Error).message}\n\n${USAGE}`);
  }
}
