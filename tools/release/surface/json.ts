/**
 * The fields of each JSON output. They come from the type of the value that is written, because a sample would
 * lack the rare fields, and only some outputs have a schema.
 */

import ts from 'typescript';
import { type Member, type Part, partOf } from './part.ts';
import { isCallOf, type Sources } from './sources.ts';
import { TypeParts } from './types.ts';

/** The files that write JSON, for the outputs that are not written in their command's directory of `cli`. */
const OTHER_WRITERS: Readonly<Record<string, RegExp>> = {
  run: /^(core\/)?report\/.*\bjson\b/,
  'run --trace': /\btrace-(lines|file)\b/,
  'serve --control': /\bserve\/control\//,
  assess: /\bassess\/report\/|\breport\/document\//,
  explore: /\bexplore\/report\/|\breport\/document\//,
  rehearse: /\brehearse\/report\/|\breport\/document\//,
};

export function readJsonOutputs(sources: Sources, commands: readonly string[]): Part {
  const { checker } = sources;
  const types = new TypeParts(checker);
  const writers = new Map<string, RegExp>([
    ...commands.map((name) => [name, new RegExp(`\\bcli/.*\\b${name}\\b`)] as const),
    ...Object.entries(OTHER_WRITERS),
  ]);
  // It prints JSON Schemas, whose fields are not ours.
  writers.delete('schema');
  const outputs = [...writers].flatMap(([name, paths]): Member[] => {
    const written = sources.collect(writtenValue, paths).map((value) => typeOf(value, checker));
    const output = types.partOf(written.filter(({ flags }) => flags & ts.TypeFlags.StructuredType));
    return output.members().size > 0 ? [[`JSON of ${name}:`, output]] : [];
  });
  return partOf(outputs);
}

/** The value that a node writes as JSON, if any. */
function writtenValue(node: ts.Node): ts.Expression | undefined {
  if (isCallOf(node, 'json') || isCallOf(node, 'jsonResponse')) return node.arguments[0];
  if (isCallOf(node, 'stringify') && isLine(node)) return node.arguments[0];
  if (isProperty(node, 'data') && isProperty(node.parent.parent, 'json')) return node.initializer;
  return undefined;
}

/**
 * Whether a `stringify` call produces output: its argument is named `line`, or a newline follows it in a template.
 * Other calls only build a key or measure a size.
 */
function isLine({ parent, arguments: [value] }: ts.CallExpression): boolean {
  if (value?.getText() === 'line') return true;
  return ts.isTemplateSpan(parent) && parent.literal.text === '\n';
}

function isProperty(node: ts.Node, name: string): node is ts.PropertyAssignment {
  return ts.isPropertyAssignment(node) && node.name.getText() === name;
}

/** Looks through a call that returns a bare `object`, such as `encode(report)`. */
function typeOf(value: ts.Expression, checker: ts.TypeChecker): ts.Type {
  const type = checker.getTypeAtLocation(value);
  const wrapped = ts.isCallExpression(value) ? value.arguments[0] : undefined;
  return wrapped && type.flags & ts.TypeFlags.NonPrimitive ? typeOf(wrapped, checker) : type;
}
