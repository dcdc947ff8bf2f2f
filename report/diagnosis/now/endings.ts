/** Says how a daemon ended, and who sent the signal that ended it. */

import type { DaemonEnding, SignalSender } from '../../../core/result/failure.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { SentSignal } from '../../../core/simulator/host/records/audit.ts';
import { hostOfLane } from '../../../core/simulator/kernel/host-lanes.ts';
import type { EventRef, RecordOf, TraceRecord } from '../../../core/simulator/kernel/trace.ts';
import { baseName } from '../causes/changes.ts';
import type { Usage } from '../causes/usage.ts';
import { STEP_KIND } from '../events/origins.ts';
import type { TraceIndex } from '../events/trace-index.ts';

/** A daemon catches these in order to shut down, and then exits by itself. */
const SHUTDOWN_SIGNALS: readonly string[] = ['TERM', 'INT'];

interface Owner extends Pick<SignalSender, 'daemon'> {
  /** The path of a step. */
  readonly path?: string;
}

export function endingOf(
  exit: RecordOf<'process/exited'>,
  traceIndex: TraceIndex,
  usage: Usage,
): DaemonEnding {
  const code = Number(exit.data.code);
  // The signal that killed the process, or '' if it exited by itself, possibly because a signal asked it to.
  const fatalSignal = String(exit.data.signal);
  const possibleSignals = fatalSignal === '' ? SHUTDOWN_SIGNALS : [fatalSignal];
  const sent = usage.audits
    .get(exit.lane)
    ?.signals.find(({ pid, signal }) => pid === exit.pid && possibleSignals.includes(signal));
  if (!sent) return fatalSignal === '' ? { code } : { code, signal: fatalSignal };
  return { code, signal: sent.signal, sender: senderOf(sent, exit.lane, traceIndex) };
}

function senderOf(sent: SentSignal, lane: number, traceIndex: TraceIndex): SignalSender {
  const start = traceIndex.startOf(lane, sent.senderPid);
  // No known process sent the signal, so look for a step among its causes.
  const { daemon, path } = start
    ? ownerOf(start, sent.time, traceIndex)
    : stepBehind(sent.cause ?? undefined, traceIndex);
  const step = path === undefined ? undefined : traceIndex.sources.stepAt(path);

  const [program = '', ...operands] = start?.data.argv ?? [];
  const isCommand = start && !traceIndex.isDaemon(start) && !start.data.terminal;
  return {
    ...(isCommand && { command: [baseName(program), ...operands].join(' ') }),
    ...(daemon && { daemon }),
    ...(step && { step: { title: step.title, file: step.at.file, line: step.at.line } }),
  };
}

/**
 * The daemon or step for which a process was acting at this time.
 * @param readsInput it acts for the last line that was typed in its terminal, rather than the one that started it
 */
export function ownerOf(
  start: RecordOf<'process/started'>,
  timeUs: number,
  traceIndex: TraceIndex,
  readsInput = false,
): Owner {
  const lineage = lineageOf(start, traceIndex);
  const daemon = lineage.find((process) => traceIndex.isDaemon(process));
  if (daemon) {
    const host = hostOfLane(traceIndex.sources.cluster.hosts, daemon.lane)!.name;
    return { daemon: { host, role: traceIndex.programOf(daemon) } };
  }

  // `root` is the oldest ancestor, such as a terminal's shell, and `job` is its child in this lineage. If the root
  // acted itself, there is no job.
  const root = lineage.at(-1)!;
  const job = lineage.at(-2);
  if (root.data.terminal)
    return stepBehind(
      lineTyped(root, job && !readsInput ? job.time : timeUs, traceIndex),
      traceIndex,
    );

  // A service, such as an SSH server, acts for the client whose request has made it start the job.
  const isOfClient = ({ lane, pid }: TraceRecord) =>
    pid !== 0 && (lane !== root.lane || pid !== root.pid);
  const request = traceIndex.origins.chain(job).slice(1).find(isOfClient);
  const client = request && traceIndex.startOf(request.lane, request.pid);
  return client ? ownerOf(client, request.time, traceIndex) : {};
}

/** The start events of a process and of its ancestors, nearest first. */
function lineageOf(
  start: RecordOf<'process/started'>,
  traceIndex: TraceIndex,
): RecordOf<'process/started'>[] {
  const parent = traceIndex.startOf(start.lane, Number(start.data.ppid));
  return parent ? [start, ...lineageOf(parent, traceIndex)] : [start];
}

function lineTyped(shell: RecordOf<'process/started'>, untilUs: number, traceIndex: TraceIndex) {
  return traceIndex.sources.trace.findLast(
    ({ kind, lane, time, data }) =>
      kind === EVENT_KIND.output &&
      data.stream === 'typed' &&
      lane === shell.lane &&
      data.terminal === shell.data.terminal &&
      time <= untilUs,
  );
}

function stepBehind(event: EventRef | undefined, traceIndex: TraceIndex): Owner {
  const stepEvent = traceIndex.origins.reactions(event).find((record) => record.kind === STEP_KIND);
  const step = stepEvent && traceIndex.sources.stepAt(stepEvent.data.path);
  // The steps that a plugin adds to start the cluster are in no file.
  // Their location is a placeholder such as `(plugin zookeeper)`, which the user cannot open.
  if (!step || step.at.file.startsWith('(')) return {};
  return { path: stepEvent.data.path };
}
