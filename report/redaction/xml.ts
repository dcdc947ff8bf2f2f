/** Removes the values that the simulation ignores from a Hadoop XML file, preserving line numbers. */

import { parseXml, XmlElement, type XmlNode } from '@rgrove/parse-xml';
import {
  escapeXml,
  type IncludeReader,
  readHadoopXml,
  writeHadoopXml,
} from '../../core/stdlib/formats/hadoop-xml.ts';
import { applyEdits, keepOnlyNewlines, type TextEdit } from './text-edits.ts';

export interface XmlRedactor {
  redactValue(key: string, value: string): string;
  /** Whether a comment, description or value may stay as it is written. */
  keeps(source: string): boolean;
  readonly include: IncludeReader;
}

const PROPERTY_PARTS = ['name', 'value', 'final'];
/** Entities and attributes can hold values anywhere, so a file that uses them is regenerated instead of edited. */
const UNUSUAL_SYNTAX = /<!DOCTYPE|<property\s+\w/;
const BLANK_OR_DECLARATION = /^(\s*$|<\?xml)/;
const COMMENTED_OUT = /^<!--\s*(<property>.*<\/property>)\s*-->$/s;

export function redactXml(text: string, redactor: XmlRedactor): string {
  if (UNUSUAL_SYNTAX.test(text) || 'failure' in readHadoopXml(text)) return rewrite(text, redactor);

  const sourceOf = ({ start, end }: XmlNode) => text.slice(start, end);
  const visit = (node: XmlNode, parent?: XmlElement): TextEdit[] => {
    const { start, end } = node;

    // Comments, stray text and elements such as `<description>` are either kept whole or blanked.
    if (!(node instanceof XmlElement) || (parent?.name === 'property' && !isPropertyPart(node))) {
      const isKept = BLANK_OR_DECLARATION.test(sourceOf(node)) || mayStay(sourceOf(node), redactor);
      return isKept ? [] : [{ start, end, text: keepOnlyNewlines(sourceOf(node)) }];
    }
    if (parent?.name !== 'property') return node.children.flatMap((child) => visit(child, node));

    // The node is a property's `<name>`, `<value>` or `<final>`. It is rewritten if its value is redacted, and also to
    // drop a comment inside it.
    const key =
      parent.children.filter(isPropertyPart).findLast(({ name }) => name === 'name')?.text ?? '';
    const isValue = node.name === 'value' && !redactor.keeps(sourceOf(node));
    const value = isValue ? redactor.redactValue(key.trim(), node.text) : node.text;
    const isPlainText = node.children.length <= 1 && !sourceOf(node).includes('<!--');
    if (value === node.text && isPlainText) return [];

    const padding = keepOnlyNewlines(sourceOf(node)).slice(keepOnlyNewlines(value).length);
    return [{ start, end, text: `<${node.name}>${escapeXml(value)}</${node.name}>${padding}` }];
  };

  const document = parseXml(text, { includeOffsets: true, preserveComments: true });
  const edits = document.children.flatMap((node) => visit(node));
  return applyEdits(text, edits);
}

function isPropertyPart(node: XmlNode): node is XmlElement {
  return node instanceof XmlElement && PROPERTY_PARTS.includes(node.name);
}

/** Whether the text may stay unchanged. A harmless commented-out property stays, as an exercise may uncomment it. */
function mayStay(source: string, redactor: XmlRedactor): boolean {
  const [, properties] = COMMENTED_OUT.exec(source) ?? [];
  const uncommented = `<configuration>${properties}</configuration>`;
  return (
    redactor.keeps(source) || (!!properties && redactXml(uncommented, redactor) === uncommented)
  );
}

/** Regenerates the file from its properties, which loses the line numbers. An unreadable file loses all properties. */
function rewrite(text: string, { include, redactValue }: XmlRedactor): string {
  const parsed = readHadoopXml(text, include);
  const properties = 'failure' in parsed ? [] : parsed.properties;
  return writeHadoopXml(
    properties.map(({ name, value = '', final }) => [name, redactValue(name, value), final]),
  );
}
