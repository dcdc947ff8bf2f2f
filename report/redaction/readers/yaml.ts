/** Parses YAML or JSON into data whose strings map back to their positions in the file. */

import { isAlias, isMap, isNode, isScalar, isSeq, parseAllDocuments, type Scalar } from 'yaml';
import type { MappedText } from './mapped-text.ts';
import { evidenceFromName, mayContainSecret } from './settings.ts';

export interface MappedYaml {
  /** Arrays and records, with `MappedText` in place of scalars. */
  readonly documents: readonly unknown[];
  readonly comments: readonly MappedText[];
  /** False if the parser may have lost or misread a value. */
  readonly isReliable: boolean;
}

const ESCAPES: Readonly<Record<string, RegExp>> = {
  QUOTE_DOUBLE: /(\\\r?\n\s*)|\\(?:x..|u.{4}|U.{8}|.)/y,
  QUOTE_SINGLE: /''/y,
};
const NO_ESCAPE = /(?!)/y;

export function readMappedYaml(file: MappedText): MappedYaml {
  const parsed = [
    ...parseAllDocuments(file.text, {
      schema: 'failsafe',
      logLevel: 'silent',
      prettyErrors: false,
    }),
  ];
  const converter = new MappedYamlConverter(file);
  const documents = parsed.map(({ contents }) => converter.convert(contents));
  const hasErrors = parsed.some(({ errors }) => errors.length > 0);

  return {
    documents,
    comments: converter.comments(),
    isReliable: !hasErrors && !converter.hasLostValue,
  };
}

class MappedYamlConverter {
  hasLostValue = false;
  private readonly anchors = new Map<string, unknown>();
  /** The text between the scalars, which has the comments. */
  private readonly gaps: MappedText[] = [];
  private scalarsEnd = 0;

  constructor(private readonly file: MappedText) {}

  convert(node: unknown): unknown {
    if (isAlias(node)) return this.anchors.get(node.source);
    const data = this.dataOf(node);
    if (isNode(node) && node.anchor) this.anchors.set(node.anchor, data);
    return data;
  }

  comments(): MappedText[] {
    const gaps = [...this.gaps, this.file.slice(this.scalarsEnd)];
    return gaps.flatMap((gap) => gap.matches(/#.*/dg));
  }

  private dataOf(node: unknown): unknown {
    if (isScalar(node)) return this.convertScalar(node);
    if (isSeq(node)) return node.items.map((item) => this.convert(item));
    if (!isMap(node)) return undefined;

    const entries = node.items.map(({ key, value }) => this.convertEntry(key, value));
    return Object.fromEntries(entries);
  }

  private convertEntry(key: unknown, value: unknown): [name: string, data: unknown] {
    // Called for its side effects: it records the key's anchor, and keeps the key out of `gaps`.
    this.convert(key);
    const name = isScalar(key) ? String(key.value) : '';
    const data = this.convert(value);

    // A password that starts with `*`, `&`, `!` or `#` is read as syntax, and a comma ends it inside braces.
    const isLost = data === undefined || (isNode(value) && value.tag !== undefined);
    if (isLost && (value === null || evidenceFromName(name))) this.hasLostValue = true;
    // Text such as `curl -H "a: b"` is read as a key and its value.
    if (/[\s=]/.test(name) && mayContainSecret(name)) this.hasLostValue = true;
    return [name.includes('=') ? '' : name, data];
  }

  private convertScalar({ range, type = 'PLAIN', value }: Scalar): MappedText | undefined {
    if (!range || !value) return undefined;
    const [start, end] = range;
    const sourceText = this.file.slice(start, end);
    const isQuoted = type.startsWith('QUOTE');
    // The syntax before the value: an opening quote, or a block's header line, which may have a comment.
    const headLength = type.startsWith('BLOCK')
      ? sourceText.text.indexOf('\n') + 1
      : Number(isQuoted);
    this.gaps.push(this.file.slice(this.scalarsEnd, start + headLength));
    this.scalarsEnd = end;
    // Without its closing quote, a string swallows the lines after it.
    if (isQuoted && !sourceText.text.endsWith(sourceText.text[0]!)) return undefined;
    return sourceText.slice(headLength).decodedAs(String(value), ESCAPES[type] ?? NO_ESCAPE);
  }
}
