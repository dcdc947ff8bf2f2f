/** Variables, files of variables and commands. The expected values of the examples are from `docker compose config`. */
// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are variables of Compose

import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import '../../support/seed.ts';
import { syntheticSpan } from '../../../core/scenario/load/plain.ts';
import { readEnvFile, readVariables } from '../../../features/compose/env-file.ts';
import { ComposeField } from '../../../features/compose/fields/field.ts';
import { argvOf, isCommandCut } from '../../../features/compose/keys/command.ts';
import { escapeVariables } from '../../../features/compose/variables.ts';
import { DocumentNode } from '../../../features/source-files/document.ts';
import { ImportInput } from '../../../features/source-files/input.ts';
import { scratchDirectory } from '../../support/scratch.ts';
import { tempProject } from '../../support/temp-project.ts';

const DIRECTORY = scratchDirectory();
const OUTER = new Map([
  ['A', 'a'],
  ['EMPTY', ''],
  ['LARGE', 'x'.repeat(100_000)],
]);
const lookup = (name: string) => OUTER.get(name);
/** A reader whose time grows with the square of this never finishes. */
const MANY = 300_000;

const textOf = (...pieces: string[]) =>
  fc.string({ unit: fc.constantFrom(...pieces), maxLength: 12 });
const anyText = textOf(...'${}:-?+=#"\'`\\()>;A2n \t\r\n', '${A', '${B:-', '$(', 'export ');

/** A service with this `command`. */
function serviceWith(command: string) {
  const file = `${DIRECTORY}/compose.yaml`;
  const input = new ImportInput(DIRECTORY, new Map([[file, JSON.stringify({ command })]]));
  const log = { input, unset: new Set<string>(), isMuted: false };
  const [value] = DocumentNode.allIn(input, file, true);
  const scope = { directory: DIRECTORY, lookup };
  return { ...log, service: new ComposeField(log, [{ value: value!, scope }]) };
}

describe('variables', () => {
  function expand(written: string) {
    const { service, input, unset } = serviceWith(written);
    const { text } = service.get('command');
    return { text, unset: [...unset], problems: input.problems.map(({ code }) => code) };
  }

  test.each([
    ['${B:-{x}', '{x'],
    ['${B:-{"a": {"b": 1}}}', '{"a": {"b": 1}}'],
    ['${A:-{{.Name}}}', 'a}'],
    ['${B:-{}}', '{}'],
    ['${A:-${a.b}}', 'a'],
    ['${B:-$${A}}\n$A', '${A}\na'],
  ])('%j is %j', (written, text) => {
    expect(expand(written)).toEqual({ text, unset: [], problems: [] });
  });

  test.each(['${', '${a.b}', '${B:-${A}', '${B:-x\n}', '${A$$}'])('%j is invalid', (written) => {
    expect(expand(written).problems).toEqual(['import/bad-variable']);
  });

  test('those without a value are listed in the order of the text', () => {
    expect(expand('$B ${C:-$D} ${A:-$E} $F').unset).toEqual(['B', 'D', 'F']);
  });

  test('any text is read, and stays as it is once it is escaped', async () => {
    const property = fc.property(anyText, (text) => {
      expand(text);
      expect(expand(escapeVariables(text))).toEqual({ text, unset: [], problems: [] });
    });
    await fc.assert(property);
  });

  test('a valid text means the same as the argument of a reference', async () => {
    const valid = textOf('x', ' ', '$$', '$A ', '${EMPTY-y}', '${B:-${A}}', '${A:+{z}}');
    const property = fc.property(valid, fc.constantFrom('B-', 'EMPTY:-', 'A+'), (text, opening) => {
      expect(expand(`\${${opening}${text}}`)).toEqual(expand(text));
    });
    await fc.assert(property);
  });

  test.each([
    ['references', '$A'.repeat(MANY), 'a'.repeat(MANY)],
    ['levels', `${'${B-'.repeat(MANY)}x${'}'.repeat(MANY)}`, 'x'],
    ['unclosed references', '${B-'.repeat(MANY), '${B-'.repeat(MANY)],
  ])('a text may have very many %s', (_, written, text) => {
    expect(expand(written).text === text).toBe(true);
  });

  test('a value that would fill the memory is refused', () => {
    expect(expand('$LARGE'.repeat(10_000)).problems).toEqual(['import/syntax']);
  });
});

