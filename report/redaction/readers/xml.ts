/** Finds the secrets in XML: in Hadoop's properties, and in elements and attributes that are named after one. */

import type { XmlElement } from '@rgrove/parse-xml';
import { childElements, childNamed, readXmlRoot } from '../../../core/stdlib/formats/hadoop-xml.ts';
import type { FormatReaders, SecretCandidate } from './candidate.ts';
import type { MappedText } from './mapped-text.ts';
import { inSetting } from './settings.ts';

/** For `decodedAs`: CDATA markers and comments (group 1) decode to nothing, and an entity to one character. */
const ESCAPE = /(<!\[CDATA\[|\]\]>|<!--.*?-->)|&#?\w+;/sy;

/** Undefined if the text is not well-formed. */
export function inXml(file: MappedText, read: FormatReaders): SecretCandidate[] | undefined {
  const root = readXmlRoot(file.text);
  if (!root) return undefined;
  const comments = file.matches(/<!--(.*?)-->/dgs);
  return [...inElement(root, file, read), ...comments.flatMap((comment) => read.text(comment))];
}

/**
 * A value can get its name in two ways, and both are checked:
 * - `values`: from its own element or attribute, as in `<password>x</password>` or `<db password="x"/>`.
 * - `named`: from a `name` or `key` next to it, as in a Hadoop `<property>` or `<entry key="password">x</entry>`.
 */
function inElement(element: XmlElement, file: MappedText, read: FormatReaders): SecretCandidate[] {
  const children = childElements(element);
  const values = new Map(attributesOf(element, file));
  if (children.length === 0) values.set(element.name, textOf(element, file));

  const name =
    (childNamed(element, 'name') ?? childNamed(element, 'key'))?.text ??
    element.attributes.name ??
    element.attributes.key;

  const valueElements = children.filter((child) => child.name === 'value');
  const named = [
    ...valueElements.map((child) => textOf(child, file)),
    values.get('value') ?? values.get(element.name),
  ];

  return [
    ...named.flatMap((value) => (name && value ? inSetting(name.trim(), value) : [])),
    ...[...values].flatMap(([key, value]) => [...inSetting(key, value), ...read.text(value)]),
    ...children.flatMap((child) => inElement(child, file, read)),
  ];
}

function textOf({ children, text, start }: XmlElement, file: MappedText): MappedText {
  const content = file.slice(children[0]?.start ?? start, children.at(-1)?.end ?? start);
  return content.decodedAs(text, ESCAPE);
}

/** The parser gives no positions for attributes, but keeps their order, so the nth quoted string is the nth value. */
function attributesOf(
  { attributes, children, start, end }: XmlElement,
  file: MappedText,
): [string, MappedText][] {
  const quotedValues = file.slice(start, children[0]?.start ?? end).matches(/"[^"]*"|'[^']*'/dg);
  return Object.entries(attributes).flatMap(([name, value], at) =>
    quotedValues[at] ? [[name, quotedValues[at].slice(1).decodedAs(value, ESCAPE)]] : [],
  );
}
