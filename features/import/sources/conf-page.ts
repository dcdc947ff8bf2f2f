/** Reads a daemon's `/conf` page, as XML or JSON. It has all keys, each with the file that set it. */

import { basename } from 'node:path';
import { parseXml, XmlElement } from '@rgrove/parse-xml';
import { stated } from '../../../core/plugin/declarations/assumption.ts';
import type { PublishedKey } from '../../../core/plugin/declarations/published.ts';
import { formatList } from '../../../core/plugin/values/problem.ts';
import { describeXmlError } from '../../../core/stdlib/formats/syntax-errors.ts';
import { DocumentNode } from '../../source-files/document.ts';
import type { ImportInput } from '../../source-files/input.ts';
import { confFileFromKeys, type LocatedValue, type SourceReader } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { readDirectory } from './directory.ts';
import { assume } from './wordings.ts';

interface PageKey extends LocatedValue {
  readonly key: string;
  readonly from: string;
}

interface Page {
  readonly path: string;
  readonly keys: readonly PageKey[];
}

const CANDIDATES = /^[^.]*$|conf|\.(xml|json|txt|html?)$/i;
export const DEFAULTS_FILE = /-default\.xml$/;
export const HIDDEN_VALUE = /^(<redacted>|<masked>|\*{6})$/;
const CANNOT_PATCH =
  "A `/conf` page is not a file that can be patched. Change the property wherever the hosts' configuration is managed.";
const START_OF_JSON_PAGE = /^\s*\{\s*"properties"\s*:\s*\[/;

export const readConfPage: SourceReader = (input, systems) => {
  const pages = findPages(input, systems);
  if (pages.length === 0) return undefined;

  const files = keysByFile(pages, systems);
  // Also read files saved next to the `/conf` page, such as `workers`. They take precedence over the page.
  const beside = readDirectory(input, systems, input.directoryFiles);
  const lacking = [...files].filter(([name]) => !beside.copies.some((copy) => copy.name === name));
  if (lacking.length === 0) return undefined;

  return {
    ...beside,
    source: `the page \`/conf\` in ${formatList(pages.map(({ path }) => input.nameOf(path)))}`,
    documents: pages.map(({ path }) => path),
    copies: [
      ...beside.copies,
      ...lacking.map(([name, keys]) => confFileFromKeys(systems, name, keys, () => CANNOT_PATCH)),
    ],
    assumptions: [...(beside.assumptions ?? []), stated(assume('conf-page'))],
    editNew: () => () => CANNOT_PATCH,
  };
};

function findPages(input: ImportInput, systems: PluginCatalog): Page[] {
  return input
    .candidates(CANDIDATES)
    .filter((path) => !systems.files.has(basename(path)))
    .map((path) => ({ path, keys: keysOf(input, path) }))
    .filter(({ keys }) => keys.length > 0);
}

/** A later page overrides an earlier one. */
function keysByFile(
  pages: readonly Page[],
  systems: PluginCatalog,
): Map<string, Map<string, LocatedValue>> {
  const files = new Map<string, Map<string, LocatedValue>>();

  for (const pageKey of pages.flatMap((page) => clusterWideKeys(page, systems))) {
    const { key, from } = pageKey;
    const file = from.includes('.xml') ? basename(from) : systems.fileOf(key);
    if (file && systems.hasKeys(file))
      files.getOrInsertComputed(file, () => new Map()).set(key, pageKey);
  }

  return files;
}

function clusterWideKeys({ keys }: Page, systems: PluginCatalog): PageKey[] {
  const configured = keys.filter(
    ({ from, value }) => !DEFAULTS_FILE.test(from) && !HIDDEN_VALUE.test(value),
  );
  const values = new Map(configured.map(({ key, value }) => [key, value]));
  const setByDaemon = configured.filter(({ from }) => !isSetByUser(from)).map(({ key }) => key);

  // These keys apply only to the daemon that served the page, so they must not be copied to all hosts.
  const runtimeKeys = systems.hints.flatMap(
    (hints) => hints.runtimeKeys?.(values, setByDaemon) ?? [],
  );
  return configured.filter(({ key }) => !runtimeKeys.includes(key));
}

/** Whether the source of a key is a file or `-D`. The ResourceManager of Hadoop 2.7 loads its files as streams. */
export function isSetByUser(from: string): boolean {
  return !DEFAULTS_FILE.test(from) && /\.xml|InputStream@|^from command line$/.test(from);
}

function keysOf(input: ImportInput, path: string): PageKey[] {
  const text = input.text(path) ?? '';
  if (START_OF_JSON_PAGE.test(text)) {
    const items = DocumentNode.allIn(input, path, true).flatMap(
      (page) => page.get('properties').items,
    );
    return items.flatMap((item) => {
      const [key, value, from] = ['key', 'value', 'resource'].map((name) => item.get(name).text);
      return key && value && from ? [{ key, value, from, at: () => item.get('value').at() }] : [];
    });
  }
  if (!text.includes('<configuration') || !text.includes('<source>')) return [];

  try {
    return keysOfPage(text).map(({ offset, ...key }) => ({
      ...key,
      at: () => input.at(path, offset),
    }));
  } catch (error) {
    const { message, pos } = error as Error & { pos?: number };
    const why = describeXmlError(message);
    input.report('import/syntax', { why }, input.at(path, pos));
    return [];
  }
}

/** Reads the page as XML. `offset` is the place of the value. @throws XmlError */
export function keysOfPage(text: string): (PublishedKey & { readonly offset: number })[] {
  const elements = (parent: XmlElement) =>
    parent.children.filter((child) => child instanceof XmlElement);
  return elements(parseXml(text, { includeOffsets: true }).root!).flatMap((property) => {
    const [key, value, from] = ['name', 'value', 'source'].map((name) =>
      elements(property).find((element) => element.name === name),
    );
    if (!key || !value || !from) return [];
    return { key: key.text.trim(), value: value.text, from: from.text.trim(), offset: value.start };
  });
}
