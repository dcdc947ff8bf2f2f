/**
 * Answers the timeline's queries for files, logs and views, and resends an answer when it changes. A view
 * is served by a JVM, which reads `views/PID/ID.ask` and keeps `ID.answer` up to date. The commands of faults go there too.
 */

import { mkdirSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import type { HostProbe } from '../../../core/simulator/host/control/control.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { PlainValue } from '../../../core/simulator/kernel/codec.ts';
import { readTextIfExists } from './files.ts';
import type { DaemonMonitor } from './processes.ts';
import { SANDBOX_PATHS, type SendReport } from './protocol.ts';

/** If a paused or starting JVM has not answered within this time, the answer is null. */
const ANSWER_TIMEOUT_MS = 1_000;

interface OpenProbe {
  readonly probe: HostProbe;
  readonly askedAtMs: number;
  readonly onAnswer: () => void;
  /** The path of the query's files, without the extension. */
  question?: string;
  /** The last answer that was sent, as JSON. */
  last?: string;
}

export class AgentProbes {
  private readonly monitored = new Map<number, OpenProbe>();
  private orders = 0;

  constructor(
    private readonly sendReport: SendReport,
    private readonly find: DaemonMonitor['find'],
  ) {}

  /** Resolves when the first answer has been sent. */
  ask(id: number, probe: HostProbe): Promise<void> {
    return new Promise((onAnswer) => {
      this.monitored.set(id, { probe, askedAtMs: Date.now(), onAnswer });
      this.poll();
    });
  }

  forget(id: number): void {
    const { question, onAnswer } = this.monitored.get(id) ?? {};
    onAnswer?.();
    if (question) rmSync(`${question}.ask`, { force: true });
    this.monitored.delete(id);
  }

  /** Passes a fault's command to a daemon's JVM. Does not wait for the JVM, which may be paused. */
  order(pid: number, name: string, argument: string): void {
    handOver(`${SANDBOX_PATHS.run}/views/${pid}/order-${++this.orders}`, name, argument);
  }

  poll(): void {
    for (const [id, monitor] of this.monitored) {
      const answer = this.answer(id, monitor);
      const text = JSON.stringify(answer);
      if (answer === undefined || text === monitor.last) continue;
      monitor.last = text;
      this.sendReport({ kind: EVENT_KIND.answered, data: { id, answer }, pid: 0 });
      monitor.onAnswer();
    }
  }

  /** Undefined means "not yet", and nothing is sent. Null is an answer: the file, log or view is not available. */
  private answer(id: number, monitor: OpenProbe): PlainValue | undefined {
    const { probe } = monitor;
    if (probe.kind === 'file') return fileAnswer(probe.path);
    if (!('program' in probe)) return null;

    const { pid, log } = this.find(probe.program);
    if (probe.kind !== 'view') return log === undefined ? null : fileAnswer(log);
    if (pid === undefined) return null;

    const question = `${SANDBOX_PATHS.run}/views/${pid}/${id}`;
    // The path contains the pid, so a restarted daemon is asked again.
    if (monitor.question !== question) {
      monitor.question = question;
      handOver(question, 'ask', `${probe.view}\n${probe.argument}`);
    }

    const answer = readTextIfExists(`${question}.answer`);
    if (answer !== undefined) return JSON.parse(answer);
    return Date.now() - monitor.askedAtMs < ANSWER_TIMEOUT_MS ? undefined : null;
  }
}

/** The file gets its extension last, so that the JVM never reads a part of it. */
function handOver(path: string, extension: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  renameSync(path, `${path}.${extension}`);
}

function fileAnswer(path: string): PlainValue {
  try {
    const status = statSync(path);
    if (status.isDirectory()) return { directory: true };
    // Read only regular files, because reading a pipe or a device could block forever.
    const content = status.isFile() ? (readTextIfExists(path) ?? '') : '';
    return { content, synced: content };
  } catch {
    return null;
  }
}
