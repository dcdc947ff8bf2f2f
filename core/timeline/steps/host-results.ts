/** Binds the handle and the captures of a `run` step, which has a result on each of its hosts. */

import { msg, type Text } from '../../base/errors/message.ts';
import { unique } from '../../base/util/lists.ts';
import type { TypedCommand } from '../actions/commands.ts';
import { commandHandle } from '../assertions/compare-result.ts';
import type { RunningStep } from './step-context.ts';

export interface FinishedHost {
  readonly command: TypedCommand;
  readonly captures: Readonly<Record<string, string>>;
}

/**
 * A value without a host, such as `terms.stdout` or a capture, is that of the host that finished last. Reading it gets a
 * note. The note only informs if all hosts agree, because then the value may be just what the author meant.
 * @param finished in the order of the step's hosts
 */
export function bindResults(
  running: RunningStep<'run'>,
  finished: readonly FinishedHost[],
  last: FinishedHost,
): void {
  const { step, scope } = running;

  const note = (written: string, values: readonly string[], hint: Text) => {
    const message = msg`[value-of-one-host] \`${`\${{ ${written} }}`}\` has the result of only one of this step's ${values.length} hosts`;
    const severity = { isMinor: unique(values).length === 1, wording: { message, hint } };
    running.context.notes.add('check/some-hosts:in-result', {}, step, [], severity);
  };

  const { as: handle } = step;
  if (handle !== undefined) {
    const commands = finished.map(({ command }) => command);
    const onOneHostRead = (field: string, values: readonly string[]) =>
      note(`${handle}.${field}`, values, suggestFields(handle, last.command.host, field));
    scope.names.setHandle(handle, commandHandle(last.command, commands, onOneHostRead));
  }
  if (finished.length === 1) return;

  for (const name of Object.keys(last.captures)) {
    const values = finished.map(({ captures }) => captures[name] ?? '');
    const hint = msg`[capture-on-one-host] Capture it in a step on one host, or loop over the hosts with \`each\`.`;
    scope.names.onRead(name, () => note(name, values, hint));
  }
}

function suggestFields(handle: string, host: string, field: string): Text {
  const [all, one] = ['all', host].map((where) => `\${{ ${handle}.${where}.${field} }}`);
  return msg`[write-all-or-one-host] Write \`${all}\` for all hosts, or \`${one}\` for one.`;
}
