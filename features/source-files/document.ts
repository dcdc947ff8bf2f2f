/**
 * Reads YAML and JSON files of other tools with source locations, and edits them without changing their layout.
 *
 * The `with…` methods change no node. Each takes the file's current text and returns the edited text. Earlier edits
 * shift the offsets, so each first parses that text and finds its node again by its key path.
 */

import {
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Node,
  type Pair,
  parseAllDocuments,
  Scalar,
  visit,
  type YAMLMap,
} from 'yaml';
import type { Span } from '../../core/plugin/values/source.ts';
import { detectLineEnding, replaceRange } from '../../core/stdlib/formats/edit-keys.ts';
import { describeYamlError } from '../../core/stdlib/formats/syntax-errors.ts';
import type { ImportInput } from './input.ts';

type Step = string | number;
const OPTIONS = { merge: true, uniqueKeys: false, logLevel: 'silent' } as const;
const SIMPLE_WORD = /^[A-Za-z][\w./=-]*$/;
const YAML_KEYWORD = /^(true|false|yes|no|on|off|null|y|n)$/i;
const MAX_GAP_LENGTH = 200;

/** The user's files with the edits so far. */
export interface EditedFiles {
  change(path: string, change: (text: string) => string): void;
}

/** A YAML or JSON node. A missing node, or one of the wrong type, reads as empty, so callers need no checks. */
export class DocumentNode {
  private constructor(
    private readonly input: ImportInput,
    /** The path of its file. */
    readonly file: string,
    private readonly document: Document,
    /** The index of the document in its file, followed by the keys that lead to this node. */
    private readonly keyPath: readonly Step[],
    private readonly node: unknown,
  ) {}

  /** Parses a file's documents. If `isNeeded`, reports syntax errors; otherwise skips invalid documents. */
  static allIn(input: ImportInput, file: string, isNeeded: boolean): DocumentNode[] {
    const text = (isNeeded ? input.readRequired(file) : input.text(file)) ?? '';
    return [...parseAllDocuments(text, OPTIONS)].flatMap((document, at) => {
      const [error] = document.errors;
      if (!error) return [new DocumentNode(input, file, document, [at], document.contents)];
      const why = describeYamlError(error.message);
      if (isNeeded) input.report('import/syntax', { why }, input.at(file, error.pos[0]));
      return [];
    });
  }

  get(...steps: readonly Step[]): DocumentNode {
    const node = steps.reduce((parent, step) => childOf(this.document, parent, step), this.node);
    const keyPath = [...this.keyPath, ...steps];
    return new DocumentNode(this.input, this.file, this.document, keyPath, node);
  }

  /** Whether this map has the key, even without a value. */
  has(key: string): boolean {
    return pairsOf(this.document, this.node).some((pair) => keyOf(pair) === key);
  }

  is(other: DocumentNode): boolean {
    return this.node === other.node;
  }

  get tag(): string | undefined {
    return (this.node as Node | undefined)?.tag;
  }

  /** Whether this is an unquoted scalar without a tag. */
  get isPlain(): boolean {
    return isScalar(this.node) && this.node.type === Scalar.PLAIN && this.tag === undefined;
  }

  get exists(): boolean {
    const { node } = this;
    return isScalar(node) ? node.value !== null : node !== undefined && node !== null;
  }

  get isMap(): boolean {
    return isMap(this.node);
  }

  /** The source text of a scalar, so `1.0` does not become `1`. */
  get text(): string | undefined {
    if (!isScalar(this.node) || this.node.value === null) return undefined;
    return this.node.source ?? String(this.node.value);
  }

  /** The items of this list. Any other existing value is treated as a list of one item. */
  get items(): DocumentNode[] {
    if (isSeq(this.node)) return this.node.items.map((_, at) => this.get(at));
    return this.exists ? [this] : [];
  }

  get texts(): string[] {
    return this.items.flatMap(({ text }) => text ?? []);
  }

  get entries(): [key: string, value: DocumentNode][] {
    const keys = new Set(pairsOf(this.document, this.node).map(keyOf));
    return [...keys].map((key) => [key, this.get(key)]);
  }

  at(): Span {
    return this.input.at(this.file, (this.node as Node | undefined)?.range?.[0]);
  }

  /** The location of the key under which this node stands. A block begins only on the line below it. */
  keyAt(): Span {
    const { document, keyPath } = this;
    const parent = keyPath
      .slice(1, -1)
      .reduce((node: unknown, step) => childOf(document, node, step), document.contents);
    const pair = pairsOf(document, parent).find((item) => keyOf(item) === keyPath.at(-1));
    return pair ? this.input.at(this.file, (pair.key as Node).range?.[0]) : this.at();
  }

  /** Maps a location in the text of this scalar to its file. Only exact for a block scalar. */
  locateInFile({ line, column, length }: Span): Span {
    const at = this.at();
    if (!isBlock(this.node)) return at;
    const indent = blockIndent(this.input.text(this.file)!, this.node as Scalar).length;
    return { file: at.file, line: at.line + line, column: column + indent, length };
  }

