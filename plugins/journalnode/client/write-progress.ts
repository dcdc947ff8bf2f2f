/** Tracks how far a JournalNode lags behind its writer, and formats that like `IPCLoggerChannel.appendReport`. */

export class WriteProgress {
  private committed = { txid: -1, atMs: 0 };
  private acknowledged: { readonly txid: number; readonly atMs: number } | undefined;

  /** Records that a majority of JournalNodes have acknowledged `txid`. */
  commit(txid: number, atMs: number): void {
    this.committed = { txid, atMs };
  }

  /** Records that this JournalNode has acknowledged `txid`. */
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
