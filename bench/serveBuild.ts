import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';

/** Runs `quorate serve` of a built command on a free port while `use` runs. */
export async function serveBuild<T>(program: string, use: (url: string) => Promise<T>): Promise<T> {
  const server = spawn(process.execPath, [program, 'serve', '--port', '0', '--host', '127.0.0.1'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    const [line] = (await once(createInterface(server.stdout), 'line')) as [string];
    return await use(`${/http:\S+/.exec(line)?.[0]}/`);
  } finally {
    server.kill();
  }
}
