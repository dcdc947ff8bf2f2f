/** `list_procedures` and `list_locks`. */

import type { LockInfo, ProcedureInfo } from '../../protocols/master-service.ts';
import { timeText } from '../cell-text.ts';
import type { CommandGroup } from '../command.ts';
import { type Hash, inspect } from '../ruby/values.ts';

export const procedures: CommandGroup = {
  list_procedures: {
    about: 'List the procedures of the master.',
    examples: ['list_procedures'],
    async run(shell) {
      shell.console.header('PID', 'Name', 'State', 'Submitted', 'Last_Update', 'Parameters');
      const all = await shell.ask((master) => master.getProcedures({}));
      for (const { procId, className, state, submittedTime, lastUpdate, parameters } of all) {
        const times = [submittedTime, lastUpdate].map(timeText);
        shell.console.row(String(procId), className, state, ...times, parameters);
      }
      shell.console.footer(all.length);
    },
  },
  list_locks: {
    about: 'List the locks that procedures hold.',
    examples: ['list_locks'],
    async run(shell) {
      const locks = await shell.ask((master) => master.getLocks({}));
      for (const lock of locks) {
        const { exclusiveLockOwnerProcedure: owner, waitingProcedures: waiting } = lock;
        shell.console.line(`${lock.resourceType}(${lock.resourceName})`);

        const held = owner
          ? `procedure: ${inspect(hashOf(owner))}`
          : `count: ${lock.sharedLockCount}`;
        shell.console.line(`Lock type: ${lock.lockType}, ${held}`);

        if (waiting.length > 0) {
          shell.console.header('Waiting procedures');
          shell.console.list(waiting.map((procedure) => inspect(hashOf(procedure))));
        }
        shell.console.line();
      }

      return locks.map(lockHash);
    },
  },
};

/** Converts a procedure to a Ruby hash with the fields that the real master returns as JSON. */
function hashOf(procedure: ProcedureInfo): Hash {
  return new Map<string, string | { inspected: string }>([
    ['className', procedure.className],
    ['procId', String(procedure.procId)],
    ['submittedTime', String(procedure.submittedTime)],
    ['owner', 'root'],
    ['state', procedure.state],
    ['lastUpdate', String(procedure.lastUpdate)],
    ['stateMessage', { inspected: procedure.parameters }],
  ]);
}

function lockHash(lock: LockInfo): Hash {
  const { exclusiveLockOwnerProcedure: owner, waitingProcedures: waiting } = lock;
  const hash: Hash = new Map([
    ['resourceType', lock.resourceType],
    ['resourceName', lock.resourceName],
    ['lockType', lock.lockType],
  ]);
  if (owner) hash.set('exclusiveLockOwnerProcedure', hashOf(owner));
  hash.set('sharedLockCount', BigInt(lock.sharedLockCount));
  if (waiting.length > 0) hash.set('waitingProcedures', waiting.map(hashOf));
  return hash;
}
