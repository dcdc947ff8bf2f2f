/** The subcommands of a tool, from which its usage and its help are made. */

export interface CommandHelp {
  /** As the real tool prints it: `-rmdir [--ignore-fail-on-non-empty] <dir> ...`. */
  readonly synopsis: string;
  /** One line of ours. */
  readonly about: string;
}

export type HelpTable = ReadonlyMap<string, CommandHelp>;

/** Takes the lines by their synopses, and returns them by the first word of those: `rmdir`. */
export function helpTable(lines: Readonly<Record<string, string>>): HelpTable {
  const entries = Object.entries(lines);
  return new Map(
    entries.map(([synopsis, about]) => [/\w+/.exec(synopsis)![0], { synopsis, about }]),
  );
}
