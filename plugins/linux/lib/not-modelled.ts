/** The error for everything that is not modelled. It names the missing feature. */

import { pastLimit, type SizeLimit } from '../../../core/plugin/index.ts';

/** An unsupported construct or option of the real software. The exit code is 2. */
export class NotModelled extends Error {
  /** Of the text that asks for it, if it was read as a whole. */
  line?: number;

  constructor(readonly construct: string) {
    super(`not modelled: ${construct}`);
    this.name = 'NotModelled';
  }
}

/** @throws NotModelled if `count` is past the limit */
export function demandWithin(limit: SizeLimit, count: number): void {
  const past = pastLimit(limit, count);
  if (past !== undefined) throw new NotModelled(past);
}
