/** The messages between a run and its keeper, the process that starts, signals and cleans up the real processes. */

import type { PollAnswer } from '../../../core/simulator/host/outside/stand-ins.ts';
import type { Signal } from '../../../core/simulator/host/system.ts';
import type { NetworkAnswer } from './network-protocol.ts';

export interface Launch {
  /** A command line for `sh`. It is empty in a container, where `args` begins with the program. */
  readonly command: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly dataDirectory: string;
  /** The scratch directory, and the content of its files by their relative paths. */
  readonly directory: string;
  readonly files: Readonly<Record<string, string>>;
  readonly keepsExistingFiles: boolean;
  readonly stopsMainProcessOnly: boolean;
  readonly poll?: Poll | undefined;
  /** Without it, the process reads from /dev/null. */
  readonly input?: Input | undefined;
  readonly container?: Container | undefined;
}

/** Where a process from an image runs. Its paths inside the image contain no symbolic links. */
export interface Container {
  readonly imageRoot: string;
  readonly isMember: boolean;
  /** The directory of the writable layer, which a host's processes with this image share. */
  readonly layer: string;
  readonly systemMounts: readonly Mount[];
  readonly hostnameFile: string;
  /** In the order in which to mount them. */
  readonly mounts: readonly Mount[];
  readonly uid: number;
  readonly gid: number;
  readonly workdir: string;
  /** The number of the signal that takes the place of SIGTERM. */
  readonly stopSignal: number;
  /** The PATH for the machine's own tools. */
  readonly toolPath: string;
  /** The path of the last of these tools, which already runs with the PATH of the image. */
  readonly unshare: string;
}

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly isReadOnly?: boolean;
  /** What to copy to `source` if that is missing. The empty string stands for an empty directory. */
  readonly seed?: string;
  /** Whether `source` stands in for a tmpfs, which a member's start empties. */
  readonly isInMemory?: boolean;
}

/** Bytes, as a string with one character for each, because messages are JSON. */
export type Latin1 = string;

export interface Input {
  readonly bytes: Latin1;
  readonly isLast: boolean;
}

/** A command that runs again and again while a process lives, with the other settings of its launch. */
export interface Poll extends Pick<Launch, 'command' | 'args'> {
  readonly everyMs: number;
  readonly timeoutMs: number;
}

/** Where some running processes can write. */
export interface UsedPaths {
  readonly files: readonly WritableFile[];
  readonly workingDirectories: readonly string[];
}

export interface WritableFile {
  readonly path: string;
  readonly isWriteOnly: boolean;
}

/** Asks for the `UsedPaths` of those processes that still run outside a container. */
export interface InspectRequest {
  readonly kind: 'inspect';
  readonly ids: readonly number[];
}

export type KeeperRequest =
  | { readonly kind: 'start'; readonly id: number; readonly launch: Launch }
  | { readonly kind: 'input'; readonly id: number; readonly input: Input }
  | { readonly kind: 'receipt'; readonly id: number }
  | { readonly kind: 'signal'; readonly id: number; readonly signal: Signal };

/** Tells the keeper to clean up and exit. */
export interface CloseRequest {
  readonly kind: 'close';
  /** The run still needs the scratch directory, and removes it by itself. */
  readonly keepsDirectory: boolean;
}

export interface PrintedLines {
  readonly stream: 'stdout' | 'stderr';
  /** Whole lines with their ends, except at the end of the output and for the parts of a very long line. */
  readonly bytes: Latin1;
  /** Asks for a `receipt` once the simulation has handled these lines. */
  readonly wantsReceipt?: boolean;
}

export type KeeperEvent =
  | ({ readonly kind: 'printed'; readonly id: number } & PrintedLines)
  | { readonly kind: 'polled'; readonly id: number; readonly answer: PollAnswer }
  /** `code` is 128 + n after signal n, as in a shell. `signal` has no `SIG`. */
  | {
      readonly kind: 'exited';
      readonly id: number;
      readonly code: number;
      readonly signal?: string;
      /** How much of its input the process has read. */
      readonly readBytes?: number;
    };

/** `done` answers the oldest open request. */
export type KeeperMessage =
  KeeperEvent | NetworkAnswer | { readonly kind: 'done'; readonly used?: UsedPaths };
