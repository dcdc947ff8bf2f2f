/**
 * The agent: the first process of a real host. Everything that touches the host's files and processes
 * happens here, inside the host's namespaces. When stdin closes, the agent exits, which shuts down the host.
 */

import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { originalTerminal } from '../../../core/simulator/host/control/control.ts';
import { EVENT_KIND } from '../../../core/simulator/host/kinds.ts';
import { changeHostsFile, installFiles } from './files.ts';
import { LogFile } from './log-file.ts';
import { AgentProbes } from './probes.ts';
import { DaemonMonitor } from './processes.ts';
import { type AgentRequest, SANDBOX_PATHS, type SendReport } from './protocol.ts';
import { Shell } from './shell.ts';
import { AgentTerminal } from './terminal.ts';
import { AgentWorkloads } from './workloads.ts';

const POLL_INTERVAL_MS = 100;

const sendReport: SendReport = (report) => process.stdout.write(`${JSON.stringify(report)}\n`);
const processes = new DaemonMonitor(sendReport);
const probes = new AgentProbes(sendReport, (program) => processes.find(program));
const terminals = new Map<string, AgentTerminal>();
let shellsOpened = 0;
let keyboards: readonly string[] = [];
const workloads = new AgentWorkloads(sendReport);
/** `tell` in `lib.sh` appends to it. */
const launcherEvents = new LogFile(`${SANDBOX_PATHS.run}/events`);

async function execute(request: AgentRequest): Promise<void> {
  switch (request.verb) {
    case 'place':
      return installFiles(request.files);
    case 'boot':
      processes.roles = request.roles;
      keyboards = request.keyboards;
      return request.scripts.forEach(runScript);
    case 'type':
      return terminalOf(request.terminal).type(request);
    case 'input':
      return terminalOf(request.terminal).input(request);
    case 'edit':
      return edit(request);
    case 'address':
      return changeHostsFile(request.change);
    case 'signal':
      return processes.signal(request.pid, request.signal);
    case 'probe':
      // Otherwise the answer could have lines that are reported, and so dated, only after the next fault.
      reportChanges();
      return probes.ask(request.id, request.probe);
    case 'unprobe':
      return probes.forget(request.id);
    case 'workload':
      return workloads.start(request.script, request.argv, request.env);
    case 'command':
      return workloads.stop(request.pid);
    case 'order':
      return probes.order(request.pid, request.name, request.argument);
  }
}

function terminalOf(name: string): AgentTerminal {
  const original = originalTerminal(name);
  const terminal = terminals.get(original) ?? new AgentTerminal(original, openShell);
  terminals.set(original, terminal);
  return terminal;
}

function openShell(terminal: string): Shell {
  return new Shell({
    terminal,
    files: `${SANDBOX_PATHS.run}/terminal-${shellsOpened++}`,
    hasKeyboard: keyboards.includes(originalTerminal(terminal)),
    sendReport,
    beforeEnd: reportChanges,
  });
}

/** Reports launcher events first, so that a unit is known to be stopped before its daemon's exit is reported. */
function reportChanges(): void {
  for (const line of launcherEvents.newLines()) {
    const [kind, data] = JSON.parse(line);
    sendReport({ kind, data, pid: 0 });
  }
  processes.poll();
}

function runScript(script: string): void {
  const { status, stderr } = spawnSync('bash', ['-e', script], { encoding: 'utf8' });
  if (status !== 0) throw new Error(`${script} failed: ${stderr.trim()}`);
}

function edit({ id, path, content, append }: Extract<AgentRequest, { verb: 'edit' }>): void {
  let error = '';
  try {
    // An editor syncs what it saves.
    (append ? appendFileSync : writeFileSync)(path, content, { flush: true });
  } catch (failure) {
    error = (failure as Error).message;
  }
  sendReport({ kind: EVENT_KIND.edited, data: { id, path, error }, pid: 0 });
}

for (const directory of ['exits', 'views'])
  mkdirSync(`${SANDBOX_PATHS.run}/${directory}`, { recursive: true });
// Rename the process, so that `pkill node` in a scenario does not kill the agent.
process.title = 'quorate-agent';
// `tell` in `lib.sh` sends this signal, so that its event is reported at once rather than at the next poll.
process.on('SIGUSR2', reportChanges);
writeFileSync(`${SANDBOX_PATHS.run}/agent.pid`, `${process.pid}`);
createInterface({ input: process.stdin })
  .on('line', (line) => {
    const [done, request] = JSON.parse(line) as [number, AgentRequest];
    execute(request).then(
      () => sendReport({ done }),
      (error: Error) => sendReport({ done, error: error.message }),
    );
  })
  .on('close', () => process.exit(0));
setInterval(() => {
  reportChanges();
  probes.poll();
  for (const terminal of terminals.values()) terminal.poll();
}, POLL_INTERVAL_MS);
