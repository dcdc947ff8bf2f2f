/** File names of edit log segments, with txids of 19 digits. */

export const INVALID_TXID = -12345;

export interface SegmentName {
  readonly firstTxId: number;
  /** {@link INVALID_TXID} while in progress. */
  readonly lastTxId: number;
  readonly inProgress: boolean;
}

/** A txid in a file name: `0000000000000000042`. */
export function paddedTxId(txid: number): string {
  return String(txid).padStart(19, '0');
}

/** `edits_inprogress_0000000000000000042` */
export function inProgressName(firstTxId: number): string {
  return `edits_inprogress_${paddedTxId(firstTxId)}`;
}

/** `edits_0000000000000000001-0000000000000000041` */
export function finalizedName(firstTxId: number, lastTxId: number): string {
  return `edits_${paddedTxId(firstTxId)}-${paddedTxId(lastTxId)}`;
}

export function parseSegmentName(name: string): SegmentName | undefined {
  const [, first, last] =
    /^edits_(\d+)-(\d+)$/.exec(name) ?? /^edits_inprogress_(\d+)$/.exec(name) ?? [];
  if (first === undefined) return undefined;
  return { firstTxId: Number(first), lastTxId: Number(last ?? INVALID_TXID), inProgress: !last };
}
