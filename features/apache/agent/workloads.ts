/**
 * Runs the real client of a workload. The client prints its events as JSON lines, `[kind, data]`, and stops
 * when its stdin closes.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { openSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import type { SendReport } from './protocol.ts';

export class AgentWorkloads {
  private readonly running = new Map<number, ChildProcess>();

  constructor(private readonly sendReport: SendReport) {}

  /** @param argv the program, the name in the scenario, and the options as JSON */
  start(script: string, argv: readonly string[], env: Readonly<Record<string, string>>): void {
    const [program = '', workload = '', options = '{}'] = argv;
    const words = Object.entries(JSON.parse(options)).map(
      ([key, value]) => `${key}=${formatOption(value)}`,
    );
    const log = openSync(`/var/log/${workload}.log`, 'a');
    const child = spawn('bash', ['-l', script, ...words], {
      stdio: ['pipe', 'pipe', log],
      env: { ...process.env, ...env },
    });
    const pid = child.pid!;
    this.running.set(pid, child);

    const started = { program, role: false, jvm: false, ppid: 1, argv, terminal: '' };
    this.sendReport({ kind: EVENT_KIND.started, data: started, pid });
    child.stdin!.on('error', () => {});
    createInterface({ input: child.stdout! }).on('line', (line) => {
      if (!line.startsWith('["workload/')) return;
      const [kind, { subject, ...data }] = JSON.parse(line);
      this.sendReport({ kind, data: { workload, ...data }, pid, subject });
    });

    child.on('close', (code, signal) => {
      const data = { program, code: code ?? 137, signal: signal?.slice('SIG'.length) ?? '' };
      this.sendReport({ kind: EVENT_KIND.exited, data, pid });
    });
  }

  stop(pid: number): void {
    this.running.get(pid)?.stdin?.end();
  }
}

/** Formats an option for a script: list items are joined by commas, and items of nested lists by spaces. */
function formatOption(value: unknown): string {
  return [value]
    .flat()
    .map((item) => [item].flat().join(' '))
    .join(',');
}
