/** md5sum, sha1sum and sha256sum: print the checksums of files, or compare them with a list. */

import { createHash } from 'node:crypto';
import type { System } from '../../../core/plugin/index.ts';
import { type Command, command } from '../lib/command.ts';
import { strerror } from '../lib/errors.ts';
import { forEachPath, linesOf, orStdin, readBytes, readText } from '../lib/files.ts';
import type { Options } from '../lib/options.ts';

function checksum(name: string, algorithm: string, digits: number): Command {
  const sumOf = async (sys: System, path: string) => {
    const bytes = await readBytes(sys, path);
    return createHash(algorithm).update(bytes).digest('hex');
  };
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
      let code = 0;
      const failure = (path: string) => `${name}: ${path}`;
      const failed = await forEachPath(sys, orStdin(options.operands), failure, async (path) => {
        if (options.has('c')) code = (await check(sys, options, path)) || code;
        else sys.print(`${await sumOf(sys, path)} ${options.has('b') ? '*' : ' '}${path}`);
      });
      return failed || code;
    },
  });

  async function check(sys: System, options: Options, list: string) {
    const isVerbose = !options.has('s');
    const count = { malformed: 0, unreadable: 0, different: 0, good: 0 };
    const line = new RegExp(`^([\\da-f]{${digits}}) [ *](.+)$`, 'i');
    for (const each of linesOf(await readText(sys, list))) {
      const [, expected, path = ''] = line.exec(each) ?? [];
      if (expected === undefined) {
        count.malformed += 1;
        continue;
      }

      try {
        const isSame = (await sumOf(sys, path)) === expected.toLowerCase();
        count[isSame ? 'good' : 'different'] += 1;
        if (isVerbose && !(isSame && options.has('q'))) {
          sys.print(`${path}: ${isSame ? 'OK' : 'FAILED'}`);
        }
      } catch (error) {
        const reason = strerror(error);
        if (options.has('m') && reason === 'No such file or directory') continue;
        count.unreadable += 1;
        sys.stderr.write(`${name}: ${path}: ${reason}\n`);
        if (isVerbose) sys.print(`${path}: FAILED open or read`);
      }
    }

    const { malformed, unreadable, different, good } = count;
    if (good + different + unreadable === 0 && !options.has('m')) {
      return sys.fail(1, `${name}: ${list}: no properly formatted checksum lines found`);
    }

    const warn = (number: number, singular: string, plural: string) => {
      if (number === 0 || !isVerbose) return;
      sys.stderr.write(`${name}: WARNING: ${number} ${number === 1 ? singular : plural}\n`);
    };

    warn(malformed, 'line is improperly formatted', 'lines are improperly formatted');
    warn(unreadable, 'listed file could not be read', 'listed files could not be read');
    warn(different, 'computed checksum did NOT match', 'computed checksums did NOT match');

    if (good + different === 0 && options.has('m')) {
      return sys.fail(1, `${name}: ${list}: no file was verified`);
    }
    return Number(unreadable + different > 0);
  }
}

export const md5sum = checksum('md5sum', 'md5', 32);
export const sha1sum = checksum('sha1sum', 'sha1', 40);
export const sha256sum = checksum('sha256sum', 'sha256', 64);
