/** Declarations of configuration files in plugins. */

import type { Release } from '../../simulator/host/release.ts';
import type { HostPlan } from '../cluster-plan.ts';
import type { KeyFacts } from '../keys/key-facts.ts';
import type { Options, Type } from '../values/type.ts';

/** A JSON or YAML file, at `/etc/<plugin>/<name>` by default. */
export interface DocumentSpec {
  /** A JSON Schema, or its path relative to the plugin's directory. */
  readonly schema: string | Readonly<Record<string, unknown>>;
  /** The default contents. A map in the cluster file is merged into them. */
  readonly contents?: Readonly<Record<string, unknown>>;
  /** The file's path on each host. */
  readonly path?: string;
}

/**
 * A configuration file, declared in full, by its JSON Schema, or only by its properties. In the keys-only form, the file
 * name determines the format, the path is `/etc/<plugin>/<name>`, and each property's `from` function supplies its value.
 */
export type ConfigurationSpec = ConfigurationFile | DocumentSpec | Options;

/** A property's status in one release. */
export interface KeyInRelease {
  /** Whether the release has the property. */
  readonly exists: boolean;
  /** Its default in that release, if it differs from the modelled release. */
  readonly default?: string;
}

export interface ConfigurationFile {
  /** The file format. */
  readonly format: 'properties' | 'hadoop-xml' | 'document' | 'text';
  /** The path on a host. */
  readonly path: string;
  /** Maps each property (or a pattern such as `server.*`) to its type, default, unit and description. */
  readonly keys: Readonly<Record<string, Type<unknown>>>;
  /** Other files of this plugin that are loaded together with this file. Their properties are also valid here. */
  readonly readWith?: readonly string[];
  /** Maps deprecated properties to their current names. Deprecated properties cause a warning. */
  readonly renamed?: Readonly<Record<string, string>>;
  /** Properties that only long-retired releases read. They are reported as obsolete, and never as misspelt. */
  readonly obsolete?: readonly string[];
  /**
   * Returns the properties that the real software accepts (`*` is a wildcard). If this is set, undeclared properties cause a
   * warning.
   */
  readonly known?: () => readonly string[];
  /** Returns a property's default in the real software, even if the property is not declared. */
  defaultOf?(key: string): string | undefined;
  /**
   * Returns the properties whose existence or default in the versions under `software:` differs from what `known` and
   * `defaultOf` report.
   */
  inRelease?(versions?: Readonly<Record<string, string>>): ReadonlyMap<string, KeyInRelease>;
  /** Returns which roles read an undeclared property, and what changing it means. */
  factsOf?(key: string): KeyFacts;
  /**
   * For a properties file: returns how the programs interpret a value, if that differs from its apparent meaning. Such
   * a value causes a warning.
   */
  misread?(key: string, value: string, release?: Release): string | undefined;
  /**
   * Whether an unmodelled property may affect recovery on a real cluster. Reports list such properties. `value` is passed only for
   * properties that the real software recognises.
   */
  bearsOnRecovery?(key: string, value?: string): boolean;
  /**
   * Whether the programs or their scripts read this undeclared property or variable. If this method
   * exists, `quorate assess` drops the values of all other undeclared properties.
   */
  reads?(name: string): boolean;
  /** The default contents. The cluster's properties override them. */
  readonly base?: Readonly<Record<string, string>>;
  /** For the `document` format: the JSON Schema, or its path relative to the plugin's directory. */
  readonly schema?: DocumentSpec['schema'];
  /** For the `document` format: the default contents. */
  readonly contents?: DocumentSpec['contents'];
  /** If true, undeclared properties are errors. Otherwise they are ignored. */
  readonly closed?: boolean;
  /** Validates the file as a whole. Returns one sentence per problem. */
  check?(keys: ReadonlyMap<string, string>): readonly string[];
  /**
   * Returns the properties that list an ensemble's servers, and the file on this host that contains those properties. The number of
   * servers is limited.
   */
  ensemble?(conf: HostPlan['conf']): { readonly file: string; readonly keys: readonly string[] };
  /** Returns extra files that are derived from this file, such as `myid`, as a map from path to content. */
  beside?(host: HostPlan): Readonly<Record<string, string>>;
}
