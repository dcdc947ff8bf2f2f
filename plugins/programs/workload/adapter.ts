/**
 * An adapter is a client that keeps its connections, and takes operations over HTTP. All workloads of a host share one,
 * since it has a fixed port. It therefore outlives the workload that starts it, and ends with the run.
 */

import { hasEnteredState, type ProgramPlan } from '../../../core/plugin/guest.ts';
import type { System } from '../../../core/plugin/index.ts';
import { lastErrorLine, MAX_LINES_AFTER_ERROR } from '../stand-in.ts';
import { defineInvariant, type EventWith, traceOf } from '../trace.ts';

const READY_WITHIN_US = 60_000_000;
const POLL_MS = 20;
const QUOTED_LINES = 3;

/** Starts the adapter unless the host has one, and waits for its state line. */
export async function startAdapter(sys: System, adapter: ProgramPlan): Promise<void> {
  const { name, readyWithinUs = READY_WITHIN_US } = adapter;
  const options = { stdin: 'null', stdout: 'null', stderr: 'null', detached: true } as const;
  const pid = pidOf(sys, adapter) ?? sys.spawnProgram(name, [titleOf(adapter)], options).pid;
  const deadlineMs = sys.clock.monotonic() + readyWithinUs / 1_000;
  while (!hasEnteredState(sys, pid)) {
    requireAdapter(sys, adapter);
    if (sys.clock.monotonic() > deadlineMs)
      giveUp(sys, adapter, `printed no line of its \`states\` within ${readyWithinUs / 1e6} s`);
    await sys.sleep(POLL_MS);
  }
}

/** Without its adapter, a workload would only record refused operations, which satisfy any model. */
export function requireAdapter(sys: System, adapter: ProgramPlan): void {
  if (pidOf(sys, adapter) === undefined) giveUp(sys, adapter, 'has exited');
}

function giveUp(sys: System, { name: role }: ProgramPlan, why: string): never {
  traceOf(sys).observe('adapter-failed', { role, why });
  return sys.exit(1);
}

function pidOf(sys: System, adapter: ProgramPlan): number | undefined {
  return sys.processes().find(({ argv }) => argv[0] === titleOf(adapter))?.pid;
}

/** Tells the adapter apart from a step that runs the same program as a command. */
function titleOf({ name }: ProgramPlan): string {
  return `${name} (adapter)`;
}

/** Its state is the adapter's last output, by host. */
export function adapterInvariant({ name }: ProgramPlan) {
  const keep = (output: Map<string, string[]>, { host, data }: EventWith<'role'>, line: string) => {
    if (data.role !== name || line.trim() === '') return;
    output.set(host, [...(output.get(host) ?? []), line.trim()].slice(-MAX_LINES_AFTER_ERROR));
  };

  return defineInvariant<Map<string, string[]>>({
    summary: 'The adapter runs for as long as a workload needs it',
    start: () => new Map(),
    on: {
      printed: (output, event) => keep(output, event, String(event.data.text)),
      // A long stack trace would otherwise push out the error itself.
      crashed: (output, event) => keep(output, event, String(event.data.error)),
      'adapter-failed'(output, { host, data }, fail) {
        const lines = output.get(host);
        const last = lines ? `Its last output: ${quote(lines)}` : 'It printed nothing';
        fail(`the adapter ${name} on ${host} ${data.why}. ${last}`);
      },
    },
  });
}

function quote(lines: readonly string[]): string {
  const last = lines.slice(-QUOTED_LINES);
  const error = lastErrorLine(lines);
  return (error === undefined || last.includes(error) ? last : [error, '…', ...last]).join(' | ');
}