describe('a file of variables', () => {
  function read(text: string) {
    const at = (path: string) => syntheticSpan(path);
    return readEnvFile({ readRequired: () => text, at, report: () => undefined }, '.env', lookup);
  }
  const valuesOf = (text: string) =>
    Object.fromEntries([...read(text)].map(([name, { value }]) => [name, value]));

  function withValue(text: string, name: string, value: string): string {
    let edited = text;
    const change = (_: string, edit: (old: string) => string) => {
      edited = edit(edited);
    };
    read(text).get('K')!.set({ change }, name, value);
    return edited;
  }

  test.each([
    ['K="x" L=\'y\' M=z', { K: 'x', L: 'y', M: 'z' }],
    ['K="\\a\\b\\f\\v\\c\\0101\\012"', { K: '\x07\b\f\v\\cA\\12' }],
    ['K=x\t #note', { K: 'x' }],
    ['K=x\ry\u2028z\r\n', { K: 'x\ry\u2028z' }],
    ['K=\u00a0"x"', { K: 'x' }],
    ['K="x\nL=y"#note\n\n  A\r\n', { K: 'x\nL=y', A: 'a' }],
  ])('%j has %j', (text, values) => {
    expect(valuesOf(text)).toEqual(values);
  });

  test('any text is read', async () => {
    await fc.assert(fc.property(anyText, anyText, (one, other) => void read(`${one}\nK=${other}`)));
  });

  test('an empty value is set before the end of its line', () => {
    expect(withValue('K=\r\nL=1\r\n', 'K', 'x')).toBe('K=x\r\nL=1\r\n');
  });

  test('a value that is set reads back, and changes no other', async () => {
    const line = fc.constantFrom('K=old', 'K=', 'K=old #note', 'K="o\nld"#note', "K='old' M=1");
    const name = fc.constantFrom('K', 'NEW');
    const property = fc.property(line, name, anyText, (line, name, value) => {
      const text = `${line}\nL="last"\n`;
      const edited = withValue(text, name, value);
      expect(valuesOf(edited)).toEqual({ ...valuesOf(text), [name]: value });
    });
    await fc.assert(property, { numRuns: 1_000 });
  });

  test.each([
    ['blanks in a value', `K=x${' '.repeat(MANY)}y`, MANY + 2],
    ['escapes', `K="${'\\n'.repeat(MANY)}"`, MANY],
    ['variables without a value', `K=${'x'.repeat(MANY)}${'$B'.repeat(MANY)}`, MANY],
    ['characters in quotes', `K='${'x'.repeat(15_000_000)}'`, 15_000_000],
  ])('it may have very many %s', (_, text, length) => {
    expect(read(text).get('K')?.value.length).toBe(length);
  });

  test('a value that doubles on each line is refused', () => {
    const { root } = tempProject({ '.env': `K=x\n${'K=$K$K\n'.repeat(40)}` });
    expect(() => readVariables(`${root}/.env`, lookup)).toThrow(
      'the variables in a value expand to more than',
    );
  });
});

describe('a command', () => {
  function split(command: string) {
    const { service } = serviceWith(escapeVariables(command));
    return { argv: argvOf(service.get('command')), isCut: isCommandCut(service) };
  }

  test.each([
    ['a\\tb "c\\n\\d" \'\\n\' ""', ['a\tb', 'c\nd', '\\n', ''], false],
    ['`a "b" \\c` $(d \'e\'; f)', ['`a "b" \\c`', "$(d 'e'; f)"], false],
    ['a\u00a0b\fc\nd', ['a\u00a0b\fc', 'd'], false],
    ['a 2>b', ['a'], true],
    ['a b2>c', ['a', 'b2'], true],
    ['a ";" b; ', ['a', ';', 'b'], false],
  ])('%j is split into %j', (command, argv, isCut) => {
    expect(split(command)).toEqual({ argv, isCut });
  });

  test('any text is read', async () => {
    await fc.assert(fc.property(anyText, (command) => void split(command)));
  });

  test('quoted words read back', async () => {
    const quotings = fc.constantFrom(
      (word: string) => `'${word.replaceAll("'", "'\\''")}'`,
      (word: string) => `"${word.replace(/["\\]/g, '\\$&')}"`,
    );
    const property = fc.property(fc.array(anyText), quotings, (argv, quote) => {
      expect(split(argv.map(quote).join(' '))).toEqual({ argv, isCut: false });
    });
    await fc.assert(property);
  });

  test('it may have very many unclosed substitutions', () => {
    expect(split('$('.repeat(MANY)).argv).toHaveLength(1);
  });
});
