/** Decides whether reports use colour. Precedence: the `--color` flag, NO_COLOR, FORCE_COLOR, TTY detection. */

import picocolors from 'picocolors';
import { concat, type Text } from '../../core/base/errors/message.ts';

export type Style = ReturnType<typeof picocolors.createColors>;

/** Applies a style such as `style.dim` to a text, and keeps the text translatable. */
export function styled(paint: (text: string) => string, text: Text): Text {
  const [open = '', close = ''] = paint('\0').split('\0');
  return concat`${open}${text}${close}`;
}

export function formatNote(text: string, { yellow }: Style): string {
  return `${yellow(' note ')} ${text}`;
}

export function styleFor(colour: boolean): Style {
  return picocolors.createColors(colour);
}

/** Returns the options for text without colours and without a maximum width. */
export function plainFormat(readFile: (file: string) => string | undefined = () => undefined) {
  return { style: styleFor(false), columns: undefined, readFile };
}

/** Returns the style for stdout or stderr, given the `--color` flag. */
export function styleForStream(flag: boolean | undefined, stream: { isTTY?: boolean }): Style {
  return styleFor(wantsColour(flag, process.env, Boolean(stream.isTTY)));
}

export function wantsColour(
  flag: boolean | undefined,
  environment: Readonly<Record<string, string | undefined>>,
  isTerminal: boolean,
): boolean {
  if (flag !== undefined) return flag;
  if (environment.NO_COLOR) return false;
  const forced = environment.FORCE_COLOR;
  if (forced !== undefined) return forced !== '0' && forced !== 'false';
  return isTerminal && environment.TERM !== 'dumb';
}
