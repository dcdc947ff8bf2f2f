/** Writes XML 1.0. Removes colours and characters that XML does not allow. */

import { withoutControls } from './clean.ts';

export interface XmlElement {
  readonly name: string;
  readonly attributes: Readonly<Record<string, string | number>>;
  readonly children: readonly (XmlElement | string)[];
}

/** Creates an element. Text children are character data. */
export function element(
  name: string,
  attributes: XmlElement['attributes'],
  ...children: XmlElement['children']
): XmlElement {
  return { name, attributes, children };
}

/** Returns an indented document. Elements that contain text stay on one line. */
export function xmlDocument(root: XmlElement): string {
  return `<?xml version="1.0" encoding="UTF-8"?>\n${serializeXml(root)}`;
}

/** Serializes an element without the XML declaration, as for SVG inside HTML. */
export function serializeXml({ name, attributes, children }: XmlElement, indent = ''): string {
  const pairs = Object.entries(attributes);
  const head = [name, ...pairs.map(([key, value]) => `${key}="${escapeAttribute(String(value))}"`)];
  const tagStart = `${indent}<${head.join(' ')}`;
  if (children.length === 0) return `${tagStart}/>\n`;
  const hasText = children.some((child) => typeof child === 'string');
  const contents = children.map((child) => {
    if (typeof child === 'string') return escapeText(child);
    return hasText ? serializeXml(child).trimEnd() : serializeXml(child, `${indent}  `);
  });
  return hasText
    ? `${tagStart}>${contents.join('')}</${name}>\n`
    : `${tagStart}>\n${contents.join('')}${indent}</${name}>\n`;
}

const ENTITIES: Readonly<Record<string, string>> = {
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  // Escape whitespace too, since XML parsers would normalize it to spaces or line feeds.
  '\t': '&#9;',
  '\n': '&#10;',
  '\r': '&#13;',
};

function escapeText(text: string): string {
  return withoutControls(text).replace(/[&<>\r]/g, (letter) => ENTITIES[letter]!);
}

function escapeAttribute(text: string): string {
  return withoutControls(text).replace(/[&<>"\t\n\r]/g, (letter) => ENTITIES[letter]!);
}
