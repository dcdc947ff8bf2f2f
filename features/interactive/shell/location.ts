/** The user's current host and terminal, and the conversion of lines typed there to steps. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { SELECTOR_KEYWORDS } from '../../../core/plugin/matchers/selector.ts';
import type { PauseState, TerminalState } from '../../../core/runner/modes/interactive-client.ts';
import type { TypedStepData } from './plain-step.ts';

/** `/etc` in `root@m1:/etc# `. */
const DIRECTORY_IN_PROMPT = /:(\/[^\s#$]*)[#$] $/;

export interface ShellLocation {
  readonly host: string;
  /** The terminal's name. Undefined for the host's default terminal. */
  readonly terminal: string | undefined;
  /** True if the terminal was opened for one program. When it exits, the user returns to the default terminal. */
  readonly forProgram: boolean;
}

export function locationAtHost(host: string): ShellLocation {
  return { host, terminal: undefined, forProgram: false };
}

export function locationInTerminal(
  name: string,
  { host }: ShellLocation,
  { terminals }: PauseState,
): ShellLocation {
  const terminalState = terminals.find((terminal) => terminal.name === name);
  return { host: terminalState?.host ?? host, terminal: name, forProgram: false };
}

export function findTerminalState(
  { terminal }: ShellLocation,
  place: PauseState,
): TerminalState | undefined {
  return place.terminals.find(({ name }) => name === terminal);
}

/** Returns `location`, or the host's default terminal if the program that `location` was opened for has exited. */
export function currentLocation(location: ShellLocation, place: PauseState): ShellLocation {
  const ended = location.forProgram && findTerminalState(location, place)?.program === undefined;
  return ended ? locationAtHost(location.host) : location;
}

/** Whether input at this location goes to a running program's stdin rather than to the shell. */
export function isProgramReadingInput(location: ShellLocation, place: PauseState): boolean {
  return (
    location.terminal !== undefined && findTerminalState(location, place)?.program !== undefined
  );
}

export function currentPrompt(location: ShellLocation, place: PauseState): string {
  const { host, terminal } = location;
  const reportedPrompt =
    terminal === undefined ? place.prompts[host] : findTerminalState(location, place)?.prompt;
  return reportedPrompt || `root@${host}:~# `;
}

/** Converts a line typed at this location to a step. @throws QuorateError shell/no-power */
export function lineToStep(
  line: string,
  location: ShellLocation,
  place: PauseState,
): TypedStepData {
  const { host, terminal } = location;
  if (place.dark.includes(host)) throw new QuorateError('shell/no-power', { host });
  if (terminal === undefined) return { host, run: line };
  const terminalState = findTerminalState(location, place);
  if (!terminalState) return { host, terminal, run: line };
  return terminalState.program === undefined ? { terminal, run: line } : { terminal, type: line };
}

/** Moves a command that waits for keyboard input to a separate terminal. */
export function moveToOwnTerminal(step: TypedStepData, place: PauseState): TypedStepData {
  const { host, run, ...modifiers } = step;
  const terminal = unusedName(terminalNameFor(String(run)), place, ['main']);
  const dir = DIRECTORY_IN_PROMPT.exec(place.prompts[String(host)] ?? '')?.[1];
  return { host: host!, terminal, ...(dir !== undefined && { dir }), run: run!, ...modifiers };
}

/** For example, `zkCli` for `bin/zkCli.sh -server m1`. */
function terminalNameFor(commandLine: string): string {
  const [programPath = 'program'] = commandLine.split(/\s+/);
  const fileName = programPath.replace(/^.*\//, '');
  const withoutExtension = fileName.replace(/\.\w+$/, '');
  const name = withoutExtension.replace(/[^\w-]/g, '');
  return /^[A-Za-z]/.test(name) ? name : 'program';
}

/** Returns `word`, with a numeric suffix if that name is taken. */
export function unusedName(
  word: string,
  { names, terminals }: PauseState,
  reservedNames: Iterable<string>,
): string {
  const bound = [...names.map(([name]) => name), ...terminals.map(({ name }) => name)];
  const taken = new Set([...SELECTOR_KEYWORDS, ...bound, ...reservedNames]);
  let name = word;
  for (let number = 2; taken.has(name); number++) name = `${word}-${number}`;
  return name;
}
