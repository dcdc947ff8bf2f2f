/** `DelegationTokenSecretManager`: the delegation tokens of a namespace, which are persisted in its edit log. */

import { INVALID_TOKEN, JavaException, type TokenIdentifier } from '../../../hadoop-common/api.ts';

export interface KnownToken extends TokenIdentifier {
  /** Wall-clock time at which it expires, unless it is renewed. */
  readonly expiryMs: number;
}

export class DelegationTokens {
  private readonly bySequence = new Map<number, KnownToken>();
  lastSequence = 0;

  get all(): readonly KnownToken[] {
    return [...this.bySequence.values()];
  }

  add({ kind, owner, renewer, issuedMs, maxMs, sequence, expiryMs }: KnownToken): void {
    const token = { kind, owner, renewer, issuedMs, maxMs, sequence, expiryMs };
    this.bySequence.set(sequence, token);
    this.lastSequence = Math.max(this.lastSequence, sequence);
  }

  remove({ sequence }: Pick<TokenIdentifier, 'sequence'>): void {
    this.bySequence.delete(sequence);
  }

  /** @throws JavaException InvalidToken if the token was cancelled or has expired */
  check({ sequence, issuedMs }: TokenIdentifier, nowMs: number): void {
    const known = this.bySequence.get(sequence);
    if (known?.issuedMs === issuedMs && known.expiryMs >= nowMs) return;
    throw new JavaException(INVALID_TOKEN, "Token for real user: , can't be found in cache");
  }
}
