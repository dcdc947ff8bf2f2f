/** Hints with which `quorate init --conf` and `quorate assess` import a real installation. */

import type { HostPlan } from '../cluster-plan.ts';
import type { Assumption } from './assumption.ts';
import type {
  Ask,
  DaemonAddress,
  DaemonReport,
  Member,
  NoAnswer,
  PublishedHints,
  PublishedKey,
} from './published.ts';
import type { Statement } from './statement.ts';

/** A host that a configuration file names. */
export interface NamedHost {
  readonly name: string;
  /** The role that client files imply for this host, such as ZooKeeper for a host in a quorum string. */
  readonly role?: string;
  /** The port on which clients expect that role. */
  readonly port?: number;
  /** Another host name from the same daemon's addresses, which is probably an alias of this host. */
  readonly beside?: string;
}

/** A file that a key or a script names by its absolute path on the real hosts. */
export interface NamedFile {
  readonly path: string;
  /** True if a daemon may fail without it, so that the user is asked for it. */
  readonly isNeeded?: boolean;
}

/** Configuration that an import assumes, because it is missing from the source or replaces an unmodelled feature. */
export interface MissingConf extends Assumption {
  /** Maps each file name to its text or keys, as under `conf:`. Empty if this entry is only a note. */
  readonly conf: Readonly<Record<string, string | Readonly<Record<string, string>>>>;
  /** Restricts the configuration to this host. */
  readonly host?: string;
  /** Warnings that do not apply to this cluster. */
  readonly without?: readonly string[];
  /** Set if the configuration is a guess: the affected roles, and what the user can supply to confirm it. */
  readonly guess?: { readonly roles: readonly string[]; readonly supply: string };
}

/** Everything that an import has read: the files, and facts from the deployment tool. */
export interface ImportSource {
  /** The text of every imported file by name, whether or not a plugin recognizes the file. */
  readonly texts: ReadonlyMap<string, string>;
  /** Images and distributions: `apache/hadoop:3.3.6`, `HDP-2.6`. */
  readonly software: readonly string[];
  /** Product -> version, as the user names it, or else as detected from images, distributions or paths. */
  readonly releases?: Readonly<Record<string, string>>;
  /** Whether the source lists the hosts itself, as Docker Compose does. */
  readonly listsHosts: boolean;
  /** The listed hosts: their names, and the roles that the source indicates. */
  readonly listed: readonly {
    readonly names: readonly string[];
    readonly shown: readonly string[];
    /** True if the source determines the host's roles, e.g. by a known image or an Ambari blueprint. */
    readonly isExact?: boolean | undefined;
    /** The image of the host's container. */
    readonly image?: string | undefined;
    /** The environment variables of the host's container. */
    readonly variables?: ReadonlyMap<string, string> | undefined;
  }[];
  /** Whether a tool writes addresses and defaults into the files, as Ambari does. */
  readonly isManaged: boolean;
  /** The hosts that the files of all plugins name. */
  readonly named: readonly NamedHost[];
  /** Maps a group name, such as a Kubernetes Service, to the hosts in the group. */
  readonly groups: ReadonlyMap<string, readonly string[]>;
}

/** A host while an import is in progress. `roles` lists the roles assigned to it so far. */
export interface DraftHost extends HostPlan {
  /** The roles that the host's command, image or name indicates. */
  readonly shown: readonly string[];
  /** The container image. It begins with `./` if it is built from the imported project. */
  readonly kind?: string | undefined;
}

export interface DraftCluster {
  readonly hosts: readonly DraftHost[];
  readonly source: ImportSource;
}

export interface Placement extends Partial<Statement> {
  readonly hosts: readonly DraftHost[];
  /** Set if the placement is a guess: a sentence that explains it. */
  readonly why?: string;
}

