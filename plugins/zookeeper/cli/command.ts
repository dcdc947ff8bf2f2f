/** A command of zkCli.sh: its help line, its options, and its action. */

import type { CommandLine, CommandSyntax } from '../../../core/java/index.ts';
import type { OutputStream, System, ZooKeeper } from '../platform.ts';

export interface CliContext {
  readonly sys: System;
  readonly zk: ZooKeeper;
  readonly out: OutputStream;
  readonly err: OutputStream;
  /** Values that commands keep between runs, by command name. */
  readonly kept: Map<string, string>;
}

export interface CliCommand extends Partial<Omit<CommandSyntax, 'parser'>> {
  readonly name: string;
  /** Printed after the name in the help, and when there are too few words. */
  readonly usage: string;
  /** Minimum number of words, including the command's name. Fewer print the usage. */
  readonly arity: number;
  /** The old form `name path [watch]`, where `-w` now replaces the third word. */
  readonly deprecated?: { readonly old: string; readonly now: string; readonly watch: boolean };
  run(context: CliContext, options: CommandLine): Promise<void>;
}

/** The path is the word after the name. */
export function pathArgument(options: CommandLine): string {
  return options.args[1] ?? '';
}
