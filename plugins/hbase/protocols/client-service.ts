/** `ClientService`: the RPC protocol with which clients read and write rows on a RegionServer. */

import type { Bytes } from './bytes.ts';
import type { Get, Mutation, Result, Scan } from './cells.ts';

/** An exception as plain data. */
export interface RemoteError {
  readonly javaClass: string;
  readonly message: string;
}

export interface RegionAction {
  readonly regionName: Bytes;
  readonly actions: readonly { readonly mutation: Mutation }[];
}

/** The results for one region, in the order of its actions. `error` is set if the whole region failed. */
export interface RegionActionResult {
  readonly error?: RemoteError;
  readonly results: readonly { readonly result: Result; readonly error?: RemoteError }[];
}

/** Opens a scanner with `regionName` and `scan`, or continues with `scannerId`. */
export interface ScanRequest {
  readonly regionName?: Bytes;
  readonly scan?: Scan;
  readonly scannerId?: number;
  /** The call's sequence number, from 0. Lets the server detect a retry that would skip rows. */
  readonly nextCallSeq?: number;
  /** The maximum number of rows; 0 only opens or closes the scanner. */
  readonly numberOfRows: number;
  readonly closeScanner: boolean;
}

export interface ScanResponse {
  readonly scannerId: number;
  readonly results: readonly Result[];
  /** False after the last row of this region; the server has then closed the scanner. */
  readonly moreResultsInRegion: boolean;
}

/** A `get` of a row that does not exist returns a result without cells. */
export interface ClientService {
  get(params: { regionName: Bytes; get: Get }): Result;
  /** Applies a mutation. The result has the new cells for an `INCREMENT` or `APPEND`, and is otherwise empty. */
  mutate(params: { regionName: Bytes; mutation: Mutation }): Result;
  multi(params: { regionActions: readonly RegionAction[] }): readonly RegionActionResult[];
  scan(params: ScanRequest): ScanResponse;
}

export const CLIENT_SERVICE = 'ClientService';
