/** Removes the values that the simulation ignores from the inline configuration of a scenario or cluster file. */

import {
  CST,
  type Document,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  parseDocument,
  type Scalar,
} from 'yaml';
import { applyEdits, keepOnlyNewlines, type TextEdit } from './text-edits.ts';

const LITERAL_BLOCK = /^\|[+-]?\s/;
const BLOCK_HEADER = /^\S+/;
const FIRST_INDENT = /\n( *)\S/;
const START_OF_NONEMPTY_LINE = /^(?=.)/gm;
const STARTS_INDENTED = /^\n*[ \t]/;

export interface ConfRedactor {
  /** `file` is the file's name under `conf:`. */
  redactText(file: string, text: string): string;
  /** `file` is undefined if `key` is an environment variable of a program. */
  redactValue(file: string | undefined, key: string, value: string): string;
}

interface Leaf {
  /** The map keys from the root to this value, without list indexes or a leading `cluster`. */
  readonly path: readonly string[];
  readonly node: Scalar<string>;
}

export class YamlFile {
  private readonly document: Document;

  constructor(private readonly text: string) {
    this.document = parseDocument(text, { schema: 'failsafe', uniqueKeys: false });
  }

  has(key: string): boolean {
    return this.document.has(key);
  }

  /** All values outside the configuration: steps, checks and lesson texts. */
  get otherValues(): string[] {
    return this.leaves.flatMap(({ path, node }) =>
      confPath(path) || isVariable(path) ? [] : node.value,
    );
  }

  /** Returns the text without unread configuration values, and without the comments in the cluster definition. */
  redact(redactor: ConfRedactor): string {
    const edits = this.leaves.flatMap((leaf) => {
      const value = redactLeaf(leaf, redactor);
      return value === leaf.node.value ? [] : this.replace(leaf.node, value);
    });
    return applyEdits(this.text, [...edits, ...this.commentsOfCluster()]);
  }

  private get leaves(): Leaf[] {
    return this.leavesOf(this.document.contents, []);
  }

  private leavesOf(node: unknown, path: readonly string[]): Leaf[] {
    if (isAlias(node)) return this.leavesOf(node.resolve(this.document), path);
    if (isScalar<string>(node)) return node.value === null ? [] : [{ path, node }];
    if (isSeq(node)) return node.items.flatMap((item) => this.leavesOf(item, path));
    if (!isMap(node)) return [];
    return node.items.flatMap(({ key, value }) => {
      const name = String(key);
      const isSkipped = name === '<<' || (name === 'cluster' && path.length === 0);
      return this.leavesOf(value, isSkipped ? path : [...path, name]);
    });
  }

  /**
   * Returns the edit that gives a scalar a new value. A plain `|` block stays a block, and anything else becomes a
   * quoted string. A replaced block is padded with newlines, so that later lines keep their numbers.
   */
  private replace({ range, type }: Scalar, value: string): TextEdit {
    const [start, end] = range!;
    if (!type?.startsWith('BLOCK')) return { start, end, text: JSON.stringify(value) };

    const oldBlock = this.text.slice(start, end);
    // A block's first non-empty line sets its indentation, so a value that starts with whitespace must be quoted too.
    if (!LITERAL_BLOCK.test(oldBlock) || STARTS_INDENTED.test(value)) {
      // Without a newline, the quoted contents of a file would be taken for its path (see `redactLeaf`).
      const text = JSON.stringify(value.includes('\n') ? value : `${value}\n`);
      return { start, end, text: text + keepOnlyNewlines(oldBlock) };
    }

    const [, indent = ''] = FIRST_INDENT.exec(oldBlock) ?? [];
    const block = `${BLOCK_HEADER.exec(oldBlock)}\n${value.replace(START_OF_NONEMPTY_LINE, indent)}`;
    const padding = keepOnlyNewlines(oldBlock).slice(keepOnlyNewlines(block).length);
    return { start, end, text: block + (padding || (block.endsWith('\n') ? '' : '\n')) };
  }

  /** Returns edits that delete all comments of a cluster file, or those in a scenario's inline `cluster:` map. */
  private commentsOfCluster(): TextEdit[] {
    const [from, to] = this.rangeOfCluster();

    const edits: TextEdit[] = [];
    let start = 0;
    let previous = '';
    for (const token of new Lexer().lex(this.text)) {
      // The lexer inserts these markers, which are not in the text. The token after `SCALAR` is a value, even if it
      // starts with `#`.
      const isMarker = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR].includes(token);
      const end = start + (isMarker ? 0 : token.length);
      const isComment = token.startsWith('#') && previous !== CST.SCALAR;
      if (isComment && start >= from && start < to) edits.push({ start, end, text: '' });
      [start, previous] = [end, token];
    }

    return edits;
  }

  /** The range is empty if the file defines no cluster. */
  private rangeOfCluster(): [start: number, end: number] {
    const isClusterFile = !['timeline', 'cluster', 'steps'].some((key) => this.has(key));
    if (isClusterFile) return [0, this.text.length];

    const inlineCluster = this.document.get('cluster', true);
    if (!isMap(inlineCluster) || !inlineCluster.range) return [0, 0];

    const [start, , nodeEnd] = inlineCluster.range;
    return [start, nodeEnd];
  }
}

function redactLeaf({ path, node: { value, type } }: Leaf, redactor: ConfRedactor): string {
  if (isVariable(path)) return redactor.redactValue(undefined, path.at(-1)!, value);
  const [file, ...keys] = confPath(path) ?? [];
  if (file === undefined) return value;
  if (keys.length > 0) return redactor.redactValue(file, keys.at(-1)!, value);
  const isPath = !type?.startsWith('BLOCK') && !value.includes('\n');
  return isPath ? value : redactor.redactText(file, value);
}

/** Returns the part of a YAML path below the cluster's or a host's `conf:`, or undefined if it is elsewhere. */
function confPath(path: readonly string[]): readonly string[] | undefined {
  // Skip `hosts` and the host's name.
  const at = path[0] === 'hosts' ? 2 : 0;
  return path[at] === 'conf' ? path.slice(at + 1) : undefined;
}

function isVariable(path: readonly string[]): boolean {
  return path[0] === 'programs' && path.at(-2) === 'env';
}
