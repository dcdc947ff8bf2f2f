/** `ChmodParser` and the permission check of HDFS. */

import type { FileStatus } from '../../protocols/client-protocol.ts';

interface ModeChange {
  /** Mask of the affected permission bits. */
  readonly who: number;
  /** `+`, `-` or `=` */
  readonly operator: string;
  readonly what: string;
}

/** A `chmod` mode: a list of symbolic changes, or an octal number that replaces all bits. */
export type Mode = readonly ModeChange[] | number;

const OCTAL = /^\+?[01]?[0-7]{3}$/;
const SYMBOLIC = /^([ugoa]*)([+=-])([rwxXt]+)$/;
const WHO: Readonly<Record<string, number>> = { u: 0o700, g: 0o070, o: 0o007, a: 0o777 };
const STICKY = 0o1000;

export function parseMode(text: string): Mode | undefined {
  if (OCTAL.test(text)) return Number.parseInt(text, 8);
  const changes: ModeChange[] = [];
  for (const part of text.split(',')) {
    const [, letters, operator, what] = SYMBOLIC.exec(part) ?? [];
    if (!operator || !what) return undefined;
    const who = [...(letters || 'a')].reduce((bits, letter) => bits | WHO[letter]!, 0);
    changes.push({ who, operator, what });
  }
  return changes;
}

export function changedMode(mode: Mode, before: number, isDirectory: boolean): number {
  if (typeof mode === 'number') return mode;
  return mode.reduce((permission, { who, operator, what }) => {
    const mayExecute = isDirectory || (permission & 0o111) !== 0;
    const all =
      (what.includes('r') ? 0o444 : 0) |
      (what.includes('w') ? 0o222 : 0) |
      (what.includes('x') || (what.includes('X') && mayExecute) ? 0o111 : 0);
    const bits = (all & who) | (what.includes('t') ? STICKY : 0);
    if (operator === '+') return permission | bits;
    if (operator === '-') return permission & ~bits;
    return (permission & ~who & ~STICKY) | bits;
  }, before);
}

/** Checks a permission bit for the user as owner, group member or other. The superuser always passes. */
export function mayAccess(user: string, status: FileStatus, bit: number): boolean {
  if (user === 'root') return true;
  const shift = status.owner === user ? 6 : status.group === user ? 3 : 0;
  return ((status.permission >> shift) & bit) !== 0;
}
