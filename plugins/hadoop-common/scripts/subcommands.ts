/** Subcommands of a script. Each runs the simulated program named like its Java class. */

export type SubcommandKind = 'admin' | 'client' | 'daemon';

export interface Subcommand {
  /** The description in the help text. Undefined if the subcommand is not modelled. */
  readonly about: string | undefined;
  readonly kind: SubcommandKind;
  /** Fully qualified name; undefined when the script itself handles the subcommand. */
  readonly javaClass?: string;
  /** `HADOOP_SUBCMD_SUPPORTDAEMONIZATION`: supports `--daemon` and has a pid file. */
  readonly daemon?: true;
  /** The class gets the name of the subcommand as its first argument. */
  readonly passesName?: true;
  /** What the script prints if there are no arguments. */
  readonly usage?: string;
}

/** Subcommands keyed by their spelling in the help text, such as `app|application` or `jar <jar>`. */
export type Subcommands = Readonly<Record<string, Subcommand>>;

export function findSubcommand(subcommands: Subcommands, name: string): Subcommand | undefined {
  const entry = Object.entries(subcommands).find(([names]) =>
    names.replace(/ .*/, '').split('|').includes(name),
  );
  return entry?.[1];
}

export const subcommand = {
  admin: (javaClass: string, about?: string): Subcommand => ({ about, kind: 'admin', javaClass }),
  client: (javaClass: string, about?: string): Subcommand => ({ about, kind: 'client', javaClass }),
  daemon: (javaClass: string, about?: string): Subcommand => ({
    about,
    kind: 'daemon',
    javaClass,
    daemon: true,
  }),
};

/** The subcommands that every script has. */
export const COMMON_SUBCOMMANDS: Subcommands = {
  classpath: { kind: 'client', about: 'show the class path' },
  envvars: { kind: 'client', about: 'show the variables that the script has set' },
  version: subcommand.client('org.apache.hadoop.util.VersionInfo', 'show the version'),
};

/** Returns the name of the simulated program for a Java class, which is the class name without its package. */
export function programOf(javaClass: string): string {
  return javaClass.slice(javaClass.lastIndexOf('.') + 1);
}
