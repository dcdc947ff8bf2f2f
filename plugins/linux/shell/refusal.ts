/** Constructs that are refused only when they are executed, so that one in an unused function does no harm. */

import { NotModelled } from '../lib/errors.ts';

/** Ends the shell, since the commands after the construct would otherwise run in a state that bash never has. */
export class Refusal extends NotModelled {}

/** The builtins of bash that are not modelled. */
export const REFUSED_BUILTINS = new Set([
  ...['bind', 'builtin', 'caller', 'compgen', 'complete', 'compopt', 'dirs'],
  ...['disown', 'enable', 'fc', 'fg', 'bg', 'hash', 'help'],
  ...['logout', 'popd', 'pushd', 'suspend', 'times'],
]);

/** The variables of bash that are not modelled. */
export const REFUSED_VARIABLES =
  /^(_|-|SRANDOM|EPOCH(SECONDS|REALTIME)|DIRSTACK|BASH(?!_(REMATCH|SOURCE|VERSION)$)\w*)$/;
