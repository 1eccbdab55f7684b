import { connect } from 'node:net';

const PROTOCOL_3 = 196_608;

export interface PostgresClient {
  /** The first column of each row, after the transaction has committed. Undefined after an error or a lost connection. */
  query(sql: string): Promise<readonly string[] | undefined>;
  close(): void;
}

/** Connects as postgres with `trust` authentication (PostgreSQL manual, frontend/backend protocol, simple query). */
export function connectPostgres(host: string, port: number, timeout: number): PostgresClient {
  const socket = connect({ host, port, timeout, noDelay: true });
  socket.on('timeout', () => socket.destroy()).on('error', () => undefined);
  const messages = readMessages(socket);
  const untilReady = async (): Promise<readonly string[] | undefined> => {
    const rows: string[] = [];
    for (;;) {
      const { value } = await messages.next().catch(() => ({ value: undefined }));
      if (!value || value.type === 'E') return void socket.destroy();
      if (value.type === 'Z') return rows;
      if (value.type === 'D') rows.push(value.body.toString('utf8', 6, 6 + value.body.readInt32BE(2)));
    }
  };
  socket.write(withLength(Buffer.concat([int32(PROTOCOL_3), Buffer.from('user\0postgres\0\0')])));
  const started = untilReady();
  return {
    query: async (sql) => {
      if (!(await started) || socket.destroyed) return undefined;
      socket.write(Buffer.concat([Buffer.from('Q'), withLength(Buffer.from(`${sql}\0`))]));
      return untilReady();
    },
    close: () => socket.destroy(),
  };
}

/** A message is a type byte, a length that includes itself, and a body. */
async function* readMessages(
  chunks: AsyncIterable<Buffer>,
): AsyncGenerator<{ readonly type: string; readonly body: Buffer }, undefined> {
  let buffer = Buffer.alloc(0);
  for await (const chunk of chunks) {
    buffer = Buffer.concat([buffer, chunk]);
    while (buffer.length >= 5 && buffer.length > buffer.readInt32BE(1)) {
      const end = 1 + buffer.readInt32BE(1);
      yield { type: buffer.toString('latin1', 0, 1), body: buffer.subarray(5, end) };
      buffer = buffer.subarray(end);
    }
  }
}

function withLength(body: Buffer): Buffer {
  return Buffer.concat([int32(body.length + 4), body]);
}

function int32(value: number): Buffer {
  const buffer = Buffer.alloc(4);
  buffer.writeInt32BE(value);
  return buffer;
}
