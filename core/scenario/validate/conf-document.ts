/**
 * Builds a JSON or YAML configuration file from its layers, and validates it against its JSON Schema.
 * A map in the cluster file overrides individual values of the document in the layer below.
 */

import type { ErrorObject } from 'ajv';
import {
  type Alias,
  type Document,
  isMap,
  isScalar,
  LineCounter,
  parseDocument,
  stringify,
  visit,
} from 'yaml';
import { concat, msg, type Text } from '../../base/errors/message.ts';
import { isRecord, mapValues } from '../../base/util/records.ts';
import type { ConfigurationFile, ConfPlan } from '../../plugin/declarations/define.ts';
import { didYouMean } from '../../plugin/values/names.ts';
import { report } from '../../plugin/values/problem.ts';
import type { SourceNode, Span } from '../../plugin/values/source.ts';
import { describeYamlError } from '../../stdlib/formats/syntax-errors.ts';
import type { ConfContext, Layer, TextLayer } from './conf-layers.ts';
import { entryOf } from './shape.ts';

type Path = readonly string[];

/** Locates the value at `path` in one layer or, with `key`, that key of the map at `path`. */
type Finder = (path: Path, key?: string) => Span | undefined;

/**
 * Starts from the topmost text layer, or else the plugin's default contents, and merges the maps above it. A schema
 * error is reported in the topmost layer that has the value, or else at the value's parent, or else at `at`. The user's
 * text is kept verbatim unless a map overrides it.
 */
export function buildDocumentFile(
  name: string,
  file: ConfigurationFile,
  layers: readonly Layer[],
  at: Span,
  context: ConfContext,
): ConfPlan {
  const { reporter } = context;
  const topTextIndex = layers.findLastIndex((layer) => 'text' in layer);

  const finders: Finder[] = [];
  let data: unknown = file.contents ?? {};
  for (const layer of layers.slice(Math.max(topTextIndex, 0))) {
    if ('text' in layer) {
      const read = readText(layer);
      if ('why' in read) report(reporter, 'cluster/conf-value', { name, why: read.why }, read.at);
      else data = read.data;
      if ('find' in read) finders.unshift(read.find);
    } else if (layer.map) {
      const { map } = layer;
      data = deepMerge(data, dataOf(map));
      finders.unshift((path, key) => findNode(map, path, key));
    }
  }

  const locate: Finder = (path, key) => finders.map((find) => find(path, key)).find(Boolean);
  for (const error of context.checkDocument?.(name, data) ?? []) {
    const { path, key, why, hint } = describeSchemaError(error);
    const place = locate(path, key) ?? locate(path.slice(0, -1)) ?? at;
    report(reporter, 'cluster/conf-value', { name, why }, place, hint);
  }

  const topLayer = layers.at(-1);
  const isAsWritten = topLayer !== undefined && 'text' in topLayer;
  const text = /\.json$/i.test(name) ? `${JSON.stringify(data, undefined, 2)}\n` : stringify(data);
  return { name, path: file.path, text: isAsWritten ? topLayer.text : text, keys: {} };
}

interface SchemaError {
  readonly path: Path;
  readonly key?: string;
  readonly why: Text;
  readonly hint?: Text | undefined;
}

function describeSchemaError(error: ErrorObject): SchemaError {
  const { instancePath, keyword, params, message, data, parentSchema } = error;
  const path = instancePath
    .split('/')
    .slice(1)
    .map((part) => part.replaceAll('~1', '/').replaceAll('~0', '~'));
  const what = path.length === 0 ? msg`[file] the file` : `\`${path.join('.')}\``;

  if (keyword === 'additionalProperties') {
    const key = String(params.additionalProperty);
    const knownKeys = Object.keys((parentSchema?.properties as object) ?? {});
    const why = msg`[not-known-key] \`${key}\` is not a known key`;
    return { path, key, why, hint: didYouMean(key, knownKeys) };
  }
  if (keyword === 'required')
    return { path, why: msg`[lacks-key] ${what} has no \`${params.missingProperty}\`` };
  if (keyword === 'enum') {
    const allowed = (params.allowedValues as readonly unknown[]).map(String);
    const why = msg`[must-one] ${what} must be one of ${allowed.map((value) => `\`${value}\``).join(', ')}`;
    return { path, why, hint: didYouMean(String(data), allowed) };
  }

  const got = typeof data === 'object' ? '' : msg`[got-instead] , not \`${data}\``;
  return { path, why: concat`${what} ${message ?? msg`[wrong] is invalid`}${got}` };
}

type ParsedText =
  { readonly data: unknown; readonly find: Finder } | { readonly why: Text; readonly at: Span };

/** Parses JSON or YAML. One parser is enough, since JSON is a subset of YAML. */
function readText({ text, placeAt }: TextLayer): ParsedText {
  const lines = new LineCounter();
  const document = parseDocument(text, { lineCounter: lines });
  const [error] = document.errors;

  const spanOf = (range: readonly number[] | null | undefined): Span | undefined => {
    if (!range) return undefined;
    const { line, col } = lines.linePos(range[0] ?? 0);
    const [firstLine = ''] = text.slice(range[0], range[1]).split('\n');
    return placeAt(line, col, Math.max(1, firstLine.length));
  };

  if (error) {
    const why = describeYamlError(error.message);
    return { why, at: spanOf(error.pos) ?? placeAt(1) };
  }

  const alias = findUnresolvedAlias(document);
  if (alias)
    return {
      why: msg`[alias-without-anchor] this alias has no earlier anchor`,
      at: spanOf(alias.range) ?? placeAt(1),
    };

  const find: Finder = (path, key) => {
    const node = path.length === 0 ? document.contents : document.getIn(path, true);
    if (key === undefined) return spanOf((node as { range?: number[] } | undefined)?.range);
    const pair = isMap(node)
      ? node.items.find((item) => isScalar(item.key) && String(item.key.value) === key)
      : undefined;
    return spanOf((pair?.key as { range?: number[] } | undefined)?.range);
  };

  return { data: document.toJS() ?? {}, find };
}

function findUnresolvedAlias(document: Document): Alias | undefined {
  let unresolved: Alias | undefined;
  visit(document, {
    Alias(_, alias) {
      if (!alias.resolve(document)) unresolved ??= alias;
    },
  });
  return unresolved;
}

/** Parses a scalar's text as YAML, so that `3` becomes a number. `*abc` would be a broken alias, and stays a string. */
function typedValue(text: string): unknown {
  const document = parseDocument(text);
  return findUnresolvedAlias(document) ? text : document.toJS();
}

function findNode(node: SourceNode, [first, ...rest]: Path, key?: string): Span | undefined {
  const entryAt = (name: string) => (node.kind === 'map' ? entryOf(node, name) : undefined);
  if (first === undefined) return key === undefined ? node.at : entryAt(key)?.keyAt;
  const inner = node.kind === 'list' ? node.items[Number(first)] : entryAt(first)?.value;
  return inner && findNode(inner, rest, key);
}

function dataOf(node: SourceNode): unknown {
  if (node.kind === 'scalar') return node.block ? node.text : typedValue(node.text);
  if (node.kind === 'list') return node.items.map(dataOf);
  return Object.fromEntries(node.entries.map(({ key, value }) => [key, dataOf(value)]));
}

function deepMerge(below: unknown, above: unknown): unknown {
  if (!isRecord(below) || !isRecord(above)) return above;
  return { ...below, ...mapValues(above, (value, key) => deepMerge(below[key], value)) };
}