export interface DaemonHints {
  /** The daemon's names in images, commands and tools, in lower case without separators: `hbasemaster`. */
  readonly names: readonly string[];
  /** Where the daemon's hosts are normally listed, such as "the file `workers`". Reports ask the user to supply it. */
  readonly namedIn?: string;
  /** Whether the source specifies how many of these daemons run, even though their hosts have to be guessed. */
  isCounted?(cluster: DraftCluster, scripts: readonly string[]): boolean;
  /** How to read the web pages of the running daemon. */
  readonly published?: PublishedHints;
  /** The folders in which the daemon keeps its data on this host. */
  dataFolders?(host: HostPlan): readonly DataFolder[];
  /** The space that the daemon keeps free on this host, if a key sets it. */
  reservedSpace?(host: HostPlan): { readonly key: string; readonly bytes: number } | undefined;
  /** Corrects or completes the hosts found in the files and the deployment source. Undefined keeps them. */
  place?(cluster: DraftCluster): Placement | undefined;
}

export interface DataFolder {
  readonly path: string;
  /** True if no property sets the path. A container image may then use a different directory. */
  readonly isDefault: boolean;
  /** The folder as the configuration names it, if that is not `path`. It may be relative, or contain `${user.name}`. */
  readonly configured?: string;
  /** The subfolder of `configured` that has all the data, if there is one. */
  readonly subfolder?: string;
  /** The property that moves the folder. */
  readonly property?: FileKey;
  /** For a default: the property on which it is based, if the files set that one. */
  readonly basedOn?: FileKey;
  /** What the daemon keeps there, as a noun phrase such as "its HDFS blocks". */
  readonly holds?: string;
  /** True if the daemon starts and serves as usual without the folder, although data is lost. */
  readonly startsWithout?: boolean;
  /** True if each folder of the property has a full copy. */
  readonly isMirrored?: boolean;
  /** True if the service loses no data without the folder, as with a backup. */
  readonly isDispensable?: boolean;
}

export interface FileKey {
  readonly file: string;
  readonly key: string;
}

/** A `VOLUME` of a well-known image. */
export interface ImageVolume {
  readonly path: string;
  /** The property that the image points at the volume, unless the container sets it. */
  readonly key?: string;
}

/** What a start script finds in a well-known image. */
export interface ImageLayout {
  readonly variables: Readonly<Record<string, string>>;
  /** Empty folders. */
  readonly folders: readonly string[];
  /** Where the entry point writes configuration files. */
  readonly confFolder: string;
}

/** A container of Docker Compose or Kubernetes. */
export interface Container {
  readonly image: string;
  /** The container's host names. */
  readonly names: readonly string[];
  readonly roles: readonly string[];
  /** The container's entry point followed by its command, as an argument list. */
  readonly command: readonly string[];
  /** The argument list of each command that this runs. `sh -c` can run several. */
  readonly commands?: readonly (readonly string[])[];
  readonly variables: ReadonlyMap<string, string>;
  /** The names of the configuration files that are mounted into the container. */
  readonly mounted: readonly string[];
}

/** A key that an image writes into a file when its container starts. */
export interface ImageKey {
  readonly file: string;
  readonly key: string;
  readonly value: string;
  /** The variable that the value comes from. Undefined for a default of the image. */
  readonly variable?: string | undefined;
  /** Whether it is an option on the daemon's command line. */
  readonly isArgument?: boolean;
  /** True if it has no `variable`, but is no default either: a start script's option or a list of pairs sets it. */
  readonly isExplicit?: boolean;
}

export interface RackedHost {
  readonly name: string;
  readonly rack: string;
  readonly address?: string;
}

/** The setting by which the masters learn the racks of hosts. */
export interface Topology {
  readonly key: string;
  /** The path of a program that prints the rack of the address in its argument. */
  readonly script?: string;
  /** The path of a table with the rack of each address. */
  readonly table?: string;
  /**
   * The configuration that disables the script. Set only for a script that a cluster manager installs even if no racks
   * were assigned.
   */
  readonly turnedOff?: Pick<MissingConf, 'conf' | 'without'>;
  /** The variables that the script gets. */
  readonly variables?: Readonly<Record<string, string>>;
}

