/**
 * Reads Hadoop's configuration files like `org.apache.hadoop.conf.Configuration`, with positions.
 * Hadoop's rules: a `<property>` counts at any depth, its parts may be elements or attributes, an
 * empty value is no value, and later entries do not override a `final` value.
 */

import { parseXml, XmlCdata, XmlElement, XmlError, type XmlNode, XmlText } from '@rgrove/parse-xml';
import { pastLimit, type SizeLimit } from '../../base/errors/limits.ts';
import { remembered } from './remembered.ts';
import { describeXmlError } from './syntax-errors.ts';

/** Line and column, starting at 1. */
export interface TextPosition {
  readonly line: number;
  readonly column: number;
}

export interface XmlProperty {
  readonly name: string;
  /** Undefined for `<value/>` or a missing value: the property sets nothing. */
  readonly value: string | undefined;
  readonly final: boolean;
  readonly nameAt: TextPosition;
  /** Position of the value's first character, or of the property if it has no value. */
  readonly valueAt: TextPosition;
  /** Set if the property has several `<value>` elements. The last one that is not empty counts. */
  readonly valueCount?: number;
}

export interface HadoopXml {
  /** In file order, including repeated names. */
  readonly properties: readonly XmlProperty[];
  /** Positions of `<xi:include>` elements that were not followed. */
  readonly includes: readonly TextPosition[];
  /** The offset of `</configuration>`. Undefined if the root element is self-closing. */
  readonly end: number | undefined;
}

export interface XmlFailure extends TextPosition {
  readonly why: string;
  /** The file that could not be included. */
  readonly missing?: string;
}

/** Resolves an `href` to the included file's text, and to a reader for that file's includes. */
export type IncludeReader = (
  href: string,
) => { readonly text: string; readonly include: IncludeReader } | undefined;

class ReadFailure extends Error {
  constructor(readonly failure: XmlFailure) {
    super(failure.why);
  }
}

/**
 * Parses a Hadoop XML file. Returns errors instead of throwing them.
 * @param include resolves `<xi:include>`; the included properties are inserted at that position
 */
export function readHadoopXml(
  text: string,
  include?: IncludeReader,
): HadoopXml | { readonly failure: XmlFailure } {
  const alone = readAlone(text);
  const isComplete = !include || ('includes' in alone && alone.includes.length === 0);
  return isComplete ? alone : readIncluding(text, include, { open: [], count: 0 });
}

/** Memoized, because an import loads the same file dozens of times. */
const readAlone = remembered((text) => readIncluding(text, undefined, { open: [], count: 0 }));

/** State for detecting include cycles and enforcing the limit on includes. */
interface Inclusions {
  /** The stack of files being read, by their text. */
  readonly open: string[];
  count: number;
}

function readIncluding(
  text: string,
  include: IncludeReader | undefined,
  inclusions: Inclusions,
): HadoopXml | { readonly failure: XmlFailure } {
  inclusions.open.push(text);
  try {
    const place = positionLookup(text);
    checkDepth(text, place);

    const resolveUndefinedEntity = entityResolver(text, place);
    const { root } = parseXml(text, { includeOffsets: true, resolveUndefinedEntity });
    const close = root ? text.lastIndexOf('</', root.end) : -1;

    const includes: TextPosition[] = [];
    const properties: XmlProperty[] = [];
    const visit = (element: XmlElement): void => {
      if (isInclude(element)) {
        const at = place(element.start);
        const includedProperties = include && includedIn(element, at, include, inclusions);
        if (includedProperties) {
          for (const property of includedProperties) properties.push(property);
          return;
        }
        if (!include) includes.push(at);
      }

      properties.push(...propertyOf(element, text, place));
      for (const child of childElements(element)) visit(child);
    };

    if (root) visit(root);
    return { properties, includes, end: root && close > root.start ? close : undefined };
  } catch (error) {
    if (error instanceof ReadFailure) return { failure: error.failure };
    if (!(error instanceof XmlError)) throw error;
    const why = describeXmlError(error.message);
    return { failure: { line: error.line, column: error.column, why } };
  } finally {
    inclusions.open.pop();
  }
}

function checkLimit(limit: SizeLimit, count: number, at: () => TextPosition): void {
  const why = pastLimit(limit, count);
  if (why !== undefined) throw new ReadFailure({ ...at(), why });
}

/** Matches a comment, a CDATA section or a tag. For a tag, captures its leading and trailing slash. */
const TAG =
  /<!--.*?(?:-->|$)|<!\[CDATA\[.*?(?:\]\]>|$)|<(\/?)[^!?<>](?:"[^"<]*"|'[^'<]*'|[^<>"'])*?(\/?)>/gs;

/** Rejects deep nesting, on which the recursive parser would overflow the stack. */
function checkDepth(text: string, place: PositionLookup): void {
  let depth = 0;
  for (const { 1: closes, 2: isEmpty, index } of text.matchAll(TAG)) {
    if (closes === undefined || isEmpty) continue;
    depth += closes ? -1 : 1;
    checkLimit('xmlDepth', depth, () => place(index));
  }
}

/** Reads the file of an `<xi:include>`. Undefined if it is missing and the element has a fallback. */
function includedIn(
  element: XmlElement,
  at: TextPosition,
  include: IncludeReader,
  inclusions: Inclusions,
): readonly XmlProperty[] | undefined {
  const href = element.attributes.href ?? '';
  const includedFile = include(href);
  if (!includedFile) {
    if (childElements(element).some(({ name }) => /(^|:)fallback$/.test(name))) return undefined;
    const why = `Fetch fail on include for '${href}' with no fallback`;
    throw new ReadFailure({ ...at, why, missing: href });
  }
  if (inclusions.open.includes(includedFile.text))
    throw new ReadFailure({ ...at, why: `${href} includes itself` });

  checkLimit('xmlIncludes', ++inclusions.count, () => at);
  const read = readIncluding(includedFile.text, includedFile.include, inclusions);
  if ('failure' in read) {
    throw new ReadFailure({ ...at, why: `${href}: ${read.failure.why}` });
  }
  return read.properties.map((property) => ({ ...property, nameAt: at, valueAt: at }));
}

