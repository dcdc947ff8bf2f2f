/**
 * Parses `conf:` into a list of layers per configuration file. A string directly under `conf:` is a folder;
 * a string under a file name is a path or the file's content. In a list, later layers override earlier ones.
 */

import { distance } from 'fastest-levenshtein';
import { msg } from '../../base/errors/message.ts';
import { configurationFormatOf } from '../../base/input/decode.ts';
import type { Unreadable } from '../../base/input/directory.ts';
import type { ConfigurationFile } from '../../plugin/declarations/define.ts';
import type { Registry } from '../../plugin/loading/registry.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import {
  describeNodeKind,
  type ProblemSink,
  report,
  reportWrongShape,
  warning,
} from '../../plugin/values/problem.ts';
import type {
  MapEntry,
  MapNode,
  Problem,
  ScalarNode,
  SourceNode,
  Span,
} from '../../plugin/values/source.ts';
import type { Release } from '../../simulator/host/release.ts';
import type { DocumentChecker } from '../document-schemas.ts';
import type { Sources } from '../load/sources.ts';
import { isImportedFile } from '../source.ts';
import { knownKeyHint, unknownKeyHint } from './misplaced-key.ts';
import { asList } from './shape.ts';

const KEY_REFERENCE = /\$\{([^}$\s]+)\}/g;
const MAX_TYPO_EDITS = 2;

/** One layer of a configuration file: either the complete content, or keys that override lower layers. */
export type Layer = { readonly host?: string | undefined } & (TextLayer | KeyLayer);

export interface TextLayer {
  readonly text: string;
  readonly at: Span;
  /** True if a plugin has written the text from the roles. */
  readonly isComputed?: boolean;
  /** Maps a position in `text` to its source location. Covers the whole line if `column` is omitted. */
  readonly placeAt: (line: number, column?: number, length?: number) => Span;
}

interface KeyLayer {
  readonly keys: readonly (readonly [key: string, value: string])[];
  /** The YAML that the user wrote; absent for computed keys. For a JSON or YAML file, only this is used. */
  readonly map?: MapNode;
}

/** File name -> its layers, lowest first, and the location of the lowest layer. */
export type LayeredFiles = ReadonlyMap<string, { layers: readonly Layer[]; at: Span }>;

export interface ConfReporter extends ProblemSink {
  warning(warning: Problem): void;
  /** Drops all later warnings with this code. */
  disable?(code: string): void;
}

export interface ConfContext {
  readonly registry: Registry;
  readonly sources: Sources;
  readonly reporter: ConfReporter;
  readonly checkDocument?: DocumentChecker | undefined;
  readonly release?: Release | undefined;
  /** The keys that any file of the host refers to with `${…}`. */
  readonly placeholders?: ReadonlySet<string>;
}

type Files = Map<string, { layers: readonly Layer[]; at: Span }>;

export function readConf(
  entry: MapEntry | undefined,
  context: ConfContext,
  host?: string,
): LayeredFiles {
  const files: Files = new Map();
  for (const node of entry ? asList(entry.value) : []) {
    const read =
      node.kind === 'map' ? readFiles(node, context, host) : readDirectory(node, context, host);
    for (const [name, { layers, at }] of read) {
      const below = files.get(name);
      files.set(name, { layers: [...(below?.layers ?? []), ...layers], at: below?.at ?? at });
    }
  }

  return files;
}

function readFiles(map: MapNode, context: ConfContext, host: string | undefined): Files {
  const files: Files = new Map();
  for (const entry of map.entries) {
    const { key, keyAt, value } = entry;
    const isFileName = context.registry.configurationFiles.has(key) || key.startsWith('/');
    if (!isFileName) {
      const names = [...context.registry.configurationFiles.keys()];
      const hint =
        knownKeyHint(entry, context.registry) ??
        didYouMean(key, names) ??
        unknownKeyHint(entry, context.registry);
      report(context.reporter, 'cluster/unknown-conf', { name: key }, keyAt, hint);
      continue;
    }

    const layers = asList(value).flatMap((node): Layer[] => {
      const layer = readLayer(key, node, context);
      return layer ? [{ ...layer, host }] : [];
    });
    files.set(key, { layers, at: keyAt });
  }

  return files;
}

/** Reads a folder recursively. Files unknown to plugins are ignored. */
function readDirectory(node: SourceNode, context: ConfContext, host: string | undefined): Files {
  const { sources, reporter, registry } = context;
  const files: Files = new Map();
  if (node.kind !== 'scalar') {
    const wanted = msg`[map-file-names] a map of file names, or the path of a directory`;
    reportWrongShape(reporter, node, '`conf`', wanted);
    return files;
  }

  const directory = sources.resolveFrom(node.at.file, node.text);
  const listing = sources.filesIn(directory);
  for (const entry of listing.unreadable) reportUnreadable(entry, node, context);
  const names = [...registry.configurationFiles.keys()];

  // A folder often has one copy of a file per product. Track the first copy, since all copies must be identical.
  const firstCopies = new Map<string, { path: string; text: string }>();
  for (const path of listing.files) {
    const name = path.slice(path.lastIndexOf('/') + 1);
    if (!registry.configurationFiles.has(name)) {
      const similar = names.filter((known) => isMisspelt(name, known));
      const hint = didYouMean(name, similar);
      if (hint) reporter.warning(warning('conf/unknown-file', { name }, node.at, hint));
      continue;
    }

    const layer = readPath(name, path, node, context);
    if (!layer || !('text' in layer)) continue;

    const firstCopy = firstCopies.get(name);
    if (!firstCopy) {
      firstCopies.set(name, { path, text: layer.text });
      files.set(name, { layers: [{ ...layer, host }], at: node.at });
    } else if (firstCopy.text !== layer.text) {
      const parameters = { name, folder: node.text, first: firstCopy.path, other: path };
      report(reporter, 'cluster/conf-twice', parameters, node.at);
    }
  }

  if (files.size === 0) report(reporter, 'cluster/conf-folder', { path: node.text }, node.at);
  return files;
}

