import { connect, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { RECORD_PORT } from '../hosts/initramfs.ts';
import type { Check } from './stage.ts';

const INTERVAL_MS = 250;
/** A client gives up on a silent connection after this time, and connects again. */
export const TIMEOUT_MS = 5000;

/** A connection to a server that stores records. */
export interface RecordSession {
  /** True once the server has acknowledged the record. */
  store(number: number): Promise<boolean>;
  /** Undefined if the server cannot be asked. */
  list(): Promise<readonly number[] | undefined>;
  close(): void;
}

/** A client that writes numbered records and remembers which of them the server acknowledged. */
export class RecordWriter {
  ip: string;
  /** What the report calls the records. */
  readonly noun: string = 'records';
  /** Where the records may be. After a failed request, the next one is tried. */
  mountPoints: readonly string[];
  readonly #name: string;
  readonly #port: number;
  /** The time of each acknowledgment, by record number. */
  readonly #acknowledged = new Map<number, number>();
  #isStopped = false;

  constructor(ip: string, mountPoint: string, port = RECORD_PORT) {
    this.ip = ip;
    this.mountPoints = [mountPoint];
    this.#name = `quorate-lab-${ip}-${Date.now()}`;
    this.#port = port;
  }

  get count(): number {
    return this.#acknowledged.size;
  }

  /** Writes until `stop` is called. */
  async write(): Promise<void> {
    let number = 0;
    while (!this.#isStopped) {
      const { ip } = this;
      const session = this.open(TIMEOUT_MS);
      while (!this.#isStopped && this.ip === ip && (await session.store((number += 1)))) {
        this.#acknowledged.set(number, Date.now());
        await sleep(INTERVAL_MS);
      }
      session.close();
      this.mountPoints = [...this.mountPoints.slice(1), ...this.mountPoints.slice(0, 1)];
      await sleep(1000);
    }
  }

  /** Continues on another host, and waits until no request to the previous one is pending. */
  async redirect(ip: string): Promise<void> {
    this.ip = ip;
    await sleep(TIMEOUT_MS);
  }

  stop(): void {
    this.#isStopped = true;
  }

  /** True if a record was acknowledged in the last few seconds. */
  get isWriting(): boolean {
    return ([...this.#acknowledged.values()].at(-1) ?? 0) > Date.now() - TIMEOUT_MS;
  }

  /** The longest time without an acknowledgment from `since` until `until`, in seconds. */
  outageSince(since: number, until: number = Date.now()): number {
    const times = [since, ...[...this.#acknowledged.values()].filter((time) => time > since && time < until), until];
    return times.reduce((longest, time, at) => Math.max(longest, time - (times[at - 1] ?? time)), 0) / 1000;
  }

  /** How many acknowledged records the server does not have. Undefined if it cannot be asked. */
  async countLost(): Promise<number | undefined> {
    return (await this.lostTimes())?.length;
  }

  /** When each of them was acknowledged. */
  async lostTimes(): Promise<number[] | undefined> {
    const expected = [...this.#acknowledged];
    const session = this.open(60_000);
    const stored = await session.list();
    session.close();
    if (stored === undefined) return undefined;
    const numbers = new Set(stored);
    return expected.flatMap(([number, time]) => (numbers.has(number) ? [] : time));
  }

  protected open(timeout: number): RecordSession {
    const { socket, ask } = this.#connect(timeout);
    const file = `${this.mountPoints[0]}\t${this.#name}`;
    return {
      store: async (number) => (await ask(`${file}\t${number}`)) === 'ok',
      list: async () => (await ask(file))?.split(' ').map(Number),
      close: () => socket.destroy(),
    };
  }

  /** `ask` returns undefined if the connection ends before the reply. */
  #connect(timeout: number): { readonly socket: Socket; ask(request: string): Promise<string | undefined> } {
    const socket = connect({ host: this.ip, port: this.#port, timeout, noDelay: true });
    const lines = createInterface(socket).on('error', () => undefined);
    socket.on('timeout', () => socket.destroy()).on('error', () => undefined);
    const closed = new Promise<undefined>((resolve) => socket.on('close', () => resolve(undefined)));
    return {
      socket,
      ask: (request) => {
        socket.write(`${request}\n`);
        return Promise.race([new Promise<string>((resolve) => lines.once('line', resolve)), closed]);
      },
    };
  }
}

/** The outage since an event, and the lost records. Those are not counted while an allowed outage lasts. */
export async function recordChecks(
  writer: RecordWriter,
  since: number,
  isOutageAllowed = false,
): Promise<readonly Check[]> {
  const seconds = Math.round(writer.outageSince(since));
  const outage: Check = {
    subject: `Outage of ${writer.noun} at ${writer.ip}`,
    observed: `${seconds} s`,
    figure: { name: 'outage', value: seconds },
  };
  if (isOutageAllowed && !writer.isWriting) return [outage];
  return [outage, await lostCheck(writer)];
}

export async function lostCheck(writer: RecordWriter, when = ''): Promise<Check> {
  const subject = `Lost ${writer.noun}${when}, of ${writer.count} acknowledged`;
  const figure = { name: 'records', value: writer.count } as const;
  return { subject, expected: '0', observed: String((await writer.countLost()) ?? 'unreadable'), figure };
}
