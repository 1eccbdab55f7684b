import { putElements } from '#core/edits/edit.ts';
import type { Design } from '#core/model/design.ts';
import { isA, type ElementBase } from '#core/model/element.ts';
import type { ElementOrigin, SourceLine } from '#core/model/imported.ts';
import type { Option } from '#core/model/optionList.ts';
import { formatSourceLocation } from '#formats/config/source.ts';
import { isExternalAtBoot, Mount } from '#kinds/common/index.ts';
import { isOption } from '#secrets/replaceInData.ts';
import { replaceInOption, replaceInText } from '#secrets/replaceSecrets.ts';
import { engine } from './editorEngine.ts';

/** Free text that an import copied into a design. Every saved file, link or image that holds the design contains this text. */
export interface KeptValue {
  readonly elementName: string;
  /** `name=value`, the options of a mount, or a source line. */
  readonly text: string;
  /** The file and line that the text came from. Empty if the element was not imported. */
  readonly place: string;
  readonly isSourceLine: boolean;
  /** True if the secret filter would remove part of the text, which an earlier release kept or the user entered later. */
  readonly looksSecret: boolean;
}

/** Matches the placeholder that replaces a secret in a source line or an agent parameter. */
const PLACEHOLDER = /REMOVED|CHANGE_ME\w*/g;

/**
 * The imported values that could hide a secret that the filter missed: agent parameters, extra options and mount options. Any other text that looks
 * like a secret is included too. Likely secrets come first.
 */
export function keptValuesOf(design: Design): readonly KeptValue[] {
  return design.imported || Object.values(design.elements).some(({ imported }) => imported) ? freeValuesOf(design) : [];
}

/** The same values for any design, whether they were imported or typed. */
export function freeValuesOf(design: Design): readonly KeptValue[] {
  const values = Object.values(design.elements).flatMap((element) => [
    ...fieldValuesOf(element),
    ...statementValuesOf(element),
    ...secretLinesOf(element),
  ]);
  // Several elements can come from one line.
  const keyOf = ({ elementName, place, text, isSourceLine }: KeptValue): string =>
    [isSourceLine ? '' : elementName, place, text].join('\n');
  const unique = new Map(values.map((value) => [keyOf(value), value]));
  return [...unique.values()].sort((a, b) => Number(b.looksSecret) - Number(a.looksSecret));
}

/** Whether the design contains the text of any imported source line. */
export function hasSourceText({ elements }: Design): boolean {
  return Object.values(elements).some(({ imported }) => linesOf(imported).some(({ text }) => text !== ''));
}

/** Removes the text of all source lines, and the imported values that have been replaced. File names and line numbers stay. */
export function removeSourceText(given: Design): Design {
  const { index, managed } = engine.analyze(given);
  const design = putElements(
    given,
    engine.kinds.flatMap((kind) => kind.withoutReplacedValues?.(index, managed) ?? []),
  );
  const blank = <T extends SourceLine>(line: T): T => ({ ...line, text: '' });
  const changed = Object.values(design.elements).flatMap((element) => {
    if (!element.imported) return [];
    const { fields, mistakes } = element.imported;
    const imported: ElementOrigin = {
      ...blank(element.imported),
      ...(isA(Mount, element) && isExternalAtBoot(element) && { isUnmanaged: true }),
      ...(fields && { fields: Object.fromEntries(Object.entries(fields).map(([name, line]) => [name, blank(line)])) }),
      ...(mistakes && { mistakes: mistakes.map(blank) }),
    };
    return [{ ...element, imported }];
  });
  return putElements(design, changed);
}

function fieldValuesOf(element: ElementBase): readonly KeptValue[] {
  const { name: elementName, imported } = element;
  return Object.entries(element).flatMap(([field, value]: [string, unknown]) => {
    const line = imported?.fields?.[field] ?? imported;
    const kept = (text: string, looksSecret: boolean): KeptValue => {
      return { elementName, text, place: line ? formatSourceLocation(line) : '', isSourceLine: false, looksSecret };
    };
    if (field === 'userName' && typeof value === 'string')
      return isSecretOption({ name: field, value }) ? [kept(value, true)] : [];
    if (!Array.isArray(value)) return [];
    if (element.type === 'mount' && field === 'options') {
      const options = value.join(',');
      return options.includes('=') ? [kept(options, isSecretOption({ name: field, value: options }))] : [];
    }
    return value
      .filter(isOption)
      .filter((option) => option.value.replace(PLACEHOLDER, '') !== '')
      .map((option) => kept(`${option.name}=${option.value}`, isSecretOption(option)));
  });
}

function statementValuesOf(element: ElementBase): readonly KeptValue[] {
  const options = engine.kinds.flatMap((kind) => kind.importedOptions?.(element) ?? []);
  return options.flatMap(({ owner, option, at, isFreeText }) => {
    const looksSecret = isSecretOption(option);
    if (!(isFreeText || looksSecret) || option.value.replace(PLACEHOLDER, '') === '') return [];
    const place = at ? `${at.file}:${at.line}` : '';
    return { elementName: owner, text: `${option.name}=${option.value}`, place, isSourceLine: false, looksSecret };
  });
}

function secretLinesOf({ name: elementName, imported }: ElementBase): readonly KeptValue[] {
  return linesOf(imported)
    .filter(({ text }) => replaceInText(text, () => '') !== text)
    .map((line) => ({
      elementName,
      text: line.text,
      place: formatSourceLocation(line),
      isSourceLine: true,
      looksSecret: true,
    }));
}

function linesOf(origin: ElementOrigin | undefined): readonly SourceLine[] {
  return origin ? [origin, ...Object.values(origin.fields ?? {}), ...(origin.mistakes ?? [])] : [];
}

function isSecretOption(option: Option): boolean {
  return replaceInOption(option, () => '') !== option.value;
}
