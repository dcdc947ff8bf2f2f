/** Tells the failure report about a command that the client or the server has rejected. */

import type { System } from '../../../core/plugin/index.ts';
import { reportRejection } from '../../../core/plugin/internal.ts';

/** Only the name and the path are passed on, since data and logins may be secret. */
export function reportRejectedCommand(
  sys: System,
  [name, ...args]: readonly string[],
  error: string,
): void {
  const path = name === 'addauth' ? undefined : args.find((arg) => !arg.startsWith('-'));
  const shown = path?.startsWith('/') ? [name, path] : [name];
  reportRejection(sys, [...shown, ...(args.length >= shown.length ? ['…'] : [])].join(' '), error);
}
