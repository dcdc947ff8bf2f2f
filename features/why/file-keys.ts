/** Lists the keys in the text of a configuration file, each with a way to remove it. */

import { isMap, isScalar, LineCounter, parseDocument } from 'yaml';
import { uniqueBy } from '../../core/base/util/lists.ts';
import type { ConfigurationFile } from '../../core/plugin/declarations/define.ts';
import { removeProperty, removeXmlProperty } from '../../core/stdlib/formats/edit-keys.ts';
import { readHadoopXml } from '../../core/stdlib/formats/hadoop-xml.ts';
import { lastOfEach, readProperties } from '../../core/stdlib/formats/properties.ts';

export interface FileKey {
  readonly key: string;
  /** Undefined if it is no plain value, and so must not be shown. */
  readonly value: string | undefined;
  readonly line: number;
  /** Also works on a text from which other keys have been removed. */
  removeFrom(text: string): string;
}

const VARIABLE = /^\s*(?:export\s+)?([A-Za-z_][\w.-]*)\s*=/;

export function keysInFile(text: string, format: ConfigurationFile['format']): FileKey[] {
  if (format === 'hadoop-xml') return xmlKeys(text);
  if (format === 'properties') return propertyKeys(text);
  return format === 'document' ? documentKeys(text) : variableKeys(text);
}

/** The paths that an XML file includes. */
export function includedPaths(text: string): string[] {
  const paths: string[] = [];
  readHadoopXml(text, (href) => {
    paths.push(href);
    return EMPTY_FILE;
  });
  return paths;
}

const EMPTY_FILE = { text: '<configuration/>', include: () => undefined };

function xmlKeys(text: string): FileKey[] {
  const parsed = readHadoopXml(text, () => EMPTY_FILE);
  if ('failure' in parsed) return [];
  const effectiveProperties = uniqueBy(
    parsed.properties.toReversed(),
    ({ name }) => name,
  ).reverse();
  return effectiveProperties.map(({ name, value = '', nameAt }) => ({
    key: name,
    value,
    line: nameAt.line,
    removeFrom: (currentText) => removeXmlProperty(currentText, [name]),
  }));
}

function propertyKeys(text: string): FileKey[] {
  return [...lastOfEach(readProperties(text)).values()].map((property) => ({
    ...property,
    removeFrom: (currentText) => removeProperty(currentText, property.key),
  }));
}

/** The leaves of a JSON or YAML document. */
function documentKeys(text: string): FileKey[] {
  const lineCounter = new LineCounter();
  const keys: FileKey[] = [];
  const visit = (node: unknown, parentPath: readonly unknown[]) => {
    for (const { key, value } of isMap(node) ? node.items : []) {
      if (!isScalar(key)) continue;
      const path = [...parentPath, key.value];
      visit(value, path);
      if (isMap(value)) continue;
      keys.push({
        key: path.join('.'),
        value: isScalar(value) ? String(value.value) : undefined,
        line: lineCounter.linePos(key.range?.[0] ?? 0).line,
        removeFrom: (currentText) => removeFromDocument(currentText, path),
      });
    }
  };

  visit(parseDocument(text, { lineCounter }).contents, []);
  return keys;
}

function removeFromDocument(text: string, path: readonly unknown[]): string {
  // JSON is also YAML, and has no aliases that could lose their anchor.
  const document = parseDocument(JSON.stringify(parseDocument(text).toJS()));
  document.deleteIn(path.map(String));
  return `${JSON.stringify(document.toJS(), undefined, 2)}\n`;
}

/** Assignments on one line, as in a script that sets the environment. */
function variableKeys(text: string): FileKey[] {
  const keys: FileKey[] = [];
  for (const [at, line] of text.split('\n').entries()) {
    const key = VARIABLE.exec(line)?.[1];
    const hasUnclosedQuote = line.split('"').length % 2 === 0;
    // Removing one line of a longer value would break the script.
    const isContinued = line.trimEnd().endsWith('\\') || hasUnclosedQuote;
    // A line of Base64 that ends with `=` looks like an assignment. Skip it, or its data would be shown as a key's
    // name.
    if (key === undefined || isContinued || line.trimEnd().endsWith('=')) continue;
    // Leave an empty line, so that the other keys keep their line numbers.
    const removeFrom = (currentText: string) => currentText.split('\n').with(at, '').join('\n');
    keys.push({ key, value: undefined, line: at + 1, removeFrom });
  }

  return keys;
}
