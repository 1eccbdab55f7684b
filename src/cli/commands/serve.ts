import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import { isIPv6, type AddressInfo } from 'node:net';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import sirv from 'sirv';
import { hostHeaders } from '#platform/hostHeaders.ts';
import { defineCommand, EXIT, Failure, type Command } from '../command.ts';
import { compressResponse } from '../io/compressResponse.ts';
import { writeOutput } from '../io/output.ts';
import { codeOf, reasonOf } from '../io/systemError.ts';
import { number, text } from '../options.ts';

/** Browsers store designs per origin, so this port and the name "localhost" must stay the same between releases. */
const DEFAULT_PORT = 4173;
const LOOPBACK = '127.0.0.1';

const LISTEN_ERRORS: Readonly<Record<string, string>> = {
  EADDRINUSE: 'the port is in use. Choose another one with --port.',
  EADDRNOTAVAIL: 'the address is not available on this machine.',
  ENOTFOUND: 'the hostname is unknown.',
};

export const serve: Command = defineCommand({
  operands: [],
  summary: 'Serve the web app until you press Ctrl+C.',
  options: {
    port: number('N', `Use this port (default: ${DEFAULT_PORT}), or a free one for 0.`, {
      most: 65_535,
      isWhole: true,
    }),
    host: text('ADDRESS', `Listen here (default: ${LOOPBACK}, for this machine only).`),
  },
  run: async ({ port = DEFAULT_PORT, host }) => {
    const server = createServer(serveFolder(webAppFolder()));
    try {
      await once(server.listen(port, host ?? LOOPBACK), 'listening');
    } catch (error) {
      const reason = LISTEN_ERRORS[codeOf(error)] ?? reasonOf(error);
      throw new Failure(`cannot listen on ${host ?? LOOPBACK}, port ${port}: ${reason}`);
    }
    const name = host === undefined ? 'localhost' : isIPv6(host) ? `[${host}]` : host;
    const url = `http://${name}:${(server.address() as AddressInfo).port}`;
    await writeOutput(undefined, `Quorate is ready at ${url} (press Ctrl+C to stop).\n`);
    await once(server, 'close');
    return EXIT.fine;
  },
});

/** The command is built into dist/cli, and the web app into dist. */
function webAppFolder(): string {
  const folder = join(fileURLToPath(import.meta.url), '../..');
  if (!existsSync(join(folder, 'index.html')))
    throw new Failure(`the web app is missing from ${folder}. Run "npm run build".`);
  return folder;
}

function serveFolder(folder: string): RequestListener {
  // `dev` looks files up per request, so that an upgrade under a running server is picked up.
  const files = sirv(folder, { dev: true, etag: true });
  return (request, response) => {
    for (const [name, value] of Object.entries(hostHeaders(request.url ?? ''))) response.setHeader(name, value);
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { Allow: 'GET, HEAD' }).end();
      return;
    }
    // The app needs no partial content, and sirv throws on a reversed range.
    delete request.headers.range;
    files(
      request,
      compressResponse(request, response),
      () => void response.writeHead(404, { 'Content-Type': 'text/plain' }).end('Not found\n'),
    );
  };
}
