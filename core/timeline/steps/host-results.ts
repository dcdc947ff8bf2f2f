/** Binds the handle and the captures of a `run` step, which has a result on each of its hosts. */

import type { TypedCommand } from '../actions/commands.ts';
import { commandHandle } from '../assertions/compare-result.ts';
import type { RunningStep } from './step-context.ts';

export interface FinishedHost {
  readonly command: TypedCommand;
  readonly captures: Readonly<Record<string, string>>;
}

/**
 * A value without a host, such as `terms.stdout` or a capture, is that of the host that finished last. Reading it is
 * observed.
 * @param finished in the order of the step's hosts
 */
export function bindResults(
  running: RunningStep<'run'>,
  finished: readonly FinishedHost[],
  last: FinishedHost,
): void {
  const { step, scope } = running;

  const observeRead = (name: string, field: string | undefined, values: readonly string[]) =>
    running.context.observe(
      { kind: 'value-of-one-host', name, field, host: last.command.host, values },
      step,
    );

  const { as: handle } = step;
  if (handle !== undefined) {
    const commands = finished.map(({ command }) => command);
    const onOneHostRead = (field: string, values: readonly string[]) =>
      observeRead(handle, field, values);
    scope.names.setHandle(handle, commandHandle(last.command, commands, onOneHostRead));
  }
  if (finished.length === 1) return;

  for (const name of Object.keys(last.captures)) {
    const values = finished.map(({ captures }) => captures[name] ?? '');
    scope.names.onRead(name, () => observeRead(name, undefined, values));
  }
}
