/** The subcommands of a tool, from which its usage and its help are made. */

export interface CommandHelp {
  /** As the real tool prints it: `-rmdir [--ignore-fail-on-non-empty] <dir> ...`. */
  readonly synopsis: string;
  /** A one-line description in Quorate's own words. */
  readonly about: string;
}

export type HelpTable = ReadonlyMap<string, CommandHelp>;

/** Builds a help table from a map of synopsis to description, keyed by command name, such as `rmdir`. */
export function helpTable(lines: Readonly<Record<string, string>>): HelpTable {
  const entries = Object.entries(lines);
  return new Map(
    entries.map(([synopsis, about]) => [/\w+/.exec(synopsis)![0], { synopsis, about }]),
  );
}
