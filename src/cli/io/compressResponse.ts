import type { IncomingMessage, OutgoingHttpHeaders, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream';
import { constants, createBrotliCompress, createGzip } from 'node:zlib';

/** In order of preference. Brotli's default quality takes seconds for one script, and saves a tenth more. */
const COMPRESSORS = {
  br: () => createBrotliCompress({ params: { [constants.BROTLI_PARAM_QUALITY]: 5 } }),
  gzip: () => createGzip(),
};

/** A stand-in for the response that compresses a file as the request allows. It has only what sirv uses. */
export function compressResponse(request: IncomingMessage, response: ServerResponse): ServerResponse {
  response.setHeader('Vary', 'Accept-Encoding');
  const accepted = (request.headers['accept-encoding'] ?? '')
    .toLowerCase()
    .split(',')
    .filter((item) => !/;\s*q=0(?:\.0*)?\s*$/.test(item))
    .map((item) => item.split(';')[0]?.trim());
  const [encoding, create] = Object.entries(COMPRESSORS).find(([name]) => accepted.includes(name)) ?? [];
  if (!create || request.url?.endsWith('.png')) return response;
  const body = create();
  return Object.assign(body, {
    getHeader: (name: string) => response.getHeader(name),
    writeHead: (status: number, { 'Content-Length': _length, ...headers }: OutgoingHttpHeaders = {}) => {
      response.writeHead(status, { ...headers, 'Content-Encoding': encoding });
      // The only error is a client that has gone.
      pipeline(body, response, () => undefined);
    },
  }) as unknown as ServerResponse;
}
