/**
 * Converts YAML to plain data with locations, using the library `yaml`. Scalars keep their source
 * text. Tags, nulls and duplicate keys are errors. Reports all problems together and never throws.
 */

import {
  type Alias,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  type Pair,
  parseAllDocuments,
  type Scalar,
  type YAMLMap,
} from 'yaml';
import { SIZE_LIMITS } from '../../base/errors/limits.ts';
import { type Facts, msg, type Text } from '../../base/errors/message.ts';
import type { ErrorCode } from '../../base/errors/table.ts';
import { createScalarNode, problem } from '../../plugin/values/problem.ts';
import type { MapEntry, MapNode, Problem, SourceNode, Span } from '../../plugin/values/source.ts';
import { asList } from '../validate/shape.ts';
import { findWrongIndent } from './indentation.ts';
import { pastedTextProblems } from './pasted-text.ts';
import { SpanFinder } from './span-finder.ts';
import { bracesHint, syntaxProblems } from './syntax-problems.ts';
import { findTruncatedText } from './truncated-text.ts';

const BYTE_ORDER_MARK = /^\uFEFF/;
const TRAILING_TAG_AND_ANCHOR = /(!\S*)\s+(?:&\S+\s+)?$/;
const LINE_WITH_KEY = /^\s*[\w"].*:/;

export interface ParsedYaml {
  /** Undefined if the file is empty, or too malformed for the parsed tree to be trusted. */
  readonly root: SourceNode | undefined;
  readonly problems: readonly Problem[];
}

/**
 * How many indentation errors are diagnosed, since each takes many parses. Later ones get the YAML library's message.
 */
const MAX_WRONG_INDENTS = 5;

export function readYaml(file: string, source: string): ParsedYaml {
  return readAfterCorrections(file, source, 0);
}

/**
 * Parses the text, and patches known mistakes in memory so that they do not hide the file's other problems.
 *
 * A wrong indent is corrected and the text is read again; `corrections` counts these rounds. The correction is a guess,
 * so no tree is returned. Values that break the syntax are overwritten with strings of the same length, which keeps
 * `places` valid, and parsed once more. Repaired lines keep their problems from the first parse. All other lines take
 * theirs from the second, which is free of follow-on errors.
 */
function readAfterCorrections(file: string, source: string, corrections: number): ParsedYaml {
  const text = source.replace(BYTE_ORDER_MARK, '');
  const lines = new LineCounter();
  const places = new SpanFinder(file, text, lines);

  let documents = parse(text, lines);
  const pasteProblems = pastedTextProblems(places, documents);
  if (pasteProblems.length > 0) return { root: undefined, problems: pasteProblems };

  const wrongIndent =
    corrections < MAX_WRONG_INDENTS && findWrongIndent(file, text, documents[0]?.errors ?? []);
  if (wrongIndent) {
    const { problems } = readAfterCorrections(file, wrongIndent.corrected, corrections + 1);
    return { root: undefined, problems: [wrongIndent.problem, ...problems] };
  }

  const firstPass = syntaxProblems(documents[0]?.errors ?? [], places);
  let { problems, trustworthy } = firstPass;
  if (firstPass.repaired !== text) {
    documents = parse(firstPass.repaired, new LineCounter());
    const secondPass = syntaxProblems(documents[0]?.errors ?? [], places);
    const repairedLines = new Set(firstPass.repairedLines);
    const repairedProblems = problems.filter((candidate) => repairedLines.has(candidate.at.line));
    problems = [
      ...repairedProblems,
      ...secondPass.problems.filter((candidate) => !repairedLines.has(candidate.at.line)),
    ];
    trustworthy = secondPass.trustworthy;
  }

  const [document, extraDocument] = documents;
  if (extraDocument)
    problems.push(problem('yaml/documents', {}, places.span(extraDocument.range[0], '---'.length)));

  if (!document?.contents) {
    if (problems.length === 0) problems.push(problem('yaml/empty', {}, places.span(0, 1)));
    return { root: undefined, problems };
  }
  if (!trustworthy) return { root: undefined, problems };

  const converter = new NodeConverter(document, places, problems);
  return { root: converter.node(document.contents, [], []), problems };
}

function parse(text: string, lineCounter: LineCounter): Document.Parsed[] {
  const documents = parseAllDocuments(text, {
    lineCounter,
    keepSourceTokens: true,
    uniqueKeys: false,
    prettyErrors: false,
    version: '1.2',
    schema: 'core',
    logLevel: 'silent',
  });
  return Array.isArray(documents) ? (documents as Document.Parsed[]) : [];
}

/** The keys from the root to a node, with `*` for a list item. */
type Path = readonly string[];

class NodeConverter {
  #nodeCount = 0;

  constructor(
    private readonly document: Document.Parsed,
    private readonly places: SpanFinder,
    private readonly problems: Problem[],
  ) {}

  /** Converts a node. `aliases` has the names being resolved, to detect cycles. */
  node(node: Node, path: Path, aliases: readonly string[]): SourceNode {
    if (++this.#nodeCount > SIZE_LIMITS.yamlValues.most) return this.#tooMany(node);
    if (isAlias(node)) return this.#alias(node, path, aliases);
    if (node.tag !== undefined) this.#refuseTag(node);
    if (isMap(node)) return this.#map(node, path, aliases);
    if (isSeq(node)) {
      const items = node.items.map((item) => this.node(item as Node, [...path, '*'], aliases));
      return { kind: 'list', items, at: this.places.ofNode(node) };
    }
    return this.#scalar(node as Scalar, path);
  }

  /** Reports a problem, and returns an empty text in place of the invalid node. */
  #invalid(code: ErrorCode, facts: Facts, at: Span, hint?: Text): SourceNode {
    this.problems.push(problem(code, facts, at, hint));
    return createScalarNode('', at);
  }

  /** Replaces a node beyond the size limit with an empty string. Only the first such node is reported. */
  #tooMany(node: Node): SourceNode {
    const at = this.places.ofNode(node);
    if (this.#nodeCount > SIZE_LIMITS.yamlValues.most + 1) return createScalarNode('', at);
    const why = msg`[aliases-unfold-more] the aliases expand to more than ${SIZE_LIMITS.yamlValues.most} values`;
    return this.#invalid('yaml/alias', { why }, at);
  }

  #alias(node: Alias, path: Path, aliases: readonly string[]): SourceNode {
    const target = node.resolve(this.document);
    const at = this.places.ofNode(node);
    if (!target) {
      const why = msg`[alias-without-anchor] this alias has no earlier anchor`;
      const hint = msg`[string-starts-must] a string that starts with \`*\` must be quoted`;
      return this.#invalid('yaml/alias', { why }, at, hint);
    }
    if (!aliases.includes(node.source)) return this.node(target, path, [...aliases, node.source]);
    const why = msg`[stands-inside-itself] \`*${node.source}\` is used inside \`&${node.source}\` itself`;
    return this.#invalid('yaml/alias', { why }, at);
  }

  /** Reports a `!tag`. A node's range excludes its tag and anchor, so the tag is looked up in the text before it. */
  #refuseTag(node: Node): void {
    const before = this.places.text.slice(0, node.range?.[0] ?? 0);
    const [, tag] = TRAILING_TAG_AND_ANCHOR.exec(before) ?? [];
    if (tag === undefined) return;
    const at = this.places.span(before.lastIndexOf(tag), tag.length);
    this.problems.push(problem('yaml/tag', {}, at));
  }

  #scalar(node: Scalar, path: Path): SourceNode {
    const { at, origin } = this.places.ofScalar(node);
    if (node.value === null) return this.#missingValue(at, path, { isAfterComma: false });
    const truncation = findTruncatedText(node, path);
    if (truncation)
      this.problems.push(problem('yaml/text-cut', { rest: truncation.rest }, at, truncation.hint));
    const block = node.type === 'BLOCK_LITERAL' || node.type === 'BLOCK_FOLDED';
    return {
      kind: 'scalar',
      text: node.source ?? String(node.value),
      at,
      ...(block && { block }),
      ...(origin && { origin }),
    };
  }

  #map(node: YAMLMap, path: Path, aliases: readonly string[]): MapNode {
    const entries = new Map<string, MapEntry>();
    const merged: MapEntry[] = [];
    for (const pair of node.items as Pair<Node, Node | null>[]) {
      const key = this.#key(pair);
      if (key === undefined) continue;
      if (key.name === '<<' && !key.quoted) {
        merged.push(...this.#merge(pair, path, aliases));
        continue;
      }

      const earlierEntry = entries.get(key.name);
      if (earlierEntry) {
        const parameters = { key: key.name, line: earlierEntry.keyAt.line };
        this.problems.push(problem('yaml/duplicate-key', parameters, key.at));
        continue;
      }

      const valuePath = [...path, key.name];
      const value = pair.value
        ? this.node(pair.value, valuePath, aliases)
        : this.#missingValue(key.at, valuePath, { isAfterComma: entries.size > 0 });
      entries.set(key.name, { key: key.name, keyAt: key.at, value });
    }

    // Explicit keys override keys merged with `<<`. Among merged keys, the first wins.
    for (const entry of merged) if (!entries.has(entry.key)) entries.set(entry.key, entry);
    return { kind: 'map', entries: [...entries.values()], at: this.places.ofNode(node) };
  }

  /** Handles a key without a value: `a:`, or `{ a }` in a flow map. */
  #missingValue(at: Span, path: Path, { isAfterComma }: { isAfterComma: boolean }): SourceNode {
    if (mayBeEmpty(path)) return { kind: 'map', entries: [], at };
    const hint = isAfterComma
      ? msg`[inside-comma-ends] inside \`{ }\`, a comma ends a string: quote the string, or put each key on its own line`
      : this.#indentHint(at);
    return this.#invalid('yaml/empty', {}, at, hint);
  }

  /** A key at the end of its line is often empty because the lines that belong to it are not indented. */
  #indentHint({ line }: Span): Text | undefined {
    const [keyLine = '', nextLine = ''] = this.places.text.split('\n', line + 1).slice(line - 1);
    if (!keyLine.trimEnd().endsWith(':') || !LINE_WITH_KEY.test(nextLine)) return undefined;
    return msg`[indent-below] Add a value, or '' for an empty string. If the next lines belong to this key, indent them further than the key.`;
  }

  #key(pair: Pair<Node, unknown>) {
    const { key } = pair;
    if (isScalar(key)) {
      const name = key.source ?? String(key.value);
      return { name, quoted: key.type !== 'PLAIN', at: this.places.ofScalar(key).at };
    }
    const at = this.places.ofNode(key);
    const got = isAlias(key) ? msg`[alias] an alias` : msg`[list] a list`;
    const line = this.places.text.split('\n', at.line).at(-1)!;
    if (isMap(key)) this.problems.push(problem('yaml/braces', {}, at, bracesHint(line)));
    else this.problems.push(problem('yaml/bad-key', { got }, at));
    return undefined;
  }

  #merge(pair: Pair<Node, Node | null>, path: Path, aliases: readonly string[]): MapEntry[] {
    const sources = pair.value ? asList(this.node(pair.value, path, aliases)) : [];
    return sources.flatMap((source) => {
      if (source.kind === 'map') return source.entries;
      const why = msg`[takes-map-list] \`<<\` takes a map, or a list of maps`;
      this.problems.push(problem('yaml/alias', { why }, source.at));
      return [];
    });
  }
}

/** Whether `path` is a host entry, as in `hosts: { m1: , m2: }`. Only host entries may have an empty value. */
function mayBeEmpty(path: Path): boolean {
  return path.at(-2) === 'hosts' && (path.length === 2 || path.at(-3) === 'cluster');
}
