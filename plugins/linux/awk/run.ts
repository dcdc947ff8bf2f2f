/** Runs an awk program over lines of text. */

import { checkSizeLimit } from '../lib/errors.ts';
import { COMPARISONS } from '../lib/numbers.ts';
import { formatPrintf } from '../lib/printf.ts';
import { callFunction, type Evaluator } from './functions.ts';
import type { Expression, Rule, Statement } from './tree.ts';
import {
  calculate,
  compileAwkRegex,
  looksNumeric,
  toNumber,
  toText,
  type Value,
} from './values.ts';

/** Thrown, but no `Error`: a stack for each `continue` would take longer than the loop. */
class Jump {
  constructor(readonly to: 'next' | 'break' | 'continue' | 'exit') {}
}

export class AwkRun implements Evaluator {
  exitCode = 0;
  output = '';
  readonly variables: Map<string, Value>;
  private readonly arrays = new Map<string, Map<string, Value>>();
  private fields: string[] = [];
  record = '';
  private readonly openRanges = new Set<Rule>();
  private iterations = 0;

  constructor(
    private readonly rules: readonly Rule[],
    variables: ReadonlyMap<string, string>,
  ) {
    const defaults = { FS: ' ', OFS: ' ', ORS: '\n', SUBSEP: '\x1c', NR: 0, NF: 0 };
    this.variables = new Map([...Object.entries(defaults), ...variables]);
  }

  /** Whether there is a rule that needs input. */
  get reads(): boolean {
    return this.rules.some(({ when }) => when !== 'BEGIN');
  }

  begin(): boolean {
    return this.guarded(() => this.special('BEGIN'));
  }

  /** @returns false after `exit` */
  lines(lines: readonly string[]): boolean {
    return lines.every((line) => this.guarded(() => this.line(line)));
  }

  end(): void {
    this.guarded(() => this.special('END'));
  }

  /** @returns false after `exit` */
  private guarded(run: () => void): boolean {
    try {
      run();
      return true;
    } catch (error) {
      if (!(error instanceof Jump)) throw error;
      return error.to !== 'exit';
    }
  }

  private special(when: 'BEGIN' | 'END'): void {
    for (const rule of this.rules) if (rule.when === when && rule.body) this.run(rule.body);
  }

  private line(line: string): void {
    this.variables.set('NR', toNumber(this.get('NR')) + 1);
    this.setRecord(line);
    for (const rule of this.rules) {
      if (rule.when === 'BEGIN' || rule.when === 'END' || !this.applies(rule)) continue;
      if (rule.body) this.run(rule.body);
      else this.output += `${this.record}${this.variables.get('ORS')}`;
    }
  }

  private applies(rule: Rule): boolean {
    if (rule.when === undefined) return true;
    const isOpen = this.openRanges.has(rule);
    if (!isOpen && !this.truth(rule.when as Expression)) return false;
    if (rule.until === undefined) return true;
    if (this.truth(rule.until)) this.openRanges.delete(rule);
    else this.openRanges.add(rule);
    return true;
  }

  private setRecord(line: string): void {
    this.record = line;
    const separator = toText(this.get('FS'));
    const isBlank = separator === ' ';
    const source = isBlank ? line.trim() : line;
    const pattern = isBlank
      ? /\s+/
      : separator.length === 1
        ? separator
        : compileAwkRegex(separator);
    this.fields = source === '' ? [] : source.split(pattern);
    this.variables.set('NF', this.fields.length);
  }

  private run(statement: Statement): void {
    switch (statement.kind) {
      case 'block':
        for (const child of statement.body) this.run(child);
        return;
      case 'print': {
        const parts = statement.args.map((arg) => this.text(arg));
        const line = parts.length === 0 ? this.record : parts.join(toText(this.get('OFS')));
        this.output += `${line}${toText(this.get('ORS'))}`;
        return;
      }
      case 'printf':
        this.output += this.format(statement.args);
        return;
      case 'expression':
        this.value(statement.expression);
        return;
      case 'delete':
        if (statement.index.length === 0) this.array(statement.array).clear();
        else this.array(statement.array).delete(this.key(statement.index));
        return;
      case 'if':
        if (this.truth(statement.condition)) this.run(statement.yes);
        else if (statement.no) this.run(statement.no);
        return;
      case 'loop':
        if (statement.start) this.run(statement.start);
        while (!statement.condition || this.truth(statement.condition)) {
          if (!this.runLoopBody(statement.body)) return;
          if (statement.step) this.run(statement.step);
        }
        return;
      case 'each':
        for (const key of [...this.array(statement.array).keys()]) {
          this.variables.set(statement.variable, key);
          if (!this.runLoopBody(statement.body)) return;
        }
        return;
      case 'exit':
        if (statement.code) this.exitCode = this.number(statement.code) & 255;
        throw new Jump('exit');
      default:
        throw new Jump(statement.kind);
    }
  }

