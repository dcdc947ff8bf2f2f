/** How far a JournalNode is behind its writer, in the words of `IPCLoggerChannel.appendReport`. */

export class WriteProgress {
  private committed = { txid: -1, atMs: 0 };
  private acknowledged: { readonly txid: number; readonly atMs: number } | undefined;

  /** A majority has the transaction. */
  commit(txid: number, atMs: number): void {
    this.committed = { txid, atMs };
  }

  /** This JournalNode has the transaction. */
  acknowledge(txid: number, atMs: number): void {
    this.acknowledged = { txid, atMs };
  }

  get lagTxns(): number {
    return Math.max(0, this.committed.txid - (this.acknowledged?.txid ?? 0));
  }

  get lagMs(): number {
    return Math.max(0, Math.floor(this.committed.atMs - (this.acknowledged?.atMs ?? 0)));
  }

  report(isOutOfSync: boolean): string {
    const txid = this.acknowledged?.txid ?? 0;
    const pause = isOutOfSync ? ' (will try to re-sync on next segment)' : '';
    return `Written txid ${txid}${this.lag()}${pause}`;
  }

  private lag(): string {
    if (this.lagTxns === 0) return '';
    // Hadoop omits the closing parenthesis too.
    if (!this.acknowledged) return ' (never written';
    return ` (${this.lagTxns} txns/${this.lagMs}ms behind)`;
  }
}
