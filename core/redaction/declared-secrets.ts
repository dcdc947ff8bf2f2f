/** Finds secrets in YAML that do not directly follow their name: matrix values, parameter defaults and block scalars. */

import { isMaskedName } from './secrets.ts';

/** Each form captures the text before the values, the name within that text, and the values. */
const FORMS: readonly RegExp[] = [
  /(?<![\w.-])(([\w-]+):[\s{]+(?:(?:type|about):.*?[,\n]\s*){0,2}default: +)("[^"]*"|'[^']*'|[^\s,}]+)/g,
  /(?<![\w.-])(([\w.-]+)"?: *\[)([^\]{]*(?:\{\{[^\]{]*)*)(?=\])/g,
  /(?<![\w.-])(([\w.-]+): *)((?:\r?\n *- +(?!\{|.*: ).+)+)/g,
  /(?<![\w.-])(([\w.-]+): +[|>][+-]?\r?\n +)([^\s#]\S*)$/gm,
];
const ITEM = /#.*|\$\{\{.*?\}\}|"[^"]*"|'[^']*'|(?!- )[^\s,]+(?: +[^\s,#]+)*/g;

/** Parameters and matrix variables often abbreviate the word. */
export function isDeclaredName(name: string): boolean {
  return isMaskedName(name) || name === 'pw' || name === 'pass';
}

/** Works on the text, since invalid files must be masked too. */
export function replaceDeclaredSecrets(
  text: string,
  replace: (written: string, name: string) => string,
): string {
  // `secrets` in a Compose file lists names.
  const inValues = (all: string, head: string, name: string, values: string) =>
    isDeclaredName(name) && name !== 'secrets'
      ? head + values.replace(ITEM, (item) => (item.startsWith('#') ? item : replace(item, name)))
      : all;
  return FORMS.reduce((rest, form) => rest.replace(form, inValues), text);
}
