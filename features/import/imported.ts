/** The result of an import. */

import type { Assumption } from '../../core/plugin/declarations/assumption.ts';
import type { HostPlan, PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { Statement } from '../../core/plugin/declarations/statement.ts';
import type { Span } from '../../core/plugin/values/source.ts';
import type { ClusterModel } from '../../core/scenario/cluster-model.ts';
import type { ConfEdit } from '../../core/stdlib/formats/conf-edit.ts';
import type { Pod } from './pods.ts';

export const CLUSTER_FILE = 'cluster.yaml';

export interface ImportedCluster {
  /** The path or the URLs of the source, without credentials. */
  readonly path: string;
  /** The kind of source, for messages: "a folder of configuration files". */
  readonly source: string;
  /** The absolute path of the folder that `files` belong in. It need not exist. */
  readonly into: string;
  /** The generated files, keyed by path relative to `into`: `cluster.yaml` and those extracted from the source. */
  readonly files: ReadonlyMap<string, string>;
  /** The result of loading `cluster.yaml`. */
  readonly plan: ClusterModel;
  /** The plugins that `cluster.yaml` names. */
  readonly plugins: readonly PluginDefinition[];
  readonly hosts: readonly ImportedHost[];
  /** Host name -> pod. Empty unless the source is Kubernetes or Compose. */
  readonly pods: ReadonlyMap<string, Pod>;
  /** Like `pods`, for these hosts of a project that corrects the import. */
  correctedPods(hosts: readonly HostPlan[]): ReadonlyMap<string, Pod>;
  /** The host for workloads. It has no daemons, unless the cluster has only one host. */
  readonly client: string;
  /** Sentences on what the source omits or Quorate does not model, and what is used instead. */
  readonly assumptions: readonly string[];
  /** The same assumptions, each with the verdicts that it can affect. */
  readonly assumed: readonly Assumption[];
  /** What the import did not check or apply. These affect no verdict. */
  readonly remarks: readonly Remark[];
  /** The numbers, places and keys that were guessed. */
  readonly guesses: readonly Guess[];
  /** Every file of the source, sorted by path. */
  readonly sourceFiles: readonly SourceFile[];
  /** The absolute paths of those that were used. */
  readonly usedPaths: readonly string[];
  /** The texts of the source's files, by their paths from its folder. They may contain secrets. */
  sourceTexts(): ReadonlyMap<string, string>;
  /** Commands that save the pages of a running cluster. Empty unless one could not be read. */
  readonly saveCommands: readonly string[];
  /** Maps a location in `files` to the user's files. Undefined for an assumed value. */
  placeInSource(at: Span): Span | undefined;
  /** Whether a location in `files` is a value that the import chose itself. */
  isAtStandIn(at: Span): boolean;
  /** Whether it is any value that the source does not have in these words. */
  isComposed(at: Span): boolean;
  /** Applies the edits to in-memory copies of the user's files. Writes nothing to disk. */
  patch(edits: readonly ConfEdit[]): Patch;
}

export interface Remark extends Statement {
  /** If set, `run` repeats the remark under this label. */
  readonly summary?: string;
}

export interface IdentifiedAssumption {
  /** The identifier for `settled`. */
  readonly id: string;
  readonly text: string;
}

export interface SourceFile {
  /** From the folder of the source. That of a skipped folder ends with `/`. */
  readonly path: string;
  /**
   * `other-version`: another file of its name is used. `left-out`: a configuration file that no simulated host gets.
   * `unread`: nothing in the simulation reads it.
   */
  readonly use: 'used' | 'other-version' | 'left-out' | 'unread' | 'empty' | 'skipped';
}

export interface ImportedHost {
  readonly name: string;
  readonly rack?: string;
  readonly site?: string;
  /** True if the importer added this host as a guess, rather than finding it in the source. */
  readonly isGuessed: boolean;
  readonly daemons: readonly { readonly role: string; readonly isGuessed: boolean }[];
}

/** A fact that is missing from the source, so the importer guessed it. */
export interface Guess {
  /**
   * What was guessed. `hosts`: the number of hosts in a group. `place`: the hosts of a daemon, and thus its
   * number of instances, unless `isCounted`. `keys`: configuration values, such as an address.
   */
  readonly kind: 'hosts' | 'place' | 'keys';
  /** True if the number of instances is known, and only their hosts are not. */
  readonly isCounted?: boolean;
  /** The daemons whose failure may have another outcome if the guess is wrong. */
  readonly roles: readonly string[];
  readonly hosts: readonly string[];
  readonly keys: readonly { readonly file: string; readonly key: string }[];
  /** The input that would make the guess unnecessary, as a phrase to follow "Provide", such as "the file `workers`". */
  readonly supply: string;
}

export interface Patch {
  readonly files: readonly ChangedFile[];
  /** Edits that cannot be made in the source, each with the reason. */
  readonly rejected: readonly { readonly edit: ConfEdit; readonly why: string }[];
}

export interface ChangedFile {
  /** The file's absolute path. */
  readonly path: string;
  /** The original text. Empty for a new file. */
  readonly before: string;
  readonly after: string;
}
