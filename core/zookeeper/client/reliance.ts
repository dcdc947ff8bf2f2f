/**
 * Tells `cluster: redundant` whether a daemon relies on its session. It does while an expiry would cost it an
 * ephemeral znode or a watch, or would reach its own code.
 */

import type { SessionChange } from '../../simulator/host/published.ts';
import type { System } from '../../simulator/host/system.ts';
import type { ClientRequest } from './packets.ts';
import type { Watches } from './watches.ts';

export interface RelianceOptions {
  /** What the program has declared. If undefined, its use of the session decides. */
  readonly isNeeded: boolean | undefined;
  hasListeners(): boolean;
}

export class Reliance {
  /** The ephemeral znodes that this client has created and not deleted. */
  readonly ephemerals = new Set<string>();
  /** Requests for a watch or an ephemeral znode. One whose reply is lost counts for the rest of the session. */
  #unanswered = 0;
  /** Undefined while there is no session. */
  #id: bigint | undefined;
  #expiredId: bigint | undefined;
  #isReported = false;

  constructor(
    private readonly sys: System,
    private readonly watches: Watches,
    private readonly options: RelianceOptions,
  ) {}

  get #isNeeded(): boolean {
    const { watches, options, ephemerals } = this;
    if (options.isNeeded !== undefined) return options.isNeeded;
    return (
      ephemerals.size > 0 || this.#unanswered > 0 || !watches.isEmpty || options.hasListeners()
    );
  }

  sessionChanged(id: bigint, change: SessionChange): void {
    if (this.options.isNeeded === false) return;
    const isIdleExpiry = change === 'expired' && !this.#isReported && !this.#isNeeded;
    // Even an idle session is reported when it opens, since it replaces one that has expired.
    this.sys.reportSession(id, isIdleExpiry ? 'closed' : change);
    this.#id = change === 'opened' ? id : undefined;
    this.#isReported = change === 'opened';
    if (isIdleExpiry) this.#expiredId = id;
    this.update();
  }

  requested(request: ClientRequest): void {
    // This client will not renew its session, so the program has lost more than an idle one.
    if (this.#expiredId !== undefined) this.sys.reportSession(this.#expiredId, 'expired');
    this.#expiredId = undefined;
    if (!leavesStateInSession(request)) return;
    this.#unanswered++;
    this.update();
  }

  answered(request: ClientRequest): void {
    if (leavesStateInSession(request)) this.#unanswered--;
  }

  /** Call this whenever the program may have begun or ceased to rely on the session. */
  update(): void {
    if (this.#id === undefined || this.#isNeeded === this.#isReported) return;
    // A program sets its watch again in the same instant, which must not open a gate.
    if (this.#isReported) this.sys.soon(() => this.#report());
    else this.#report();
  }

  #report(): void {
    if (this.#id === undefined || this.#isNeeded === this.#isReported) return;
    this.#isReported = !this.#isReported;
    this.sys.reportSession(this.#id, this.#isReported ? 'opened' : 'closed');
  }
}

function leavesStateInSession({ watch, createsEphemeral = false }: ClientRequest): boolean {
  return watch !== undefined || createsEphemeral;
}