  /** Returns `text`, the current content of its file, with this scalar changed. */
  withScalar(text: string, change: (old: string) => string): string {
    const node = this.findIn(text).node;
    if (!isScalar(node)) return text;

    const [start, end] = node.range!;
    if (!isBlock(node)) {
      const value = change(node.value === null ? '' : (node.source ?? ''));
      const formatted = node.type === Scalar.PLAIN ? this.#format(value) : JSON.stringify(value);
      return replaceRange(text, start, end, start === end ? ` ${formatted}` : formatted);
    }

    const bodyStart = text.indexOf('\n', start) + 1;
    // Edit the raw lines, since the parsed value of a folded block has some of them joined.
    const indent = blockIndent(text, node);
    const value = change(text.slice(bodyStart, end).replace(new RegExp(`^${indent}`, 'gm'), ''));
    const lines = value.trimEnd().replace(/^(?=.)/gm, indent);
    const bodyEnd = bodyStart + text.slice(bodyStart, end).trimEnd().length;
    return replaceRange(text, bodyStart, bodyEnd, lines.replace(/\r?\n/g, detectLineEnding(text)));
  }

  /** Returns `text` with a value set at a key path below this map. Missing maps are created. */
  withEntry(text: string, [key, ...rest]: readonly string[], value: string | object): string {
    const child = this.findIn(text).get(key!);
    if (rest.length > 0 && child.isMap) return child.withEntry(text, rest, value);
    const nested = rest.reduceRight<unknown>((inner, name) => ({ [name]: inner }), value);
    if (typeof nested === 'string' && isScalar(child.node))
      return child.withScalar(text, () => nested);
    const formatted = this.#format(nested);
    if (isScalar(child.node))
      return replaceRange(text, child.node.range![0], child.node.range![1], ` ${formatted}`);
    return this.#withFirstEntry(text, `${this.#format(key)}: ${formatted}`);
  }

  /** Returns `text` with one more item in this list. */
  withItem(text: string, item: string | object): string {
    return this.#withFirstEntry(text, this.#format(item));
  }

  /** Inserts an entry at the start of this map or list. The start is easier to locate than the end in any layout. */
  #withFirstEntry(text: string, entry: string): string {
    const { node } = this.findIn(text);
    if (!isMap(node) && !isSeq(node)) return text;

    const [start] = node.range!;
    if (node.flow) {
      const gap = /^\s*/.exec(text.slice(start + 1, start + MAX_GAP_LENGTH))![0];
      return insertAt(text, start + 1, node.items.length === 0 ? entry : `${gap}${entry},`);
    }

    const indent = ' '.repeat(start - text.lastIndexOf('\n', start - 1) - 1);
    return insertAt(
      text,
      start,
      `${isSeq(node) ? '- ' : ''}${entry}${detectLineEnding(text)}${indent}`,
    );
  }

  /** Formats a value as JSON. In a YAML file, a simple word needs no quotes. */
  #format(value: unknown): string {
    const { contents } = this.document;
    if (typeof value !== 'string' || (isMap(contents) && contents.flow))
      return JSON.stringify(value);
    const isWord = SIMPLE_WORD.test(value) && !YAML_KEYWORD.test(value);
    return isWord ? value : JSON.stringify(value);
  }

  /** Returns the node at the same key path in `text`, an edited version of this node's file. */
  findIn(text: string): DocumentNode {
    const [documentIndex, ...steps] = this.keyPath;
    const document = [...parseAllDocuments(text, OPTIONS)][documentIndex as number]!;
    const root = new DocumentNode(
      this.input,
      this.file,
      document,
      [documentIndex!],
      document.contents,
    );
    return root.get(...steps);
  }
}

export function insertAt(text: string, at: number, inserted: string): string {
  return replaceRange(text, at, at, inserted);
}

function isBlock(node: unknown): boolean {
  return (
    isScalar(node) && (node.type === Scalar.BLOCK_LITERAL || node.type === Scalar.BLOCK_FOLDED)
  );
}

function blockIndent(text: string, { range }: Scalar): string {
  return /\n( *)\S/.exec(text.slice(range![0], range![1]))?.[1] ?? '';
}

/** Caches alias -> target node, since the library searches the whole document for each alias. */
const anchors = new WeakMap<Document, Map<unknown, unknown>>();

function resolveAlias(document: Document, node: unknown): unknown {
  if (!isAlias(node)) return node;
  if (!anchors.has(document)) {
    const [named, targets] = [new Map<string, Node>(), new Map<unknown, unknown>()];
    visit(document, {
      Node(_key, visited) {
        if (isAlias(visited)) targets.set(visited, named.get(visited.source));
        else if (visited.anchor) named.set(visited.anchor, visited);
      },
    });
    anchors.set(document, targets);
  }
  return anchors.get(document)!.get(node);
}

function childOf(document: Document, parent: unknown, step: Step): unknown {
  if (isSeq(parent)) return resolveAlias(document, parent.items[step as number]);
  const pair = pairsOf(document, parent).findLast((candidate) => keyOf(candidate) === step);
  return resolveAlias(document, pair?.value);
}

function keyOf({ key }: Pair): string {
  return isScalar(key) ? (key.source ?? String(key.value)) : '';
}

/** Returns a map's pairs, including those merged in by `<<`. Merged pairs come first, so the map's own keys win. */
function pairsOf(document: Document, map: unknown, seen = new Set<YAMLMap>()): Pair[] {
  if (!isMap(map) || seen.has(map)) return [];
  seen.add(map);
  const merges = map.items
    .filter((pair) => keyOf(pair) === '<<')
    .map(({ value }) => resolveAlias(document, value));
  // Read maps in order of precedence, so that a map that is merged twice keeps its higher precedence.
  const inherited = merges
    .toReversed()
    .flatMap((merge) => (isSeq(merge) ? merge.items : [merge]))
    .map((merged) => pairsOf(document, resolveAlias(document, merged), seen));
  return [...inherited.reverse().flat(), ...map.items.filter((pair) => keyOf(pair) !== '<<')];
}
