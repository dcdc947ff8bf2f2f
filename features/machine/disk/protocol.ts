/** The messages between a run and its file server, the process that serves the isolated disks of all hosts. */

import type { FileSystemRules, PowerCut } from '../../../core/result/result.ts';
import type { DiskFault } from '../../../core/simulator/host/disk/faults.ts';
import type { WriteBack } from '../../../core/simulator/host/disk/write-back.ts';
import type { HeldCall } from '../../../core/simulator/host/outside/real-calls.ts';
import type { CallCommand } from '../../../core/simulator/host/outside/real-disk.ts';
import type { FileTear } from '../../../core/simulator/host/records/torn-writes.ts';

export const FUSE_DEVICE = '/dev/fuse';

/** The keys under a cluster's `disk` that the server follows. */
export interface DiskSettings {
  /** In microseconds. */
  readonly fsync: number;
  readonly capacityBytes: number;
  readonly writeBack?: WriteBack;
  readonly fileSystem?: FileSystemRules;
  readonly reliesOnSyncfs?: true;
}

/** The server's only argument, as JSON. */
export interface ServerSettings {
  readonly seed: number;
  readonly disk: DiskSettings;
  /** Whether an fsync takes no time until the first action, which is normally the `settle` before the timeline. */
  readonly hasQuickSetup: boolean;
  readonly hasSeveralUsers: boolean;
  /** An empty directory for the contents of all files. */
  readonly store: string;
  readonly mounts: readonly { readonly host: string; readonly mountPoint: string }[];
}

export type DiskAction =
  /** Sets or ends the fault with this id. Without an id, it replaces all others. */
  | { readonly verb: 'disk'; readonly fault: DiskFault | null; readonly id?: string }
  | { readonly verb: 'write-back' }
  | CallCommand
  /** Writes everything back, and asks for a `written` message at the next write. */
  | { readonly verb: 'settle' }
  /** Begins a power failure: from now on, no fsync completes. */
  | { readonly verb: 'halt' }
  /** Completes it, once the host's processes have been sent SIGKILL. With `isSynced`, everything is written back first. */
  | { readonly verb: 'cut'; readonly tears: boolean; readonly isSynced: boolean };

export interface DiskRequest {
  readonly number: number;
  readonly host: string;
  readonly action: DiskAction;
}

export interface CutOutcome extends Omit<PowerCut, 'host' | 'atMs'> {
  readonly tears: readonly FileTear[];
}

export type ServerMessage =
  /** All disks are mounted in the mount namespace of this process. */
  | { readonly kind: 'ready'; readonly pid: number }
  | { readonly kind: 'done'; readonly number: number; readonly outcome?: CutOutcome | undefined }
  | { readonly kind: 'settled' | 'written'; readonly host: string }
  | {
      readonly kind: 'held';
      readonly host: string;
      readonly call: HeldCall;
      readonly threadId: number;
    }
  | { readonly kind: 'unsupported'; readonly host: string; readonly call: string };