export interface ImportHints {
  /** Hints for each role. Roles are assigned to hosts in this order. */
  readonly daemons?: Readonly<Record<string, DaemonHints>>;
  /** Matches keys whose values are hosts or ports. These values must not contain unresolved placeholders. */
  readonly addressKeys?: RegExp;
  /** The properties in which a daemon names its own host. `complete` adapts one host's values to the others. */
  readonly ownHostKeys?: readonly string[];
  /** Returns the keys that the common images derive from the variables of a container. */
  imageKeys?(container: Container): readonly ImageKey[];
  /** Returns the properties that the daemon's arguments set to values that only a shell could compute. */
  computedKeys?(container: Container): readonly string[];
  /** Returns what {@link imageKeys} has to assume about an image that it does not know. */
  imageAssumption?(container: Container): Assumption | undefined;
  imageLayout?(image: string): ImageLayout | undefined;
  /** Returns the data volumes that a well-known image declares. */
  imageVolumes?(image: string): readonly ImageVolume[] | undefined;
  /** File -> the names that it has if one host runs several daemons, such as `zoo1.cfg`. */
  readonly numberedFiles?: Readonly<Record<string, RegExp>>;
  /** The name that a distribution gives a file -> the file, such as `zookeeper.properties` -> `zoo.cfg`. */
  readonly otherNames?: Readonly<Record<string, string>>;
  /**
   * If this container variable holds Java options, returns the script that must set it in the simulation. `name` is the
   * variable's name in that script, if it differs.
   */
  javaOptions?(variable: string, image: string): { script: string; name?: string } | undefined;
  /**
   * Returns the files that the host's configuration refers to. Any that the source contains are installed at these
   * paths.
   */
  namedFiles?(host: HostPlan, source: ImportSource): readonly NamedFile[];
  /** Matches the folders of products that keep their own copies of the files, as clients. Any other copy is preferred. */
  readonly clientFolders?: RegExp;
  /** Matches the images whose start scripts {@link imageKeys} describes. */
  readonly stockImages?: RegExp;
  /** Whether a container's command or script ends with a program of its image that runs the daemon in the foreground. */
  endsInForeground?(image: string, script: string): boolean;
  /** Returns a start script without the commands whose effect {@link imageKeys} describes. */
  withoutKnownEdits?(script: string): string;
  /** The programs with which a start script starts a daemon, such as `zkServer.sh`. */
  readonly launchers?: readonly string[];
  /** Returns the environment variable that sets a key in this container, if its image supports such a variable. */
  variableFor?(container: Container, file: string, key: string): string | undefined;
  /** Translates a readiness probe that calls a well-known image's script into an equivalent command. */
  probeCommand?(command: string): string | undefined;
  /** Returns the keys of a `/conf` dump that apply only to the daemon that served it. */
  runtimeKeys?(
    keys: ReadonlyMap<string, string>,
    setByProgram: readonly string[],
  ): readonly string[];
  /** Returns the originally configured values of the properties that the running daemon has overwritten. */
  keysBeforeStart?(
    keys: ReadonlyMap<string, string>,
    setByProgram: readonly string[],
  ): readonly PublishedKey[];
  /** Returns the daemons that the keys of a running daemon name. */
  members?(host: HostPlan): readonly Member[];
  /** Reads the running server at a `zk://` address. */
  readServer?(address: DaemonAddress, ask: Ask): Promise<DaemonReport | NoAnswer>;
  /** Returns the racks of hosts, from the administrator's topology tables. */
  racks?(host: HostPlan, source: Pick<ImportSource, 'texts'>): readonly RackedHost[];
  /** Returns how this host's files configure racks. Undefined if they do not. */
  topology?(host: HostPlan): Topology | undefined;
  /** Returns a stand-in for the host's topology script or table, which maps addresses to the given racks. */
  rackStandIn?(host: HostPlan, racks: readonly RackedHost[]): Pick<MissingConf, 'conf' | 'without'>;
  /** Returns the cluster's name according to its configuration files, for report titles. */
  clusterName?(host: HostPlan): string | undefined;
  /** Returns a reason to skip this system, e.g. that it cannot be simulated or its files contain only defaults. */
  leftOut?(host: HostPlan, source: ImportSource): Statement | string | undefined;
  /** Returns an error message if the import must fail because any verdict would be based only on guesses. */
  refusal?(source: ImportSource): string | undefined;
  /** Returns the configuration that is still missing after all daemons are placed. */
  complete?(cluster: DraftCluster): readonly MissingConf[];
}
