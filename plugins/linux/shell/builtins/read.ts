/** read and mapfile: set variables to the fields of a line, or an array to all lines of the input. */

import { NotModelled } from '../../lib/errors.ts';
import { parseOptions } from '../../lib/options.ts';
import { fieldText, splitFields } from '../fields.ts';
import { readLineFrom, writeTo } from '../streams.ts';
import type { Variables } from '../variables.ts';
import { type Builtin, NAME } from './builtin.ts';

/** `-p` prompts only on a terminal. `-s` has no effect, because typed input is never echoed here. */
export const read: Builtin = async ({ shell, args, streams, fail }) => {
  const { variables, sys } = shell;
  const options = parseOptions(args, { flags: 'rs', values: 'ap' });
  const wrong = options.operands.find((name) => !NAME.test(name));
  if (wrong !== undefined) return fail(1, `\`${wrong}': not a valid identifier`);
  const question = options.value('p');
  if (question !== undefined && streams.stdin.from === 'stdin' && sys.stdin.interactive) {
    writeTo(sys, streams.stderr, question);
  }
  const line = await readLineFrom(sys, streams.stdin);
  if (!options.has('r') && line?.includes('\\')) {
    throw new NotModelled('a backslash read without -r');
  }
  const ifs = variables.get('IFS') ?? ' \t\n';
  const text = line ?? '';
  const array = options.value('a');
  if (array !== undefined) {
    const fields = splitFields([{ text, quoted: false, splits: true }], ifs);
    variables.setArray(array, fields.map(fieldText));
  } else if (options.operands.length === 0) variables.set('REPLY', text);
  else assign(variables, options.operands, text, ifs);
  return line === undefined ? 1 : 0;
};

/** Assigns a field to each name. The last name gets the rest of the line, with its delimiters. */
function assign(variables: Variables, names: readonly string[], line: string, ifs: string): void {
  const isBlank = (char: string) => ' \t\n'.includes(char) && ifs.includes(char);
  let rest = line;
  const skipBlanks = () => {
    while (rest !== '' && isBlank(rest[0]!)) rest = rest.slice(1);
  };
  skipBlanks();
  for (const name of names.slice(0, -1)) {
    const end = [...rest].findIndex((char) => ifs.includes(char));
    const field = end < 0 ? rest : rest.slice(0, end);
    variables.set(name, field);
    rest = rest.slice(field.length);
    skipBlanks();
    if (rest !== '' && !isBlank(rest[0]!) && ifs.includes(rest[0]!)) rest = rest.slice(1);
    skipBlanks();
  }
  while (rest !== '' && isBlank(rest.at(-1)!)) rest = rest.slice(0, -1);
  variables.set(names.at(-1)!, lastField(rest, ifs));
}

/** Removes a delimiter at the end, if it is the only one. */
function lastField(rest: string, ifs: string): string {
  const end = [...rest].findIndex((char) => ifs.includes(char) && !' \t\n'.includes(char));
  return end === rest.length - 1 && end >= 0 ? rest.slice(0, -1) : rest;
}

export const mapfile: Builtin = async ({ shell, args, streams }) => {
  const options = parseOptions(args, { flags: 't', values: 'ns' });
  const skipped = Number(options.value('s') ?? 0);
  const most = Number(options.value('n') ?? 0) || Number.POSITIVE_INFINITY;
  const lines: string[] = [];
  for (let count = 0; count < skipped + most; count++) {
    const line = await readLineFrom(shell.sys, streams.stdin);
    if (line === undefined) break;
    if (count >= skipped) lines.push(options.has('t') ? line : `${line}\n`);
  }
  shell.variables.setArray(options.operands[0] ?? 'MAPFILE', lines);
  return 0;
};
