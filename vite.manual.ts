import { readdirSync, readFileSync } from 'node:fs';
import { extname, posix, sep } from 'node:path';
import { Marked } from 'marked';
import type { Plugin } from 'vite';
import { quoteXml } from './src/formats/xml.ts';
import { CONTENT_SECURITY_POLICY } from './src/platform/hostHeaders.ts';

const FOLDERS = ['docs/guide', 'docs/reference'];
const STYLE = 'docs/manual.css';
const CONTENTS = 'docs/guide/README.md';
const CONTENT_TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.css': 'text/css',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
};

/** Publishes the guide and the reference as HTML beside the app, so that its help can link to them, also offline. */
export function manual(): Plugin {
  return {
    name: 'manual',
    generateBundle() {
      for (const [fileName, source] of manualFiles()) this.emitFile({ type: 'asset', fileName, source });
    },
    configureServer({ middlewares }) {
      middlewares.use(({ url = '' }, response, next) => {
        const content = url.startsWith('/docs/') ? manualFiles().get(url.slice(1)) : undefined;
        if (content === undefined) next();
        else response.setHeader('Content-Type', CONTENT_TYPES[extname(url)] ?? '').end(content);
      });
    },
  };
}

function manualFiles(): ReadonlyMap<string, string | Uint8Array> {
  const sources = FOLDERS.flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((path) => posix.join(folder, ...path.split(sep))),
  );
  const pages = new Set(sources.filter((path) => path.endsWith('.md')));
  const assets = [STYLE, ...sources.filter((path) => /\.(png|svg)$/.test(path))];
  return new Map<string, string | Uint8Array>([
    ...[...pages].map((path) => [htmlName(path), renderPage(path, pages)] as const),
    ...assets.map((path) => [path, readFileSync(path)] as const),
  ]);
}

function renderPage(path: string, pages: ReadonlySet<string>): string {
  const folder = posix.dirname(path);
  const marked = new Marked({
    renderer: {
      heading({ depth, text, tokens }) {
        const id = text
          .toLowerCase()
          .replace(/[^\w -]/g, '')
          .replaceAll(' ', '-');
        return `<h${depth} id="${id}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const [file = ''] = href.split('#');
        const text = this.parser.parseInline(tokens);
        if (/^(https:|#)/.test(href)) return false;
        // Source files and contributor pages are not published.
        return pages.has(posix.join(folder, file)) ? `<a href="${quoteXml(htmlName(href))}">${text}</a>` : text;
      },
    },
  });
  const markdown = readFileSync(path, 'utf8');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${quoteXml(/^# (.*)/.exec(markdown)?.[1] ?? '')} – Quorate</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="${posix.relative(folder, STYLE)}">
</head>
<body>
<nav><a href="${htmlName(posix.relative(folder, CONTENTS))}">Quorate user guide</a></nav>
<main>
${marked.parse(markdown, { async: false })}</main>
</body>
</html>
`;
}

function htmlName(path: string): string {
  return path.replace(/\.md(?=#|$)/, '.html').replace('README.html', 'contents.html');
}
