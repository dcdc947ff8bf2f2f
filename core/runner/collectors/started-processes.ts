/** Lists the processes that a run started, each with the process that started it. */

import { EVENT_KIND } from '../../simulator/host/kinds.ts';
import type { TraceRecord } from '../../simulator/kernel/trace.ts';

export interface StartedProcess {
  readonly host: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly isJvm: boolean;
  /** True for the shell of a terminal. */
  readonly hasTerminal: boolean;
  /** For the shell of an ssh session, this is the client. Undefined for a detached process. */
  readonly parent: StartedProcess | undefined;
}

/** @param hosts the host name of each lane */
export function startedProcesses(
  trace: readonly TraceRecord[],
  hosts: readonly string[],
): StartedProcess[] {
  const byPid = new Map<string, StartedProcess>();
  const byEvent = new Map<string, StartedProcess>();
  return trace
    .filter((record) => record.kind === EVENT_KIND.started)
    .map(({ lane, sequence, pid, cause, data }) => {
      const local = byPid.get(`${lane}/${data.ppid}`);
      const remote = cause && byEvent.get(`${cause.lane}/${cause.sequence}`);
      const process: StartedProcess = {
        host: hosts[lane]!,
        program: String(data.program),
        args: data.argv.slice(1),
        isJvm: data.jvm === true,
        hasTerminal: data.terminal !== '',
        parent: local?.program === 'sshd' ? remote : local,
      };
      byPid.set(`${lane}/${pid}`, process);
      byEvent.set(`${lane}/${sequence}`, process);
      return process;
    });
}