  /** @returns false after `break` */
  private runLoopBody(body: Statement): boolean {
    this.iterations += 1;
    checkSizeLimit('awkRounds', this.iterations);
    try {
      this.run(body);
    } catch (error) {
      if (!(error instanceof Jump) || error.to === 'next' || error.to === 'exit') throw error;
      return error.to === 'continue';
    }
    return true;
  }

  value(expression: Expression): Value {
    switch (expression.kind) {
      case 'number':
        return expression.value;
      case 'string':
        return expression.text;
      case 'regex':
        return Number(compileAwkRegex(expression.text).test(this.record));
      case 'name':
        return this.get(expression.text);
      case 'field': {
        const number = this.number(expression.number);
        return number === 0 ? this.record : (this.fields[number - 1] ?? '');
      }
      case 'element':
        return this.array(expression.array).get(this.key(expression.index)) ?? '';
      case 'in':
        return Number(this.array(expression.array).has(this.text(expression.index)));
      case 'choice':
        return this.value(this.truth(expression.condition) ? expression.yes : expression.no);
      case 'unary': {
        if (expression.operator === '!') return Number(!this.truth(expression.operand));
        const number = this.number(expression.operand);
        return expression.operator === '-' ? -number : number;
      }
      case 'step':
      case 'postfix': {
        const old = this.number(expression.operand);
        const changed = old + (expression.operator === '++' ? 1 : -1);
        this.assign(expression.operand, changed);
        return expression.kind === 'step' ? changed : old;
      }
      case 'assign': {
        let changed = this.value(expression.right);
        const operator = expression.operator.slice(0, -1);
        if (operator)
          changed = calculate(this.number(expression.left), operator, toNumber(changed));
        this.assign(expression.left, changed);
        return changed;
      }
      case 'binary':
        return this.binary(expression.operator, expression.left, expression.right);
      case 'call':
        return callFunction(this, expression.name, expression.args);
    }
  }

  private binary(operator: string, left: Expression, right: Expression): Value {
    if (operator === '&&') return Number(this.truth(left) && this.truth(right));
    if (operator === '||') return Number(this.truth(left) || this.truth(right));
    const a = this.value(left);
    if (operator === '~' || operator === '!~') {
      const matches = this.regex(right).test(toText(a));
      return Number(matches === (operator === '~'));
    }
    const b = this.value(right);
    if (operator === ' ') return toText(a) + toText(b);
    const comparison = COMPARISONS[operator];
    if (!comparison) return calculate(toNumber(a), operator, toNumber(b));
    const isConstant = left.kind === 'string' || right.kind === 'string';
    const areNumbers = !isConstant && looksNumeric(a) && looksNumeric(b);
    return Number(areNumbers ? comparison(Number(a), Number(b)) : comparison(toText(a), toText(b)));
  }

  format(args: readonly Expression[]): string {
    const [format = '', ...rest] = args.map((arg) => this.text(arg));
    return formatPrintf(format, rest).text;
  }

  assign(target: Expression, value: Value): void {
    if (target.kind === 'name') {
      this.variables.set(target.text, value);
    } else if (target.kind === 'element') {
      this.array(target.array).set(this.key(target.index), value);
    } else if (target.kind === 'field') {
      const number = this.number(target.number);
      if (number === 0) return this.setRecord(toText(value));
      checkSizeLimit('awkFields', number);
      while (this.fields.length < number) this.fields.push('');
      this.fields[number - 1] = toText(value);
      this.record = this.fields.join(toText(this.get('OFS')));
      this.variables.set('NF', this.fields.length);
    }
  }

  private get(name: string): Value {
    return this.variables.get(name) ?? '';
  }

  array(name: string): Map<string, Value> {
    const found = this.arrays.get(name) ?? new Map<string, Value>();
    this.arrays.set(name, found);
    return found;
  }

  private key(index: readonly Expression[]): string {
    return index.map((part) => this.text(part)).join(toText(this.get('SUBSEP')));
  }

  regex(expression: Expression): RegExp {
    return compileAwkRegex(expression.kind === 'regex' ? expression.text : this.text(expression));
  }

  private truth(expression: Expression): boolean {
    const value = this.value(expression);
    if (typeof value === 'number') return value !== 0;
    return expression.kind === 'string' || !looksNumeric(value)
      ? value !== ''
      : Number(value) !== 0;
  }

  number(expression: Expression): number {
    return toNumber(this.value(expression));
  }

  text(expression: Expression): string {
    return toText(this.value(expression));
  }
}
