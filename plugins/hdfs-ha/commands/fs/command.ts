/**
 * A command of the HDFS shell first looks up all its paths, and then works on them in order. An I/O
 * error with one path is printed and makes the exit code 1, but the command goes on. Wrong arguments
 * end the command with its usage.
 */

import type { System } from '../../../../core/plugin/index.ts';
import type { Text } from '../../../../core/plugin/internal.ts';
import { exceptionOf, type JavaException, type Logger } from '../../../hadoop-common/api.ts';
import type { FileStatus } from '../../protocols/client-protocol.ts';
import type { Arity, Parsed } from './command-format.ts';
import type { FileSystems } from './file-systems.ts';
import { PathData } from './path-data.ts';
import { notFound } from './path-exception.ts';

export interface ShellContext {
  readonly sys: System;
  readonly systems: FileSystems;
  readonly log: Logger;
  readonly user: string;
  /** `fs.trash.interval`; 0 disables the trash. */
  readonly trashIntervalMs: number;
  /** `-rm -safely` asks before it deletes more files than this; never if 0. */
  readonly safeFiles: number;
}

export interface FsCommand extends Partial<Arity> {
  /** Options without a value, and with one. */
  readonly flags?: readonly string[];
  readonly valued?: readonly string[];
  /** Options that have no effect here, each with the text of its caveat. */
  readonly ignored?: Readonly<Record<string, Text>>;
  /** For a command whose options do not simply come first. */
  parse?(words: readonly string[]): Parsed;
  /** @throws IllegalArgumentException for a wrong call */
  run(call: Call): unknown;
}

/** How an argument becomes paths: as a pattern, as it is, or on the local disk. */
type Reading = 'pattern' | 'plain' | 'local';

export type Visit = (item: PathData, status: FileStatus) => unknown;

export class Call {
  readonly sys: System;
  readonly args: readonly string[];
  exitCode = 0;

  /** @param name as it was called, without its dash */
  constructor(
    readonly context: ShellContext,
    readonly name: string,
    readonly line: Parsed,
  ) {
    this.sys = context.sys;
    this.args = line.args;
  }

  has(flag: string): boolean {
    return this.line.options.has(flag);
  }

  warn(text: string): void {
    this.sys.stderr.write(`${this.name}: ${text}\n`);
  }

  async each<T>(things: readonly T[], task: (thing: T) => unknown): Promise<void> {
    for (const thing of things) {
      const error = await exceptionOf(() => task(thing));
      if (!error) continue;
      if (endsCommand(error)) throw error;
      this.warn(error.message.split('\n')[0]!);
      this.exitCode = 1;
    }
  }

  /** A path without wildcards is returned even if it does not exist. */
  async find(words = this.args, reading: Reading = 'pattern'): Promise<PathData[]> {
    const { systems } = this.context;
    const items: PathData[] = [];
    await this.each(words, async (word) => {
      if (reading === 'plain') return items.push(await PathData.of(systems, word));
      if (reading === 'local') return items.push(await PathData.local(systems, word));
      const matches = await PathData.glob(systems, word);
      if (matches.length === 0) throw notFound(word);
      return items.push(...matches);
    });
    return items;
  }

  /** The paths must exist. With `isDeep`, also visits their descendants, parents first. */
  visit(items: readonly PathData[], visit: Visit, isDeep = false): Promise<void> {
    return this.each(items, async (item) => {
      if (!item.status) throw notFound(item.text);
      await visit(item, item.status);
      if (isDeep && item.isDirectory) await this.visit(await item.children(), visit, true);
    });
  }

  /** Finds and visits; below directories too if the call has `-R`. */
  async walk(words: readonly string[], visit: Visit, isDeep = this.has('R')): Promise<void> {
    await this.visit(await this.find(words), visit, isDeep);
  }

  argsOr(usual: string): readonly string[] {
    return this.args.length > 0 ? this.args : [usual];
  }
}

/** Whether it is one of Java's unchecked exceptions. Remote exceptions count as I/O errors. */
function endsCommand({ javaClass, remote }: JavaException): boolean {
  return !remote && /^java\.lang\.|IllegalArgumentException$/.test(javaClass);
}
