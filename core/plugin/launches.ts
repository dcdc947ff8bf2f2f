/** Lets the built-in shell and tools describe the commands that they start, and report what those could not do. */

import { CommandOutput } from '../simulator/host/process/command-output.ts';
import type { LaunchContext } from '../simulator/host/process/launch-context.ts';
import type { ProcessSystem } from '../simulator/host/process/process-system.ts';
import { isKeyboard } from '../simulator/host/process/streams.ts';
import type { Gap } from '../simulator/host/records/gaps.ts';
import type { Child, Signal, System } from '../simulator/host/system.ts';

export function launchContextOf(sys: System): LaunchContext {
  return (sys as ProcessSystem).process.launchContext;
}

/** Calls `act` as if this process had been launched with these changes, which affects what it starts and reports. */
export function inLaunchContext<T>(sys: System, changes: Partial<LaunchContext>, act: () => T): T {
  const { process } = sys as ProcessSystem;
  const processContext = process.launchContext;
  process.launchContext = { ...processContext, ...changes };
  try {
    return act();
  } finally {
    process.launchContext = processContext;
  }
}

/** Changes the context of this process, and of those that it starts from now on. */
export function changeLaunchContext(sys: System, changes: Partial<LaunchContext>): void {
  const { process } = sys as ProcessSystem;
  process.launchContext = { ...process.launchContext, ...changes };
}

/** Marks a variable as set by the scenario. Called by wrappers such as `env`, which pass it to their children. */
export function addScenarioVariable(sys: System, name: string): void {
  changeLaunchContext(sys, { variables: new Set(launchContextOf(sys).variables).add(name) });
}

/** True even under `timeout`, where `stdin.interactive` is false because a read would never return. */
export function hasKeyboardInput(sys: System): boolean {
  return isKeyboard((sys as ProcessSystem).streams.stdin);
}

/** Returns the same object for all processes that share a standard input. */
export function inputIdentityOf(sys: System): object {
  return (sys as ProcessSystem).streams.stdin;
}

/** Returns the same object for as long as the process lives, whichever process of its host asks. */
export function processIdentityOf(sys: System, pid: number): object | undefined {
  return (sys as ProcessSystem).machine.table.living.get(pid);
}

/** Ends the process as if it had no handler for the signal, so that its parent sees the cause. */
export function dieOfSignal(sys: System, signal: Signal): void {
  (sys as ProcessSystem).process.handlers.delete(signal);
  sys.kill(sys.pid, signal);
}

/** SIGPIPE ends the process all the same, but the run then gets a note. */
export function trapBrokenPipe(sys: System, isTrapped: boolean): void {
  (sys as ProcessSystem).process.trapsBrokenPipe = isTrapped;
}

/** Whether a process only waits for the child that a real `exec` would have put in its place. */
export function isReplacedProcess(sys: System, pid: number): boolean {
  const { living } = (sys as ProcessSystem).machine.table;
  const successor = living.get(pid)?.successor;
  return successor !== undefined && living.has(successor.pid);
}

/** Calls `start`, and records it if the command then fails. A number is the status of a command that could not start. */
export function watchCommand(
  sys: System,
  text: string,
  start: () => Child | number,
): Child | number {
  const { machine } = sys as ProcessSystem;
  const child = inLaunchContext(sys, { output: new CommandOutput() }, start);
  const process = typeof child === 'number' ? undefined : machine.table.living.get(child.pid);
  if (process) machine.audit.failedCommands.watch(process, text);
  return child;
}

/** A shell or an interactive tool calls this for an operation that fails, since its own exit status may not show that. */
export function reportRejection(sys: System, operation: string, error: string): void {
  const { machine, process } = sys as ProcessSystem;
  machine.audit.failedCommands.reject(process, operation, error);
}

/** The host's record of failed commands, for a shell that tells it which of them a script handles. */
export function failuresOf(sys: System) {
  const { machine, process } = sys as ProcessSystem;
  const { failedCommands } = machine.audit;
  return {
    count: failedCommands.count,
    markHandled: (countBefore: number) => failedCommands.markHandled(process, countBefore),
    collectJob: (exitCode: number) => failedCommands.collectJob(process, exitCode),
  };
}

/** Lets a shell record why a command could not do its job. */
export function reportGap(sys: System, gap: Gap): void {
  const { machine, process } = sys as ProcessSystem;
  machine.control.recordGap(process, gap);
}

/** A command calls this when it rejects its arguments, so that a step cannot take that for the refusal that it expects. */
export function reportUsageError(sys: System): void {
  reportGap(sys, { kind: 'usage', tool: (sys as ProcessSystem).process.program.name });
}

/** Records that the step's `dir`, if set, had no effect, because the program chooses its own working directory. */
export function reportIgnoredDirectory(sys: System): void {
  const { launchContext, program } = (sys as ProcessSystem).process;
  if (launchContext.hasDirectory) reportGap(sys, { kind: 'directory', program: program.name });
}

/** For an ssh client, whose remote command has needed a program or feature that is missing. */
export function reportMissingRemotely(sys: System, name: string): void {
  sys.reportObservation({ kind: 'program-unavailable', name });
}

/** For a command that goes on, although the real one may give another result here. `name` is what is not modelled. */
export function reportSimplification(sys: System, name: string): void {
  reportGap(sys, { kind: 'simplified', name });
}

/** Call this if a command silently accepts that a file is missing, although a real daemon may have it. */
export function reportUnseenFile(sys: System, path: string): void {
  if ((sys as ProcessSystem).machine.table.hasHadRealDaemon)
    reportGap(sys, { kind: 'unseen-file', host: sys.host.name, path });
}

/**
 * A tool that lists processes or sockets sees only the stand-ins of real processes. Call this with `wanted` if a search
 * has found nothing, and without it for a listing.
 */
export function reportUnseen(sys: System, tool: string, wanted?: string): void {
  const { machine, process } = sys as ProcessSystem;
  if (!machine.table.hasRealProcess) return;
  const knownPorts = machine.net.listeners.portsEverOpen;
  const gap = {
    kind: 'unseen',
    host: sys.host.name,
    tool,
    knownPorts,
    ...(wanted && { wanted }),
  } as const;
  machine.control.recordGap(process, gap);
}
