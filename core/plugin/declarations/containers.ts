/** The containers of real processes, as a cluster file and a Compose file describe them. Paths on the user's machine are absolute. */

/** The container image from which a real process runs. */
export interface ImagePlan extends ContainerSettings {
  /** As the user has written it. */
  readonly reference: string;
  /** Whether `reference` is a name such as `postgres:17`, and not a path. */
  readonly isName: boolean;
  /** The archive or OCI layout. For a name: where to look if no container engine has the image. */
  readonly path: string;
  /** The file with the values of `${{ dotenv.NAME }}`. */
  readonly dotenv: string | undefined;
  /** The words of the poll's `command`. */
  readonly pollCommand: readonly string[] | undefined;
  readonly hosts: Readonly<Record<string, ContainerSettings>>;
  /** Set for a program that comes from a Compose file. */
  readonly compose?: ComposedProgram;
}

/** What overrides the image's own settings. A later layer adds to the lists of files and volumes, and replaces the rest. */
export interface ContainerSettings {
  readonly entrypoint: readonly string[] | undefined;
  readonly command: readonly string[] | undefined;
  /** `USER` or `USER:GROUP`, by name or number. */
  readonly user: string | undefined;
  readonly workdir: string | undefined;
  readonly envFiles: readonly string[];
  readonly volumes: readonly VolumePlan[];
}

export interface ComposedProgram {
  /** The service that it runs on each host. */
  readonly services: Readonly<Record<string, ServiceSettings>>;
  /** On any other host, it is a client with these settings. */
  readonly elsewhere: ServiceSettings;
  /** True if its `workload` is the one that Quorate has for this store, and not the user's. */
  readonly hasKnownWorkload?: boolean;
}

/** A service of a Compose file. Its texts are final, and have no placeholders. */
export interface ServiceSettings extends ContainerSettings {
  readonly name: string;
  /** `null` removes a variable of the image. */
  readonly variables: Readonly<Record<string, string | null>>;
  /** Each field that is set replaces that of the image's `HEALTHCHECK`. */
  readonly healthcheck?: Partial<HealthcheckPlan>;
  /** The services that start only once this one is healthy. */
  readonly awaitedBy?: readonly string[];
  /** Those of `ports` and `expose`, inside the container. */
  readonly ports?: readonly Port[];
  readonly stopSignal?: string | undefined;
  readonly stopGraceMs?: number;
  readonly process?: ProcessSettings;
}

/** Such as `5432/tcp`. */
export type Port = `${number}/${string}`;

export interface HealthcheckPlan {
  /** `NONE`, or else `CMD` or `CMD-SHELL` and then the words. */
  readonly test: readonly string[];
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly retries: number;
  readonly startPeriodMs: number;
  readonly startIntervalMs: number;
}

export interface ProcessSettings {
  readonly hasInit: boolean;
  readonly keepsInputOpen: boolean;
  readonly isRootReadOnly: boolean;
  readonly umask: number | undefined;
  readonly sharedMemoryBytes: number | undefined;
  /** By name or number. */
  readonly addedGroups: readonly string[];
  /** In lower case and without `cap_`. Undefined for Docker's default set. */
  readonly capabilities: readonly string[] | undefined;
  readonly forbidsNewPrivileges: boolean;
  /** -1 means no limit. */
  readonly limits: readonly {
    readonly name: string;
    readonly soft: number;
    readonly hard: number;
  }[];
}

export interface VolumePlan {
  /** The path inside the container. */
  readonly target: string;
  /** The user's file or directory. Without it, the volume starts with the image's files. */
  readonly source?: string | undefined;
  readonly isReadOnly?: boolean | undefined;
  /** Like a tmpfs, it is empty whenever the member starts. */
  readonly isInMemory?: boolean | undefined;
  /** For a tmpfs, such as `size=1m`. */
  readonly mountOptions?: readonly string[];
  /** It gets none of the image's files. */
  readonly startsEmpty?: boolean;
  /** Set if other mounts show the same files, or if this one shows only a part of them. */
  readonly store?: VolumeStore;
  /** A file that the Compose file itself provides. */
  readonly inline?: InlineFile;
  /** `source` is written as an absolute path or with `~`, so it is no part of the project. */
  readonly isOutsideProject?: boolean;
}

export interface VolumeStore {
  /** A relative path, which is the same for all mounts of the store. */
  readonly name: string;
  /** The host whose disk has it, which may be another than a job's own. Undefined if several members share it. */
  readonly host: string | undefined;
  /** The part of the store, and so of `source`, that is mounted. */
  readonly subpath: string;
}

export interface InlineFile {
  readonly content: string;
  readonly uid: number;
  readonly gid: number;
  readonly mode: number;
}

/** The capabilities that Docker gives a container's root. */
// biome-ignore format: a table
export const DEFAULT_CAPABILITIES: readonly string[] = [
  'audit_write', 'chown', 'dac_override', 'fowner', 'fsetid', 'kill', 'mknod',
  'net_bind_service', 'net_raw', 'setfcap', 'setgid', 'setpcap', 'setuid', 'sys_chroot',
];

export const DEFAULT_STOP_GRACE_MS = 10_000;

export const HEALTHCHECK_DEFAULTS = {
  intervalMs: 30_000,
  timeoutMs: 30_000,
  retries: 3,
  startPeriodMs: 0,
  startIntervalMs: 5_000,
};

/** The service whose container the program is on this host. */
export function serviceOn({ compose }: ImagePlan, host: string): ServiceSettings | undefined {
  return compose && Object.hasOwn(compose.services, host) ? compose.services[host] : undefined;
}

/** Returns the settings that the cluster file gives a program on a host, lowest layer first. */
export function containerLayers(image: ImagePlan, host: string): ContainerSettings[] {
  return Object.hasOwn(image.hosts, host) ? [image, image.hosts[host]!] : [image];
}

/** The settings of all hosts, with those of a Compose file. */
export function allContainerLayers(image: ImagePlan): ContainerSettings[] {
  return [...Object.values(image.compose?.services ?? {}), image, ...Object.values(image.hosts)];
}

/** An entry of a Compose service's `ports`. */
export interface PortMapping {
  readonly protocol: string;
  /** Inside the container. */
  readonly ports: PortRange;
  /** As long as `ports`, or else the choices for a single port. Undefined if any free port will do. */
  readonly localPorts: PortRange | undefined;
}

export type PortRange = readonly [first: number, last: number];
