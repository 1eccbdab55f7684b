import { parseXml, XmlComment, XmlElement, XmlError } from '@rgrove/parse-xml';
import type { Option } from '#core/model/optionList.ts';
import { ConfigError, lineAt, lineIndexer, requireDepth, type Located, type Section } from './source.ts';

/** An XML element with its line. */
export interface XmlNode extends Located {
  readonly name: string;
  readonly children: readonly XmlNode[];
  attribute(name: string): string | undefined;
  attributes(): readonly Option[];
  text(): string;
}

/**
 * Parses a section as XML. Entities that a document defines are refused, never expanded or fetched. The tags of an element, and of the
 * elements around it, are marked as used when its text or an attribute is read, except an `id` that is not a reference.
 *
 * @throws ConfigError
 */
export function readXml(section: Section): XmlNode {
  const joined = section.lines.join('\n');
  const text = joined.trimStart();
  const indexAt = lineIndexer(section);
  const lineOf = (offset: number): number => indexAt(offset + joined.length - text.length);
  const convert = (element: XmlElement, level: number, markParent: () => void): XmlNode => {
    const start = text.slice(element.start, Math.min(element.end, element.start + 400));
    const tagEnd = element.children.some((child) => child instanceof XmlElement) ? start.indexOf('<', 1) : -1;
    const at = lineAt(section, lineOf(element.start), tagEnd < 0 ? start : start.slice(0, tagEnd));
    requireDepth(level, at);
    let isMarked = false;
    const markUsed = (): void => {
      if (isMarked) return;
      isMarked = true;
      const inner = element.children.find((child) => child instanceof XmlElement || child instanceof XmlComment);
      const [first, last] = [lineOf(element.start), lineOf(element.end - 1)];
      const head = inner ? Math.max(first, lineOf(inner.start) - 1) : last;
      for (let index = first; index <= head; index += 1) section.markUsed?.(section.firstLine + index);
      section.markUsed?.(section.firstLine + last);
      markParent();
    };
    const used = <T>(value: T): T => {
      markUsed();
      return value;
    };
    return {
      name: element.name,
      at,
      children: element.children.flatMap((child) =>
        child instanceof XmlElement ? [convert(child, level + 1, markUsed)] : [],
      ),
      attributes: () => used(Object.entries(element.attributes).map(([name, value]) => ({ name, value }))),
      attribute: (name) =>
        name === 'id' && !element.name.endsWith('_ref') ? element.attributes[name] : used(element.attributes[name]),
      text: () => used(element.text.trim()),
    };
  };
  try {
    const { root } = parseXml(text, { includeOffsets: true, preserveComments: true });
    if (!root) throw new ConfigError(lineAt(section, 0), 'The XML has no root element.');
    return convert(root, 1, () => undefined);
  } catch (error) {
    if (error instanceof RangeError) throw new ConfigError(lineAt(section, 0), 'The XML is nested too deeply.');
    if (!(error instanceof XmlError)) throw error;
    const cause = (error.message.split('\n', 1)[0] ?? '').replace(/ \(line \d+, column \d+\)$/, '').slice(0, 200);
    throw new ConfigError(lineAt(section, lineOf(error.pos)), `The XML is malformed: ${cause}.`);
  }
}

/** The descendant elements found by following a path of tag names. */
export function childrenOf(node: XmlNode, ...path: readonly string[]): readonly XmlNode[] {
  return path.reduce<readonly XmlNode[]>(
    (nodes, name) => nodes.flatMap(({ children }) => children.filter((child) => child.name === name)),
    [node],
  );
}
