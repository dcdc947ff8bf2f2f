/** Sets or removes a key in the text of a configuration file, and preserves the rest of the text. */

import { parseXml, type XmlElement } from '@rgrove/parse-xml';
import { parseLines } from 'dot-properties';
import {
  childElements,
  childNamed,
  escapeXml,
  readHadoopXml,
  writeHadoopXml,
} from './hadoop-xml.ts';

/** Replaces `text[start, end)`. */
export function replaceRange(text: string, start: number, end: number, put: string): string {
  return text.slice(0, start) + put + text.slice(end);
}

/** Sets a key in a properties or XML file. In XML, it also replaces the key's deprecated names. */
export function setKey(
  text: string,
  file: { readonly format?: string; readonly renamed?: Readonly<Record<string, string>> },
  key: string,
  value: string,
): string {
  const { format, renamed = {} } = file;
  if (format !== 'hadoop-xml') return setProperty(text, key, value);
  const deprecated = Object.keys(renamed).filter((old) => renamed[old] === key);
  return setXmlProperty(text, [key, ...deprecated], value);
}

export function detectLineEnding(text: string): string {
  return text.includes('\r\n') ? '\r\n' : '\n';
}

/** Replaces the last definition of the key, or adds one. */
export function setProperty(text: string, key: string, value: string): string {
  const pairs = parseLines(text, true) as readonly { key?: string; range?: number[] }[];
  const [, , start, end] = pairs.findLast((pair) => pair.key === key)?.range ?? [];
  const written = value.replaceAll('\\', '\\\\').replaceAll('\n', '\\n');
  if (start !== undefined && end !== undefined) return replaceRange(text, start, end, written);
  const lineEnd = detectLineEnding(text);
  return `${text}${text === '' || text.endsWith('\n') ? '' : lineEnd}${key}=${written}${lineEnd}`;
}

/**
 * Updates every property with one of `names`. If there is none, adds one, formatted like the last property.
 * @param names the key, then its deprecated names
 */
export function setXmlProperty(text: string, names: readonly string[], value: string): string {
  const [key = ''] = names;
  const read = readHadoopXml(text);
  if ('failure' in read || read.end === undefined) return writeHadoopXml([[key, value]]);

  const properties = propertyElements(text).flatMap((property) => {
    const [name, value] = [childNamed(property, 'name'), childNamed(property, 'value')];
    return name && value ? [{ property, name, value }] : [];
  });
  const matching = properties.filter(({ name }) => names.includes(name.text.trim()));
  if (matching.length > 0) {
    const element = `<value>${escapeXml(value)}</value>`;
    return matching.reduceRight(
      (all, property) => replaceRange(all, property.value.start, property.value.end, element),
      text,
    );
  }

  const lineEnd = detectLineEnding(text);
  const last = properties.at(-1);
  const gapBefore = (at: number) => /(\r?\n)?[ \t]*$/.exec(text.slice(0, at))?.[0] ?? '';
  const outer = last ? gapBefore(last.property.start) : `${lineEnd}  `;
  const inner = last ? gapBefore(last.name.start) : `${lineEnd}    `;
  const parts = `${inner}<name>${escapeXml(key)}</name>${inner}<value>${escapeXml(value)}</value>`;
  const added = `${outer}<property>${parts}${inner.includes('\n') ? outer : ''}</property>`;
  const end = text.slice(0, read.end).trimEnd().length;
  return replaceRange(text, end, end, added);
}

/** Removes every line of the key. */
export function removeProperty(text: string, key: string): string {
  const pairs = parseLines(text, true) as readonly { key?: string; range?: number[] }[];
  const ranges = pairs.flatMap((pair) => (pair.key === key && pair.range ? [pair.range] : []));
  return ranges.reduceRight((rest, range) => removeSpan(rest, range[0]!, range.at(-1)!), text);
}

/** Removes each property that has one of the names. The text must be empty or well-formed. */
export function removeXmlProperty(text: string, names: readonly string[]): string {
  if (text.trim() === '') return writeHadoopXml([]);
  const matching = propertyElements(text).filter((property) => {
    const name = childNamed(property, 'name')?.text ?? property.attributes.name ?? '';
    return names.includes(name.trim());
  });
  return matching.reduceRight((rest, { start, end }) => removeSpan(rest, start, end), text);
}

/** Removes `text[start, end)`, with its lines if nothing else is on them. */
function removeSpan(text: string, start: number, end: number): string {
  const lineStart = text.slice(0, start).lastIndexOf('\n') + 1;
  const trailing = /^[ \t]*(\r?\n|$)/.exec(text.slice(end));
  if (!trailing || text.slice(lineStart, start).trim() !== '')
    return replaceRange(text, start, end, '');
  return replaceRange(text, lineStart, end + trailing[0].length, '');
}

function propertyElements(text: string): XmlElement[] {
  const collect = (element: XmlElement): XmlElement[] =>
    element.name === 'property' ? [element] : childElements(element).flatMap(collect);
  const { root } = parseXml(text, { includeOffsets: true, ignoreUndefinedEntities: true });
  return root ? collect(root) : [];
}
