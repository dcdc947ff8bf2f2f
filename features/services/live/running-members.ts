/** Follows which members have a process. One that has been sent SIGKILL counts as gone, although its exit comes later. */

import { EventEmitter } from 'node:events';
import type { ClusterModel } from '../../../core/scenario/model.ts';
import type { StartRequest } from '../../../core/simulator/host/outside/stand-ins.ts';
import { runsAsRole } from '../members/member.ts';
import type { RunResources } from '../members/resources.ts';

export class RunningMembers extends EventEmitter<{ change: [host: string] }> {
  private readonly running = new Set<StartRequest>();

  constructor({ gateway, keepers }: RunResources, cluster: ClusterModel) {
    super();
    const removeProcess = ({ name, pid }: Pick<StartRequest, 'name' | 'pid'>) =>
      this.remove((member) => member.name === name && member.pid === pid);

    keepers.on('exit', removeProcess);
    gateway.on('processRequest', (request) => {
      if (request.kind === 'signal' && request.signal === 'KILL') removeProcess(request);
      if (request.kind !== 'start' || !runsAsRole(request, cluster)) return;
      this.running.add(request);
      this.emit('change', request.host);
    });
    gateway.on('networkCommand', (host, command) => {
      if (command.verb === 'power' && !command.on) this.remove((member) => member.host === host);
    });
  }

  /** Undefined if none runs there. */
  firstOn(host: string): StartRequest | undefined {
    return this.running.values().find((member) => member.host === host);
  }

  private remove(hasEnded: (member: StartRequest) => boolean): void {
    for (const member of this.running.values().filter(hasEnded)) {
      this.running.delete(member);
      this.emit('change', member.host);
    }
  }
}
