/** Selects scenarios by name or tags. */

import { throwInvalidValue } from '../../features/config/values.ts';

const STATEFUL_FLAGS = /[gy]/g;

export interface NameFilter {
  readonly text: string;
  test(name: string): boolean;
}

/** Parses a substring of the name, or `/a regular expression/` with flags. */
export function readName(text: string): NameFilter {
  const expression = /^\/(.*)\/([a-z]*)$/s.exec(text);
  if (!expression) return { text, test: (name) => name.includes(text) };

  const [, source = '', flags = ''] = expression;
  try {
    const pattern = new RegExp(source, flags.replace(STATEFUL_FLAGS, ''));
    return { text, test: (name) => pattern.test(name) };
  } catch (error) {
    const why = (error as Error).message;
    return throwInvalidValue('command-line/bad-name-pattern', { text, why });
  }
}

/** `slow`, or `!slow` for scenarios without the tag. */
export interface TagFilter {
  readonly word: string;
  readonly excluded: boolean;
}

/** Parses one `--tag` and appends it to the earlier ones, since the flag is repeatable. */
export function readTag(text: string, before: readonly TagFilter[] = []): readonly TagFilter[] {
  const excluded = text.startsWith('!');
  const word = (excluded ? text.slice(1) : text).trim();
  if (word === '') throwInvalidValue('command-line/bad-tag', { text });
  return [...before, { word, excluded }];
}
