/** The types of `quorate/plugin/yarn`. */

/** What runs in a container. */
export interface Launch {
  /** A shell command line. It can run the commands and roles of plugins by name. */
  readonly command: string;
  /** Environment variables, in addition to those that YARN sets, such as `CONTAINER_ID`. */
  readonly env?: Readonly<Record<string, string>>;
  /** Paths in HDFS. The NodeManager copies the files into the container's directory first. */
  readonly files?: readonly string[];
}

export interface ContainerSize {
  /** Default: 1024. The scheduler rounds it up. */
  readonly memoryMb?: number;
  /** Default: 1. */
  readonly vcores?: number;
}

/** An application, and the container of its ApplicationMaster. */
export interface Application extends Launch, ContainerSize {
  /** The name that application listings show and that checks refer to. */
  readonly name: string;
  /** Default: `YARN`. */
  readonly type?: string;
  /** Default: `default`. */
  readonly queue?: string;
  /** The maximum number of ApplicationMaster attempts. Default: the ResourceManager's limit. */
  readonly maxAttempts?: number;
  /** Application tags, which YARN stores in lower case. */
  readonly tags?: readonly string[];
}

/** The result that an ApplicationMaster reports when it finishes. */
export type FinalStatus = 'SUCCEEDED' | 'FAILED' | 'KILLED';

export interface ApplicationStatus {
  /** `application_1735689647958_0001`. */
  readonly applicationId: string;
  /** The name given at submission. */
  readonly name: string;
  /** The application type given at submission. */
  readonly type: string;
  /** The user who submitted it. */
  readonly user: string;
  /** The queue in which it runs. */
  readonly queue: string;
  /** `FINISHED` means that its master has finished, with any `finalStatus`. */
  readonly state:
    | 'NEW'
    | 'NEW_SAVING'
    | 'SUBMITTED'
    | 'ACCEPTED'
    | 'RUNNING'
    | 'FINISHED'
    | 'FAILED'
    | 'KILLED';
  /** The result that its ApplicationMaster has reported. */
  readonly finalStatus: FinalStatus | 'UNDEFINED';
  /** From 0 to 1. */
  readonly progress: number;
  /** Why the application is waiting, or why it ended. */
  readonly diagnostics: string;
  /** `appattempt_1735689647958_0001_000001`. */
  readonly currentAttemptId: string;
  /** The ApplicationMaster's host, or `N/A` until the master has registered. */
  readonly host: string;
  /** The port that the ApplicationMaster registered, or -1. */
  readonly rpcPort: number;
}

/** Calls go to the active ResourceManager, and wait during a failover. They throw `JavaException`. */
export interface Yarn {
  /** Returns when the ResourceManager has stored the application. */
  submit(application: Application): Promise<ApplicationStatus>;
  /** Returns the application's status, or undefined if the ResourceManager does not know the ID. */
  status(applicationId: string): Promise<ApplicationStatus | undefined>;
  /** Waits until the application has finished. Throws if the ResourceManager no longer knows the ID. */
  ended(applicationId: string): Promise<ApplicationStatus>;
  /** All applications, or those of these types. */
  list(types?: readonly string[]): Promise<readonly ApplicationStatus[]>;
  /** Kills the application, and waits until it has ended. */
  kill(applicationId: string): Promise<void>;
  /** Closes the connections. */
  close(): void;
}

/** Where clients find an ApplicationMaster. */
export interface MasterAddress {
  /** The port on which it serves its clients, for {@link ApplicationStatus}. */
  readonly rpcPort?: number;
  /** The URL of the ApplicationMaster's web page. */
  readonly trackingUrl?: string;
}

export interface ContainerRequest extends ContainerSize {
  /** The preferred hosts. */
  readonly hosts?: readonly string[];
  /** Lower numbers are allocated first. Requests with the same priority must have the same size. Default: 1. */
  readonly priority?: number;
}

export interface Container {
  /** `container_1735689647958_0001_01_000002`. */
  readonly containerId: string;
  /** Its NodeManager: `m1:36853`. */
  readonly nodeId: string;
}

/** A container, and the task that it was requested for. */
export interface Assigned<T> {
  /** The task that was passed to `request`. */
  readonly task: T;
  /** For `start` and `release`. */
  readonly container: Container;
}

export interface Completed<T> extends Assigned<T> {
  /**
   * The exit status. -100 means that the container was released or its node was lost. -1000 means that the container did
   * not start.
   */
  readonly exitStatus: number;
  /** Why the container failed. */
  readonly diagnostics: string;
}

/** The changes since the last heartbeat. */
export interface Heartbeat<T> {
  /** Newly allocated containers. The caller must start or release each one. */
  readonly allocated: readonly Assigned<T>[];
  /** Containers that have exited. To retry a task, request a new container. */
  readonly completed: readonly Completed<T>[];
}

/** An ApplicationMaster's connection to YARN. `T` is the caller's task type. */
export interface ApplicationMaster<T> {
  /** The application of this master. */
  readonly applicationId: string;
  /** The attempt number, starting at 1. A later attempt starts without containers. */
  readonly attempt: number;
  /** Requests a container in the next heartbeat. */
  request(task: T, request?: ContainerRequest): void;
  /** Cancels a task's requests that have not been allocated a container yet. */
  cancel(task: T): void;
  /**
   * Call this about once a second, with the progress from 0 to 1. After a failover, it re-registers and resends the
   * outstanding requests.
   * @throws JavaException if this attempt is over, or no ResourceManager is found
   */
  heartbeat(progress: number): Promise<Heartbeat<T>>;
  /** Starts a container without waiting. If the start fails, a heartbeat reports the container as completed. */
  start(container: Container, launch: Launch): void;
  /** Releases a container, which kills its process. Later heartbeats do not report the container. */
  release(container: Container): void;
  /** Ends the application and waits until the result is stored. The caller should then exit. @throws JavaException */
  finish(status: FinalStatus, diagnostics?: string): Promise<void>;
}
