/** bc: decimal arithmetic, as GNU bc 1.07 does it. An error in the program does not change the exit status. */

import type { System } from '../../../core/plugin/index.ts';
import { Calculator } from '../bc/calculator.ts';
import { ArithmeticError, whole } from '../bc/decimal.ts';
import { compileLine, MissingOperand } from '../bc/parser.ts';
import { command } from '../lib/command.ts';
import { NotModelled } from '../lib/errors.ts';
import { linesOf, readToEnd } from '../lib/files.ts';

const MATH_LIBRARY_SCALE = 20;

export const bc = command({
  name: 'bc',
  summary: 'Calculates with decimal numbers',
  usage: 'bc [-lq]',
  options: { flags: 'lq', long: { mathlib: 'l', quiet: 'q' } },
  async main(sys, options) {
    if (options.operands.length > 0) throw new NotModelled('a program in a file');
    if (sys.stdin.interactive) throw new NotModelled('interactive use');
    const setting = ['BC_LINE_LENGTH', 'BC_ENV_ARGS'].find((name) => sys.env.has(name));
    if (setting) throw new NotModelled(setting);

    const calculator = new Calculator((text) => sys.stdout.write(text), options.has('l'));
    if (options.has('l')) calculator.set('scale', whole(MATH_LIBRARY_SCALE));

    const program = new TextDecoder().decode(await readToEnd(sys, '-'));
    const lines = linesOf(program);
    for (const [index, line] of lines.entries()) {
      if (line.trim() === 'quit') return;

      const isUnterminated = index === lines.length - 1 && !program.endsWith('\n');
      if (isUnterminated) reportSyntaxError(sys, index + 1);
      else runLine(sys, calculator, line, index + 1);
    }
  },
});

function runLine(sys: System, calculator: Calculator, line: string, number: number): void {
  try {
    compileLine(line, calculator)();
  } catch (error) {
    if (error instanceof MissingOperand) return reportSyntaxError(sys, number);
    if (!(error instanceof ArithmeticError)) throw error;
    sys.stderr.write(`Runtime error (func=(main), adr=0): ${error.message}\n`);
  }
}

function reportSyntaxError(sys: System, line: number): void {
  sys.stderr.write(`(standard_in) ${line}: syntax error\n`);
}
