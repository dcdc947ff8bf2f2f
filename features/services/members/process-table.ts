/** The real processes that a run has started. */

import type { StartRequest } from '../../../core/simulator/host/outside/stand-ins.ts';

export interface StartedProcess extends StartRequest {
  /** A keeper knows the process by this number. */
  readonly id: number;
}

export class ProcessTable {
  private readonly started: StartedProcess[] = [];

  add(request: StartRequest): StartedProcess {
    const started = { ...request, id: this.started.length };
    this.started.push(started);
    return started;
  }

  withId(id: number): StartedProcess {
    return this.started[id]!;
  }

  /** The process of a stand-in. A host that has rebooted uses its pids again. */
  behind({ name, pid }: Pick<StartRequest, 'name' | 'pid'>): StartedProcess {
    return this.started.findLast((started) => started.name === name && started.pid === pid)!;
  }

  onHost(host: string): StartedProcess[] {
    return this.started.filter((started) => started.host === host);
  }
}
