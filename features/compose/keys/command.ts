/** `entrypoint`, `command` and the commands of hooks. */

import type { ComposeField } from '../fields/field.ts';

/** A word, or an unquoted shell operator. */
const TOKEN =
  /\d+>|[;&|<>]|(?:"(?:\\.|[^"\\])*"|'[^']*'|`[^`]*`|\$\([^)]*\)|\\.|[^\s"'\\;&|<>])+/gs;
const OPERATOR = /^(\d+>|[;&|<>])$/;
const QUOTED_OR_ESCAPED = /"((?:\\.|[^"\\])*)"|'([^']*)'|\\(.)/gs;

/** Returns a list as it is. As Compose does, splits a string at unquoted blanks, up to its first shell operator. */
export function argvOf({ last }: ComposeField): string[] {
  if (last.text === undefined) return last.texts;

  const tokens: string[] = last.text.match(TOKEN) ?? [];
  const operatorAt = tokens.findIndex((token) => OPERATOR.test(token));
  const words = operatorAt < 0 ? tokens : tokens.slice(0, operatorAt);

  return words.map((word) =>
    word.replace(
      QUOTED_OR_ESCAPED,
      (_, double, single, escaped) => double?.replace(/\\(.)/gs, '$1') ?? single ?? escaped,
    ),
  );
}

export function isCommandCut(service: ComposeField): boolean {
  return ['entrypoint', 'command'].some((key) => {
    const tokens = service.get(key).last.text?.match(TOKEN) ?? [];
    return tokens.slice(0, -1).some((token) => OPERATOR.test(token));
  });
}

export function hookCommands(hooks: ComposeField): string[] {
  return hooks.items.map((hook) => hook.get('command').last.texts.join(' '));
}
