/** The subcommands of a tool, from which its usage and its help are made. */

export interface CommandHelp {
  /** As the real tool prints it: `-rmdir [--ignore-fail-on-non-empty] <dir> ...`. */
  readonly synopsis: string;
  /** A one-line description in Quorate's own words. */
  readonly about: string;
}

export type HelpTable = ReadonlyMap<string, CommandHelp>;

/** Converts synopsis -> description to a table by command name, which is the first word: `rmdir`. */
export function helpTable(lines: Readonly<Record<string, string>>): HelpTable {
  const entries = Object.entries(lines);
  return new Map(
    entries.map(([synopsis, about]) => [/\w+/.exec(synopsis)![0], { synopsis, about }]),
  );
}