/** Resolves entities such as `<!ENTITY data "/data">`, whose values may use earlier entities. */
function entityResolver(text: string, place: PositionLookup): (reference: string) => string | null {
  const entities = new Map<string, string>();
  let length = 0;
  const resolve = (reference: string, offset?: number) => {
    const value = entities.get(reference.slice(1, -1)) ?? null;
    length += value?.length ?? 0;
    checkLimit('xmlEntities', length, () => place(offset ?? text.lastIndexOf(reference)));
    return value;
  };

  const declarations = text.matchAll(/<!ENTITY\s+([\w.:-]+)\s+(["'])(.*?)\2\s*>/gs);
  for (const { 1: name = '', 3: value = '', index } of declarations) {
    const expanded = value.replace(/&[\w.:-]+;/g, (other) => resolve(other, index) ?? other);
    entities.set(name, expanded);
  }
  return (reference) => resolve(reference);
}

/** The root element of any XML file of Hadoop, with offsets. Undefined if the text is not well-formed. */
export function readXmlRoot(text: string): XmlElement | undefined {
  try {
    checkDepth(text, positionLookup(text));
    return parseXml(text, { includeOffsets: true }).root ?? undefined;
  } catch (error) {
    if (error instanceof ReadFailure || error instanceof XmlError) return undefined;
    throw error;
  }
}

/** The elements with this name at any depth below `parent`, in the order of the file. */
export function elementsNamed(parent: XmlElement, name: string): XmlElement[] {
  return childElements(parent).flatMap((child) => [
    ...(child.name === name ? [child] : []),
    ...elementsNamed(child, name),
  ]);
}

export function childElements(parent: XmlElement): XmlElement[] {
  return parent.children.filter((child) => child instanceof XmlElement);
}

export function childNamed(parent: XmlElement, name: string): XmlElement | undefined {
  return childElements(parent).findLast((child) => child.name === name);
}

function isInclude({ name }: XmlElement): boolean {
  return name === 'include' || name.endsWith(':include');
}

type PositionLookup = (offset: number) => TextPosition;

function positionLookup(text: string): PositionLookup {
  const starts = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return (offset) => {
    let line = 1;
    for (let last = starts.length; line < last;) {
      const middle = Math.ceil((line + last) / 2);
      if (starts[middle - 1]! > offset) last = middle - 1;
      else line = middle;
    }
    return { line, column: offset - starts[line - 1]! + 1 };
  };
}

function propertyOf(element: XmlElement, text: string, place: PositionLookup): XmlProperty[] {
  if (element.name !== 'property') return [];

  const part = (name: string) => childNamed(element, name);
  const read = (name: string) => part(name)?.text ?? element.attributes[name];
  const name = read('name')?.trim();
  if (name === undefined || name === '') return [];

  const values = childElements(element).filter((child) => child.name === 'value');
  const valueElement = values.findLast((child) => child.text !== '') ?? values.at(-1);
  const value = valueElement?.text ?? element.attributes.value;

  return [
    {
      name,
      value: value === '' ? undefined : value,
      // As in Hadoop, the value is not trimmed: ` true ` is false.
      final: read('final') === 'true',
      nameAt: place(textStart(part('name'), text) ?? element.start),
      valueAt: place(textStart(valueElement, text) ?? element.start),
      ...(values.length > 1 && { valueCount: values.length }),
    },
  ];
}

/** Offset of the first word in an element, or of the element if it is empty. */
function textStart(element: XmlElement | undefined, text: string): number | undefined {
  if (!element) return undefined;
  const firstText = element.children.find((child: XmlNode) => child instanceof XmlText);
  if (!firstText || firstText instanceof XmlCdata) return element.start;
  const blank = /^\s*/.exec(text.slice(firstText.start, firstText.end))?.[0].length ?? 0;
  return firstText.start + blank < firstText.end ? firstText.start + blank : element.start;
}

const HEAD = `<?xml version="1.0" encoding="UTF-8"?>
<?xml-stylesheet type="text/xsl" href="configuration.xsl"?>
`;

export type NamedValues = Iterable<readonly [name: string, value: string, isFinal?: boolean]>;

/** Writes a file in the layout of Hadoop's own examples. */
export function writeHadoopXml(properties: NamedValues): string {
  return `${HEAD}<configuration>\n${propertyLines(properties)}</configuration>\n`;
}

/** Adds properties at the end of the file, where they override earlier ones. */
export function addToHadoopXml(text: string, properties: NamedValues): string {
  const added = propertyLines(properties);
  const read = readHadoopXml(text);
  if (added === '' || 'failure' in read) return text;
  if (read.end === undefined) return writeHadoopXml(properties);
  return `${text.slice(0, read.end)}${added}${text.slice(read.end)}`;
}

function propertyLines(properties: NamedValues): string {
  const lines = [...properties].map(([name, value, isFinal]) => {
    const inside = `    <name>${escapeXml(name)}</name>\n    <value>${escapeXml(value)}</value>\n`;
    return `  <property>\n${inside}${isFinal ? '    <final>true</final>\n' : ''}  </property>\n`;
  });
  return lines.join('');
}

export function escapeXml(text: string): string {
  return text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}
