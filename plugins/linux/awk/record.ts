/** The current record of awk, and its fields. */

import { checkSizeLimit } from '../lib/errors.ts';
import type { Matcher } from '../lib/matcher.ts';
import { compileAwkRegex, fatal, type Value } from './values.ts';

/** Splits a text as FS and `split` do. */
export function splitFields(text: string, separator: string | Matcher): string[] {
  if (text === '') return [];
  if (separator === ' ') return text.match(/[^ \t\n]+/g) ?? [];
  if (separator === '') return [...text];
  if (typeof separator === 'string' && separator.length === 1) return text.split(separator);

  const matcher = typeof separator === 'string' ? compileAwkRegex(separator) : separator;
  const fields: string[] = [];
  let from = 0;
  for (const { start, end } of matcher.findAll(text)) {
    if (end === start) continue;
    fields.push(text.slice(from, start));
    from = end;
  }
  return [...fields, text.slice(from)];
}

interface Settings {
  setting(name: string): string;
  toText(value: Value): string;
}

export class CurrentRecord {
  text = '';
  private fields: Value[] = [];

  constructor(private readonly settings: Settings) {}

  get fieldCount(): number {
    return this.fields.length;
  }

  get(number: number): Value {
    if (number < 0) throw fatal(`attempt to access field ${number}`);
    return number === 0 ? { text: this.text } : (this.fields[number - 1] ?? '');
  }

  set(number: number, value: Value): void {
    if (number < 0) throw fatal(`attempt to access field ${number}`);
    if (number === 0) return this.replace(this.settings.toText(value));

    this.extend(number);
    this.fields[number - 1] = value;
    this.join();
  }

  resize(count: number): void {
    if (count < 0) throw fatal('NF set to negative value');
    this.extend(count);
    this.fields.length = count;
    this.join();
  }

  replace(text: string): void {
    const separator = this.settings.setting('FS');
    // In a paragraph, a newline separates fields as well.
    const isParagraph = this.settings.setting('RS') === '' && separator.length === 1;
    const lines = isParagraph ? text.split('\n') : [text];

    this.text = text;
    this.fields = lines
      .flatMap((line) => splitFields(line, separator))
      .map((field) => ({ text: field }));
  }

  private extend(count: number): void {
    checkSizeLimit('awkFields', count);
    while (this.fields.length < count) this.fields.push('');
  }

  private join(): void {
    const { settings } = this;
    this.text = this.fields.map((field) => settings.toText(field)).join(settings.setting('OFS'));
  }
}
