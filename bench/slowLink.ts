import { once } from 'node:events';
import { connect, createServer, type AddressInfo, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';

/** The bytes that are passed on at once, so that connections take turns. */
const PIECE = 8_192;

/** A proxy whose connections share one download rate. */
export interface SlowLink {
  readonly url: string;
  /** The bytes, with headers, that had been downloaded at a time of `Date.now()`. */
  bytesAt(time: number): number;
  close(): void;
}

/** Opens a proxy on loopback in front of a local server. */
export async function openSlowLink(target: string, bitsPerSecond: number): Promise<SlowLink> {
  const pieces: { readonly time: number; readonly bytes: number }[] = [];
  const sockets: Socket[] = [];
  let freeAt = 0;
  async function* throttle(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      for (let at = 0; at < chunk.length; at += PIECE) {
        const piece = chunk.subarray(at, at + PIECE);
        // A timer that fires a little late must not lower the rate.
        freeAt = Math.max(freeAt, performance.now() - 5) + (piece.length * 8_000) / bitsPerSecond;
        await sleep(Math.max(0, freeAt - performance.now()));
        pieces.push({ time: Date.now(), bytes: piece.length });
        yield piece;
      }
    }
  }
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect(Number(new URL(target).port), '127.0.0.1');
    sockets.push(client, server);
    client.pipe(server);
    pipeline(server, throttle, client, () => server.destroy());
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}/`,
    bytesAt: (until) => pieces.reduce((sum, { time, bytes }) => sum + (time <= until ? bytes : 0), 0),
    close: () => {
      proxy.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}
