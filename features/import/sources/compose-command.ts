/** The arguments of a Compose service's container. */

import type { ImportInput } from '../../source-files/input.ts';
import { readDockerfile } from './compose-build.ts';
import type { ComposeField } from './compose-model.ts';
import type { Argv } from './container-command.ts';
import { readImageCommand } from './dockerfile.ts';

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

/** Whether Compose drops the end of the service's entry point or command. */
export function isCommandCut(service: ComposeField): boolean {
  return ['entrypoint', 'command'].some((key) => {
    const tokens = service.get(key).last.text?.match(TOKEN) ?? [];
    return tokens.slice(0, -1).some((token) => OPERATOR.test(token));
  });
}

/** Returns the service's arguments as its Dockerfile completes them, if they set a property with `-D`. */
export function readBuiltCommand(
  service: ComposeField,
  input: ImportInput,
): { readonly dockerfile: string; readonly argv: Argv } | undefined {
  // A service's own entry point also discards the image's command.
  const dockerfile = service.get('entrypoint').exists ? undefined : readDockerfile(service, input);
  if (!dockerfile) return undefined;

  const image = readImageCommand(dockerfile.text, dockerfile.target);
  const command = service.get('command').exists ? argvOf(service.get('command')) : image.command;
  const argv = [...image.entrypoint, ...command];
  const setsProperty = argv.some((word) => /-D(\s*\w+\.|$)/.test(word));
  return setsProperty ? { dockerfile: dockerfile.path, argv } : undefined;
}
