import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { openSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { GuestPlan } from '../plan/planLab.ts';
import { attempt, LabError, outputOf, progress, waitFor, type RunOptions, type RunResult } from '../support/system.ts';
import type { Image } from './images.ts';
import { qemuCommand, SNAPSHOT, type Boot } from './qemuCommand.ts';

const BOOT_SECONDS = 600;

/** A server of the design, as a QEMU process that is reached over SSH. */
export class Guest {
  readonly plan: GuestPlan;
  readonly image: Image;
  readonly folder: string;
  /** How often a fence device has powered it off, or it has reset itself. */
  timesFenced = 0;
  /** While true, powering it on does not boot it. The cluster can then be observed without it. */
  isHeld = false;
  startedAt = 0;
  readonly #sshConfig: string;
  #isShuttingDown = false;
  #qemu: ChildProcess | undefined;
  #replies: AsyncIterator<string> | undefined;

  constructor(plan: GuestPlan, image: Image, runFolder: string) {
    this.plan = plan;
    this.image = image;
    this.folder = join(runFolder, 'guests', plan.hostName);
    this.#sshConfig = join(runFolder, 'ssh_config');
  }

  get name(): string {
    return this.plan.hostName;
  }

  get isRunning(): boolean {
    return this.#qemu?.exitCode === null && this.#qemu.signalCode === null;
  }

  async start(boot: Boot = 'normal'): Promise<void> {
    if (this.isRunning || this.isHeld) return;
    const [program = '', ...args] = qemuCommand(this.plan, this.image, this.folder, boot);
    const log = openSync(join(this.folder, 'qemu.log'), 'a');
    const qemu = spawn(program, args, { stdio: ['pipe', 'pipe', log], detached: true });
    qemu.stdin?.on('error', () => undefined);
    qemu.on('exit', (code) => {
      if (code === 0 && !this.#isShuttingDown) void this.#afterReset();
    });
    this.#qemu = qemu;
    this.#replies = qemu.stdout ? createInterface(qemu.stdout)[Symbol.asyncIterator]() : undefined;
    this.startedAt = Date.now();
    await this.monitor('qmp_capabilities');
  }

  /** Cuts the power. Everything that the guest has not written to its disks is lost. */
  async kill(): Promise<void> {
    if (!this.#qemu || !this.isRunning) return;
    this.#qemu.kill('SIGKILL');
    await once(this.#qemu, 'exit');
    await this.#disconnect();
  }

  /** Shuts down in an orderly way. */
  async shutDown(): Promise<void> {
    this.#isShuttingDown = true;
    // The connection may end before the command returns.
    await this.attempt('systemctl poweroff', { seconds: 30 });
    await waitFor(`${this.name} to shut down`, BOOT_SECONDS, () => !this.isRunning);
    this.#isShuttingDown = false;
    await this.#disconnect();
  }

  /** Reboots in an orderly way, and waits until the guest is back. */
  async reboot(): Promise<void> {
    await this.shutDown();
    await this.start();
    await this.waitForSsh();
  }

  async #afterReset(): Promise<void> {
    progress(`  ${this.name} has reset itself.`);
    this.timesFenced += 1;
    await this.#disconnect();
    await this.start().catch(({ message }: Error) => progress(`  ${message}`));
  }

  async #disconnect(): Promise<void> {
    await attempt(['ssh', '-F', this.#sshConfig, '-O', 'exit', this.plan.sshAddress]);
  }

  /** Stores the memory of the paused guest in its disk image. */
  async save(): Promise<void> {
    const error = await this.monitor('human-monitor-command', { 'command-line': `savevm ${SNAPSHOT}` });
    if (error !== '') throw new LabError(`Cannot save ${this.name}: ${String(error)}`);
  }

  /** Runs a command of the QEMU Machine Protocol. */
  async monitor(execute: string, args: object = {}): Promise<unknown> {
    this.#qemu?.stdin?.write(`${JSON.stringify({ execute, arguments: args })}\n`);
    for (let line = await this.#replies?.next(); line && !line.done; line = await this.#replies?.next()) {
      const reply = JSON.parse(line.value) as { return?: unknown; error?: { desc: string } };
      if (reply.error) throw new LabError(`QEMU of ${this.name}: ${reply.error.desc}`);
      if ('return' in reply) return reply.return;
    }
    throw new LabError(`QEMU of ${this.name} has exited. See ${join(this.folder, 'qemu.log')}.`);
  }

  async waitForSsh(): Promise<void> {
    const what = `${this.name} to boot (see ${join(this.folder, 'console.log')})`;
    await waitFor(what, BOOT_SECONDS, async () => (await this.attempt('true', { seconds: 60 })).ok);
  }

  /** Runs a Bash command as root. */
  attempt(command: string, options?: RunOptions): Promise<RunResult> {
    return attempt(['ssh', '-F', this.#sshConfig, this.plan.sshAddress, command], options);
  }

  /** Like `attempt`, but returns the standard output and throws if the command fails. */
  async run(command: string, options?: RunOptions): Promise<string> {
    return outputOf(await this.attempt(command, { seconds: 600, ...options }), `On ${this.name}, "${command}"`);
  }
}
