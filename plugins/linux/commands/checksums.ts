/** md5sum, sha1sum and sha256sum: print the checksums of files, or compare them with a list. */

import { createHash } from 'node:crypto';
import type { System } from '../../../core/plugin/index.ts';
import { type Command, command } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { forEachPath, linesOf, orStdin, readBytes, readText } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';

interface ChecksumTool {
  readonly name: string;
  readonly algorithm: string;
  /** The length of a checksum in hexadecimal digits. */
  readonly digits: number;
}

/** How many lines of a checksum list had each outcome. */
type LineCounts = Record<'malformed' | 'unreadable' | 'different' | 'good', number>;

const WARNINGS = [
  ['malformed', 'line is improperly formatted', 'lines are improperly formatted'],
  ['unreadable', 'listed file could not be read', 'listed files could not be read'],
  ['different', 'computed checksum did NOT match', 'computed checksums did NOT match'],
] as const;

function checksumCommand(tool: ChecksumTool): Command {
  const { name, algorithm } = tool;

  return command({
    name,
    summary: `Prints or checks ${algorithm.toUpperCase()} checksums`,
    usage: `${name} [-b] [-c [--quiet] [--status] [--ignore-missing]] [FILE]...`,
    options: {
      flags: 'bct',
      long: {
        check: 'c',
        binary: 'b',
        text: 't',
        quiet: 'q',
        status: 's',
        'ignore-missing': 'm',
      },
    },
    async main(sys, options) {
      const modeMark = options.has('b') ? '*' : ' ';
      const failure = (path: string) => `${name}: ${path}`;

      let code = 0;
      const failed = await forEachPath(sys, orStdin(options.operands), failure, async (path) => {
        if (options.has('c')) code = (await verifyList(sys, tool, options, path)) || code;
        else sys.print(`${await checksumOf(sys, algorithm, path)} ${modeMark}${path}`);
      });
      return failed || code;
    },
  });
}

async function checksumOf(sys: System, algorithm: string, path: string): Promise<string> {
  const bytes = await readBytes(sys, path);
  return createHash(algorithm).update(bytes).digest('hex');
}

/** Compares the files that `list` names with their checksums. @returns the exit code */
async function verifyList(
  sys: System,
  { name, algorithm, digits }: ChecksumTool,
  options: Options,
  list: string,
): Promise<number> {
  const isVerbose = !options.has('s');
  const ignoresMissing = options.has('m');
  const checksumLine = new RegExp(`^([\\da-f]{${digits}}) [ *](.+)$`, 'i');

  const counts: LineCounts = { malformed: 0, unreadable: 0, different: 0, good: 0 };
  for (const line of linesOf(await readText(sys, list))) {
    const [, expected, path = ''] = checksumLine.exec(line) ?? [];
    if (expected === undefined) {
      counts.malformed += 1;
      continue;
    }

    try {
      const isSame = (await checksumOf(sys, algorithm, path)) === expected.toLowerCase();
      counts[isSame ? 'good' : 'different'] += 1;
      if (isVerbose) printOutcome(sys, options, path, isSame);
    } catch (error) {
      const reason = strerror(error);
      if (ignoresMissing && reason === 'No such file or directory') continue;
      counts.unreadable += 1;
      sys.stderr.write(`${name}: ${path}: ${reason}\n`);
      if (isVerbose) sys.print(`${path}: FAILED open or read`);
    }
  }

  const compared = counts.good + counts.different;
  if (compared + counts.unreadable === 0 && !ignoresMissing) {
    return sys.fail(1, `${name}: ${list}: no properly formatted checksum lines found`);
  }

  if (isVerbose) printWarnings(sys, name, counts);
  if (compared === 0 && ignoresMissing)
    return sys.fail(1, `${name}: ${list}: no file was verified`);
  return Number(counts.unreadable + counts.different > 0);
}

function printOutcome(sys: System, options: Options, path: string, isSame: boolean): void {
  if (!isSame) sys.print(`${path}: FAILED`);
  else if (!options.has('q')) sys.print(`${path}: OK`);
}

function printWarnings(sys: System, name: string, counts: LineCounts): void {
  for (const [outcome, singular, plural] of WARNINGS) {
    const count = counts[outcome];
    if (count === 0) continue;
    sys.stderr.write(`${name}: WARNING: ${count} ${count === 1 ? singular : plural}\n`);
  }
}

export const md5sum = checksumCommand({ name: 'md5sum', algorithm: 'md5', digits: 32 });
export const sha1sum = checksumCommand({ name: 'sha1sum', algorithm: 'sha1', digits: 40 });
export const sha256sum = checksumCommand({ name: 'sha256sum', algorithm: 'sha256', digits: 64 });
