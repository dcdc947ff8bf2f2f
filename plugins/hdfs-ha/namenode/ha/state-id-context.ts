/** Holds a client's read back until this NameNode has applied every edit that the client knows of. */

import {
  type AlignedCall,
  isFromStandby,
  JAVA,
  JavaException,
  type ServerAlignment,
} from '../../../hadoop-common/api.ts';
import { isMutantOn } from '../../mutants.ts';
import { CLIENT_PROTOCOL } from '../../protocols/client-protocol.ts';
import {
  COORDINATED_READS,
  type RequestState,
  type ResponseState,
} from '../../protocols/state-ids.ts';
import { traceOf } from '../../trace.ts';
import type { NameNodeCore } from '../server/core.ts';

interface HeldRead {
  readonly stateId: number;
  readonly start: () => void;
}

export class StateIdContext implements ServerAlignment {
  private held: HeldRead[] = [];
  private onHeld = () => {};

  constructor(private readonly core: NameNodeCore) {}

  admit(call: AlignedCall, start: () => void): void {
    const { namesystem, sys } = this.core;
    if (!namesystem.settings.hasStateIds || !isCoordinated(call)) return start();

    const request = call.state as RequestState | undefined;
    if (!request && namesystem.context.state() === 'observer') {
      throw new JavaException(
        JAVA.standby,
        'Observer Node received request without stateId. This mostly likely is because client is not configured with ObserverReadProxyProvider',
      );
    }

    const stateId = request?.stateId ?? 0;
    if (this.hasReached(stateId) || isMutantOn(sys, 'ignore-state-id')) return start();

    this.held.push({ stateId, start });
    this.onHeld();
  }

  responseState(call: AlignedCall, error?: JavaException): ResponseState {
    const { namesystem, sys } = this.core;
    const { txid } = this;
    // An error such as "file does not exist" is an answer too, unless it sends the client elsewhere.
    const isAnswer = !error || !(isFromStandby(error) || error.javaClass === JAVA.retriable);
    if (isAnswer && isCoordinated(call) && namesystem.context.state() === 'observer') {
      const { writtenTxId: written } = call.state as RequestState;
      traceOf(sys).observe('observer-read', {
        method: call.method,
        client: call.address,
        txid,
        written,
      });
    }
    return { txid, isStateId: namesystem.settings.hasStateIds };
  }

  /** Starts the reads whose edits have arrived. */
  releaseReads(): void {
    const ready = this.held.filter(({ stateId }) => this.hasReached(stateId));
    this.held = this.held.filter(({ stateId }) => !this.hasReached(stateId));
    for (const { start } of ready) start();
  }

  /** Resolves when the next read is held back. Only the latest caller is told. */
  nextHeldRead(): Promise<void> {
    return this.core.sys.promise<void>((resolve) => {
      this.onHeld = resolve;
    });
  }

  /** An active NameNode has no edits to wait for, even if the client has seen some that were lost. */
  private hasReached(stateId: number): boolean {
    return stateId <= this.txid || this.core.namesystem.context.state() === 'active';
  }

  private get txid(): number {
    return this.core.image.lastAppliedOrWritten(this.core.namesystem);
  }
}

function isCoordinated({ protocol, method }: AlignedCall): boolean {
  return protocol === CLIENT_PROTOCOL && COORDINATED_READS.has(method);
}
