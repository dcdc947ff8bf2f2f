/** Records what a plugin logs, and prints it after its host and the virtual time, since all hosts share one console. */

import { format } from 'node:util';
import type { Machine } from '../simulator/host/machine.ts';
import { formatSeconds } from '../simulator/kernel/time.ts';
import { type ActiveMachine, type Callable, simulatedMachine, withoutTraps } from './traps.ts';

const LEVELS = ['log', 'info', 'debug', 'warn', 'error'] as const;
type Level = (typeof LEVELS)[number];
type LineWriter = (line: string) => void;

export interface ConsoleFilter {
  /** An earlier run has printed everything before this virtual time. */
  readonly silentUntilUs: number;
  mask(text: string): string;
}

/** A thread takes part in one run at a time. */
let filter: ConsoleFilter = { silentUntilUs: 0, mask: (text) => text };
/** Set while a line is printed, so that an outer wrapper passes it on. */
let isPrinting = false;

export function setConsoleFilter(next: ConsoleFilter): void {
  filter = next;
}

/** Sends all console output of this thread to `write`, for good. */
export function redirectConsole(write: LineWriter): void {
  // Checks and invariants run on the timeline, which is no host.
  const onTimeline = (...values: unknown[]) => {
    if (filter.silentUntilUs === 0) write(filter.mask(format(...values)));
  };
  for (const level of LEVELS)
    Reflect.set(console, level, hostMethod(level, simulatedMachine, write, onTimeline));
}

/**
 * For the thread of a test or a page, whose own console receives the hosts' lines.
 * @returns a function that restores the console
 */
export function useHostConsole(active: ActiveMachine): () => void {
  const methods: Record<Level, Callable> = console;
  const replaced = LEVELS.map((level) => {
    const real = methods[level];
    const print = real.bind(console);
    const method = hostMethod(level, active, print, print);
    // An assignment would throw if the test has frozen `console`.
    Reflect.set(methods, level, method);
    return { level, real, method };
  });

  return () => {
    for (const { level, real, method } of replaced)
      if (methods[level] === method) Reflect.set(methods, level, real);
  };
}

function hostMethod(
  level: Level,
  active: ActiveMachine,
  write: LineWriter,
  printOutsideHost: Callable,
): Callable {
  return (...values) => {
    const machine = isPrinting ? undefined : active();
    if (!machine) return printOutsideHost(...values);
    // Only the function that the plugin has called can find the plugin's line.
    const source = machine.currentProcess!.program.markLine?.()();
    const text = format(...values);
    machine.callLog.printed(machine.currentProcess!, level, text, source);
    return printForHost(machine, text, write);
  };
}

function printForHost(machine: Machine, text: string, write: LineWriter): void {
  if (machine.lane.now < filter.silentUntilUs) return;
  isPrinting = true;
  try {
    withoutTraps(() => write(withLabel(machine, filter.mask(text))));
  } finally {
    isPrinting = false;
  }
}

function withLabel(machine: Machine, text: string): string {
  const label = `[${machine.options.self.name} ${formatSeconds(machine.lane.now)}]`;
  return text
    .split('\n')
    .map((line) => `${label} ${line}`)
    .join('\n');
}
