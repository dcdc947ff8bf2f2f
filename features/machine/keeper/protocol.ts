/** The messages between a run and its keeper, the process that starts, signals and cleans up the real processes. */

import type {
  HealthcheckPlan,
  InlineFile,
  Port,
  ProcessSettings,
} from '../../../core/plugin/declarations/containers.ts';
import type { HealthReport, PollAnswer } from '../../../core/simulator/host/outside/stand-ins.ts';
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
  readonly health?: Health | undefined;
  /** The words to put before the shell, such as a command that changes the user. */
  readonly prefix?: readonly string[];
}

/** Where a process from an image runs. Its paths inside the image contain no symbolic links. */
export interface Container extends Pick<ProcessSettings, 'hasInit' | 'isRootReadOnly' | 'limits'> {
  /** The program that it belongs to. A client that joins a member has the member's. */
  readonly name: string;
  /** Whether the process is the container's first. Any other joins that one, as with `docker exec`. */
  readonly isMain: boolean;
  /** The directories with the image's files, topmost first. */
  readonly imageLayers: readonly string[];
  /** The directory of the writable layer, which a host's processes with this image share. */
  readonly layer: string;
  readonly procPath: string;
  readonly systemMounts: readonly Mount[];
  /** The content of files such as /etc/hostname, by path. */
  readonly systemFiles: Readonly<Record<string, string>>;
  readonly stores: readonly Store[];
  /** All who may create one of `stores` take turns at this file. */
  readonly lockFile: string;
  /** In the order in which to mount them. */
  readonly mounts: readonly Mount[];
  readonly inlineFiles: readonly (InlineFile & { readonly target: string })[];
  readonly identity: Identity;
  readonly workdir: string;
  readonly umask: number;
  /** The number of the signal that takes the place of SIGTERM. */
  readonly stopSignal: number;
  /** The PATH for the machine's own tools. */
  readonly toolPath: string;
  /** The path of the last of these tools, which already runs with the PATH of the image. */
  readonly unshare: string;
}

export interface Identity {
  readonly uid: number;
  readonly gid: number;
  /** Undefined if this is the container's only user, who then owns all files. */
  readonly amongOthers?: {
    readonly groups: readonly number[];
    readonly capabilities: readonly string[];
    readonly forbidsNewPrivileges: boolean;
  };
}

/** A file or directory behind a volume, which is created when it is missing. */
export interface Store {
  readonly path: string;
  /** A directory above it that always exists. */
  readonly base: string;
  /** Without it, the store starts as an empty directory. */
  readonly seed?: Seed | undefined;
  /** Whether other mounts show it too. It is then filled in place, by the first container that has files for it. */
  readonly hasOtherMounts: boolean;
}

export type Seed =
  | { readonly kind: 'image'; readonly path: string }
  /** `owner` is `UID:GID`. */
  | {
      readonly kind: 'machine';
      readonly path: string;
      readonly owner: string | undefined;
      readonly isOutsideProject: boolean;
    };

export interface Mount {
  readonly source: string;
  readonly target: string;
  readonly isReadOnly?: boolean | undefined;
  /** Set if `source` is a tmpfs, which each start of the container replaces. */
  readonly memoryOptions?: readonly string[];
  /** Set if `source` lies inside a store, and may be missing. */
  readonly isPartOfStore?: boolean;
  /** Set if `source` is Quorate's own directory, which the container's user must be given. */
  readonly isLent?: boolean;
  /** Set if several hosts write to `source`, or read what another has written. */
  readonly isShared?: boolean;
}

/** How to tell that a member is ready. */
export interface Health {
  readonly check:
    | (Omit<HealthcheckPlan, 'test'> & { readonly args: readonly string[] })
    | undefined;
  readonly ports: readonly Port[];
  /** Set if only the image declares `ports`, so that the member may never open one: how long to wait for that. */
  readonly giveUpMs: number | undefined;
  /** Those of `ports` that it has had open. Undefined until it has been ready once. */
  readonly servedPorts?: readonly Port[] | undefined;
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
  /** Done once the exits of these processes are reported, as far as they have begun. */
  | { readonly kind: 'report-exits'; readonly ids: readonly number[] }
  | { readonly kind: 'receipt'; readonly id: number }
  | { readonly kind: 'recheck'; readonly id: number; readonly number: number }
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

export interface HealthChange {
  readonly report: HealthReport;
  readonly servedPorts: Health['servedPorts'];
}

export type KeeperEvent =
  | ({ readonly kind: 'health'; readonly id: number } & HealthChange)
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
