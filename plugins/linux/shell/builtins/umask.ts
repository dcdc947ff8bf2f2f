/** umask: the permissions that new files and directories do not get. */

import { changeLaunchContext, launchContextOf } from '../../../../core/plugin/internal.ts';
import { parseOptions } from '../../lib/options.ts';
import type { Builtin } from './builtin.ts';

const ALL_BITS = 0o777;
const BITS: Readonly<Record<string, number>> = {
  u: 0o700,
  g: 0o070,
  o: 0o007,
  a: ALL_BITS,
  r: 0o444,
  w: 0o222,
  x: 0o111,
};

export const umask: Builtin = ({ shell: { sys }, args, print, fail }) => {
  const options = parseOptions(args, { flags: 'pS', ordered: true });
  const [text] = options.operands;
  const current = launchContextOf(sys).umask;
  if (text === undefined) {
    if (options.has('p')) print(options.has('S') ? 'umask -S ' : 'umask ');
    print(`${options.has('S') ? formatSymbolic(current) : current.toString(8).padStart(4, '0')}\n`);
    return 0;
  }

  const isNumber = /^\d/.test(text);
  if (isNumber && !/^0*[0-7]{1,4}$/.test(text))
    return fail(1, `${text}: octal number out of range`);
  const mask = isNumber ? Number.parseInt(text, 8) & ALL_BITS : applySymbolic(text, current);
  if (typeof mask === 'string') return fail(1, mask);

  changeLaunchContext(sys, { umask: mask });
  if (options.has('S')) print(`${formatSymbolic(mask)}\n`);
  return 0;
};

/** Clauses such as `g-w,o=` name the permissions that stay. @returns the new mask, or an error message */
function applySymbolic(text: string, mask: number): number | string {
  let allowed = ~mask;
  for (const clause of text.split(',')) {
    const [, users, operator = '', rights = '', extra] = /^([ugoa]*)(.?)([rwx]*)(.?)/s.exec(
      clause,
    )!;
    if (!/[-+=]/.test(operator)) return `\`${operator}': invalid symbolic mode operator`;
    if (extra) return `\`${extra}': invalid symbolic mode character`;

    const affected = bitsOf(users || 'a');
    if (operator === '=') allowed &= ~affected;
    if (operator === '-') allowed &= ~(affected & bitsOf(rights));
    else allowed |= affected & bitsOf(rights);
  }

  return ~allowed & ALL_BITS;
}

function bitsOf(letters: string): number {
  return [...letters].reduce((bits, letter) => bits | BITS[letter]!, 0);
}

function formatSymbolic(mask: number): string {
  const rightsOf = (user: string) =>
    [...'rwx'].filter((right) => ~mask & bitsOf(user) & bitsOf(right));
  return [...'ugo'].map((user) => `${user}=${rightsOf(user).join('')}`).join(',');
}
