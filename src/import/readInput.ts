import type { Design } from '#core/model/design.ts';
import type { LoadProblem } from '#core/model/integrity.ts';
import { positionOf } from '#core/model/jsonError.ts';
import { MAX_DESIGN_LENGTH } from '#core/model/loadDesign.ts';
import { failAt } from '#core/model/readElements.ts';
import { succeed, type Result } from '#core/result.ts';
import { extractDesignFromSvg, isSvg } from '#diagram/image/extractDesignFromSvg.ts';
import { cleanText } from './config/cleanText.ts';
import { holdsConfig } from './config/holdsConfig.ts';
import { findGraphs, type GraphSource } from './findGraphs.ts';
import { hostListForm, notATable, otherFormatOf } from './hostList.ts';
import { formatCount } from './limits.ts';

/** The content of an input text: a design (plain or embedded in an SVG), or DOT graphs, configuration or a list of hosts still to be imported. */
export type Input =
  | { readonly format: 'json' | 'svg'; readonly design: Design }
  | { readonly format: 'dot'; readonly graphs: readonly GraphSource[] }
  | { readonly format: 'config' }
  | { readonly format: 'hosts' };

/** Loads design JSON, as `Engine.load` does. */
export type DesignLoader = (json: string) => Result<Design, readonly LoadProblem[]>;

const FORMATS =
  'Quorate reads design files, SVG and PNG images with an embedded design, DOT graphs, including graphs embedded in a document, lists of hosts as CSV or .xlsx, and the configuration of DRBD, Pacemaker, Corosync, GlusterFS, NFS and multipath.';

/**
 * Detects the format of a text by its content and reads it. Every file, paste and link goes through here, in the web
 * app, the CLI and the API; `decodeFile` turns the bytes of a file into this text. `name` is used only if the content suggests no format.
 */
export function readInput(text: string, load: DesignLoader, name = ''): Result<Input, readonly LoadProblem[]> {
  const readDesign = (format: 'json' | 'svg', json: string): Result<Input, readonly LoadProblem[]> => {
    const design = load(json);
    return design.ok ? succeed({ format, design: design.value }) : design;
  };
  if (text.trim() === '') return failAt('', 'The file is empty.');
  const marker = /^<{7}(?: |$)/m.exec(text);
  if (marker) {
    const { line } = positionOf(text, marker.index);
    return failAt(`line ${line}, column 1`, 'The file has a merge conflict marker. Resolve the conflict first.');
  }
  if (isSvg(text)) {
    const json = extractDesignFromSvg(text);
    if (json?.startsWith('{')) return readDesign('svg', json);
    return failAt(
      '',
      'The SVG image has no embedded design. Quorate includes one only if you choose “Embed design” or --embed.',
    );
  }
  if (text.length > MAX_DESIGN_LENGTH) {
    const [length, limit] = [formatCount(text.length), formatCount(MAX_DESIGN_LENGTH)];
    return failAt('', `The text has ${length} characters. The limit is ${limit}.`);
  }
  if (/^\s*\{\s*"blockdevices"/.test(cleanText(text.slice(0, 1_000)))) return succeed({ format: 'config' });
  if (/^\s*\{\s*(?:["}]|$)/.test(text)) return readDesign('json', text);
  const graphs = findGraphs(text);
  if (!graphs.ok) return failAt('', graphs.error);
  if (graphs.value.length > 0) return succeed({ format: 'dot', graphs: graphs.value });
  // Rows of an address and a name are also the lines of /etc/hosts.
  const list = hostListForm(text);
  if (list !== 'titled' && holdsConfig({ name, text })) return succeed({ format: 'config' });
  if (list) return succeed({ format: 'hosts' });
  if (isDamagedJson(text)) return readDesign('json', text);
  const embedded = /"format"\s*:\s*"cluster-design"/.exec(text);
  if (embedded) {
    const { line } = positionOf(text, embedded.index);
    return failAt(`line ${line}`, 'The file contains a design, but other text comes first. Remove the text around it.');
  }
  const other = otherFormatOf(text);
  if (other === 'an Ansible inventory') return failAt('', notATable(other));
  const what = /^\s*<[?!a-z]/i.test(text)
    ? 'The file is HTML or XML without a DOT graph.'
    : `Unknown file format${other ? `: this is ${other}` : ''}.`;
  return failAt('', `${what} ${FORMATS}`);
}

/** Reads a text that must hold a design. `hint` tells the user what to do if it is a DOT graph instead. */
export function readDesignInput(
  text: string,
  load: DesignLoader,
  hint: string,
): Result<Extract<Input, { readonly design: Design }>, readonly LoadProblem[]> {
  const input = readInput(text, load);
  if (!input.ok) return input;
  if (input.value.format === 'config')
    return failAt('', 'This is a configuration file, not a design. Import it first.');
  if (input.value.format === 'hosts') return failAt('', 'This is a list of hosts, not a design. Import it first.');
  return input.value.format === 'dot' ? failAt('', `This is a DOT graph, not a design. ${hint}`) : succeed(input.value);
}

/** True for text that was meant as JSON although it does not start as a JSON object does: after a comment, for example. */
function isDamagedJson(text: string): boolean {
  const start = text.trimStart();
  if (/^(?:\{\s*(?:\/[/*]|#|['\u2018-\u201e]|\w+\s*:)|\[\s*[[{"\]])/.test(start)) return true;
  return /^(?:\{|\/[/*]|#[^\n]*\n\s*\{)/.test(start) && text.includes('"cluster-design"');
}
