/** Formats source nodes as YAML, such that every scalar round-trips unchanged. */

import type { MapEntry, MapNode, SourceNode } from '../../plugin/values/source.ts';

/** `flow` is inside `[…]` or `{…}`. */
type ScalarContext = 'flow' | 'block';

const CONTROL_CHARACTER = /\p{Cc}/u;
const YAML_NULL = /^(~|null|Null|NULL)$/;
const LEADING_INDICATOR = /^([?:!&*#|>@`"'%[\]{},]|-(\s|$)|---|\.\.\.)/;
const FLOW_PUNCTUATION = /[,[\]{}]/;
const OUTER_WHITESPACE = /^\s|\s$/;
const KEY_END_OR_COMMENT = /: |:$| #/;

/** Formats a map as the lines of a YAML list item. The first line starts with `- `. */
export function formatListItem(map: MapNode, width: number): string[] {
  const flow = formatFlow(map);
  if (flow !== undefined && flow.length + 2 <= width) return [`- ${flow}`];
  return blockLines(map, width - 2).map((line, index) =>
    index === 0 ? `- ${line}` : indent(line),
  );
}

/** Formats a node on one line, as in `{ a: [1, 2] }`. Returns undefined if any value in it needs a block scalar. */
export function formatFlow(node: SourceNode): string | undefined {
  if (node.kind === 'scalar') return inline(node.text, 'flow');
  const parts =
    node.kind === 'list'
      ? node.items.map(formatFlow)
      : node.entries.map((entry) => flowEntry(entry));
  if (parts.some((part) => part === undefined)) return undefined;
  const inside = parts.join(', ');
  if (node.kind === 'list') return `[${inside}]`;
  return inside === '' ? '{}' : `{ ${inside} }`;
}

function flowEntry({ key, value }: MapEntry): string | undefined {
  const text = formatFlow(value);
  return text === undefined ? undefined : `${inline(key, 'flow')}: ${text}`;
}

function blockLines(map: MapNode, width: number): string[] {
  return map.entries.flatMap((entry) => formatMapEntry(entry, width));
}

export function formatMapEntry({ key, value }: MapEntry, width: number): string[] {
  const name = inline(key, 'block') ?? JSON.stringify(key);
  if (value.kind === 'scalar') {
    const text = inline(value.text, 'block');
    if (text !== undefined) return [`${name}: ${text}`];
    const lines = value.text.replace(/\n$/, '').split('\n');
    const blockIndicator = value.text.endsWith('\n') ? '|' : '|-';
    return [
      `${name}: ${blockIndicator}`,
      ...lines.map((line) => (line === '' ? '' : indent(line))),
    ];
  }

  const flow = formatFlow(value);
  if (flow !== undefined && name.length + 2 + flow.length <= width) return [`${name}: ${flow}`];

  const nestedLines =
    value.kind === 'map'
      ? blockLines(value, width - 2)
      : value.items.flatMap((item) => itemLines(item, width - 2));
  return [`${name}:`, ...nestedLines.map(indent)];
}

function itemLines(item: SourceNode, width: number): string[] {
  if (item.kind === 'map') return formatListItem(item, width);
  return [`- ${formatFlow(item) ?? JSON.stringify(item.kind === 'scalar' ? item.text : '')}`];
}

function indent(line: string): string {
  return line === '' ? '' : `  ${line}`;
}

/** Formats a string as a plain or quoted scalar. Returns undefined if it needs a block scalar. */
function inline(text: string, context: ScalarContext): string | undefined {
  if (isBlock(text)) return undefined;
  if (CONTROL_CHARACTER.test(text)) return JSON.stringify(text);
  if (isPlain(text, context)) return text;
  const single = `'${text.replaceAll("'", "''")}'`;
  return text.includes("'") && !/[\\"]/.test(text) ? `"${text}"` : single;
}

/**
 * Whether a multi-line string is written as a `|` or `|-` block. It is quoted instead if it starts with whitespace,
 * ends with a blank line, has a space or tab before a line break, or contains other control characters.
 */
function isBlock(text: string): boolean {
  if (!text.includes('\n') || /^\s|\n\n$|[ \t]\n/.test(text)) return false;
  return !CONTROL_CHARACTER.test(text.replaceAll('\n', ''));
}

/** Whether a string needs no quotes. */
function isPlain(text: string, context: ScalarContext): boolean {
  if (text === '' || YAML_NULL.test(text)) return false;
  if (OUTER_WHITESPACE.test(text) || KEY_END_OR_COMMENT.test(text)) return false;
  if (LEADING_INDICATOR.test(text)) return false;
  return context === 'block' || !FLOW_PUNCTUATION.test(text);
}