/** Matches names that are unlikely to be configuration directories: file names, and common links such as `logs`. */
const NO_CONF_DIRECTORY = /\.|^(logs?|pids?|run|tmp|data|lib)$/;

/**
 * Reports unreadable configuration. Otherwise the scenario would silently run with defaults, and could wrongly pass.
 */
function reportUnreadable(
  { path, why }: Unreadable,
  { at }: SourceNode,
  context: ConfContext,
): void {
  const { reporter, registry } = context;
  const name = path.slice(path.lastIndexOf('/') + 1);
  if (registry.configurationFiles.has(name))
    report(reporter, 'input/unreadable', { path, why }, at);
  else if (!NO_CONF_DIRECTORY.test(name))
    reporter.warning(warning('conf/unreadable-folder', { path, why }, at));
}

function readLayer(name: string, node: SourceNode, context: ConfContext): Layer | undefined {
  const format = context.registry.configurationFiles.get(name)?.definition.format ?? 'text';
  if (node.kind === 'scalar') {
    const isInlineContent = node.block || node.text === '' || node.text.includes('\n');
    if (isInlineContent) return textLayer(node.text, node.at, node.origin);
    return readPath(name, context.sources.resolveFrom(node.at.file, node.text), node, context);
  }

  const wanted = msg`[path-text-file] a path, or the text of the file as a block after \`|\``;
  if (node.kind === 'list' || format === 'text') {
    const parameters = { name, got: describeNodeKind(node), wanted };
    return report(context.reporter, 'cluster/conf-shape', parameters, node.at);
  }
  if (format === 'document') return { keys: [], map: node };

  const keys = node.entries.flatMap(({ key, value }): [string, string][] => {
    if (value.kind === 'scalar') return [[key, value.text]];
    const hint =
      value.kind === 'map'
        ? msg`[write-value-key] write \`${key}.…: value\`, key by key`
        : undefined;
    reportWrongShape(context.reporter, value, `\`${key}\``, msg`[string] a string`, hint);
    return [];
  });
  return { keys, map: node };
}

/** Creates a layer from a file's content. `origin` is the position of its first character in `file`, if known. */
function textLayer(text: string, at: Span, origin: ScalarNode['origin'], file = at.file): Layer {
  let lines: string[] | undefined;
  const restOfLine = (line: number, column: number) => {
    lines ??= text.split('\n');
    return Math.max(1, (lines[line - 1] ?? '').slice(column - 1).trim().length);
  };
  const placeAt: TextLayer['placeAt'] = (line, column = 1, length = restOfLine(line, column)) =>
    origin
      ? { file, line: origin.line + line - 1, column: origin.column + column - 1, length }
      : at;
  return { text, at, placeAt };
}

function readPath(
  name: string,
  file: string,
  node: ScalarNode,
  { sources, reporter }: ConfContext,
): Layer | undefined {
  const path = node.text;
  const read = sources.read(file, configurationFormatOf(name));
  if (!read) {
    const contentsHint = /[\s=]/.test(path)
      ? msg`[text-file-block] to give the file's contents, write \`|\` and continue on the next line`
      : undefined;
    return report(reporter, 'cluster/conf-not-found', { path, name }, node.at, contentsHint);
  }
  if ('why' in read) return report(reporter, 'input/unreadable', { path, why: read.why }, node.at);
  return textLayer(read.text, node.at, { line: 1, column: 1 }, file);
}

/** Returns the topmost text layer and the keys that override it. Starts from `base` if there is no text layer. */
export function flattenLayers(layers: readonly Layer[], base: ConfigurationFile['base'] = {}) {
  const topTextIndex = layers.findLastIndex((layer) => 'text' in layer);
  const text = (layers[topTextIndex] as TextLayer | undefined)?.text;
  const overrides = layers
    .slice(topTextIndex + 1)
    .flatMap((layer) => ('keys' in layer ? layer.keys : []));
  return {
    text,
    keys: new Map([...(text === undefined ? Object.entries(base) : []), ...overrides]),
  };
}

/** Whether the layer stands in a scenario or cluster file. A file that those only name may come from a real cluster. */
export function isWrittenByHand(layer: Layer): boolean {
  const at = 'text' in layer ? layer.at : layer.map?.at;
  const isInline = !('text' in layer) || layer.placeAt(1).file === at?.file;
  return at !== undefined && isInline && !isImportedFile(at.file);
}

export function referencedConfKeys(layers: readonly Layer[]): ReadonlySet<string> {
  const texts = layers.flatMap((layer) => {
    return 'text' in layer ? [layer.text] : layer.keys.map(([, value]) => value);
  });
  const references = texts.flatMap((text) => [...text.matchAll(KEY_REFERENCE)]);
  return new Set(references.map(([, name = '']) => name));
}

/** Whether `name` is a typo of `known`. Allows few edits, so that `zoo_sample.cfg` is not taken for `zoo.cfg`. */
function isMisspelt(name: string, known: string): boolean {
  const stem = (file: string) => file.replace(/(\.(txt|conf|cfg|xml))+$/, '');
  return stem(name) === stem(known) || distance(name.toLowerCase(), known) <= MAX_TYPO_EDITS;
}
