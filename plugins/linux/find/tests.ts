/** The tests of find that take an argument, such as `-name` and `-mtime`. */

import type { System } from '../../../core/plugin/index.ts';
import { changeTimeOf } from '../../../core/plugin/internal.ts';
import { DAY_MS, MINUTE_MS } from '../date/calendar.ts';
import { CommandError, NotModelled } from '../lib/errors.ts';
import { statOf } from '../lib/files.ts';
import { compilePattern, patternChars } from '../lib/glob.ts';
import { baseName } from '../lib/paths.ts';
import type { WalkEntry } from '../lib/walk.ts';

type Test = (entry: WalkEntry) => boolean;

const SIZE_UNITS: Readonly<Record<string, number>> = {
  '': 512,
  b: 512,
  c: 1,
  k: 2 ** 10,
  M: 2 ** 20,
  G: 2 ** 30,
};

export const TESTS: Readonly<Record<string, (argument: string, sys: System) => Test>> = {
  '-name': (pattern) => nameTest(pattern, baseName),
  '-iname': (pattern) => nameTest(pattern, baseName, 'isu'),
  '-path': (pattern) => nameTest(pattern, (name) => name),
  '-type': typeTest,
  '-size': sizeTest,
  '-newer': newerTest,
  '-mtime': (days, sys) => ageTest(days, DAY_MS, sys, modifiedTime),
  '-mmin': (minutes, sys) => ageTest(minutes, MINUTE_MS, sys, modifiedTime),
  '-ctime': (days, sys) => ageTest(days, DAY_MS, sys, changedTime),
  '-cmin': (minutes, sys) => ageTest(minutes, MINUTE_MS, sys, changedTime),
};

function nameTest(text: string, partOf: (name: string) => string, flags?: string): Test {
  const pattern = compilePattern(patternChars(text, false));
  const regex = flags ? new RegExp(pattern.source, flags) : pattern;
  return ({ name }) => regex.test(partOf(name));
}

function typeTest(kind: string): Test {
  if (!/^[fdl]$/.test(kind)) throw new NotModelled(`-type ${kind}`);
  return ({ stat }) => stat.kind[0] === kind;
}

/** The size is rounded up to whole units, so `-size -1M` matches only empty files. */
function sizeTest(text: string): Test {
  const [, sign, digits, unit] = /^([+-]?)(\d+)([bckMG]?)$/.exec(text) ?? [];
  if (unit === undefined) throw new NotModelled(`-size ${text}`);

  const wanted = sign === '' ? 0 : Number(`${sign}1`);
  return ({ stat }) =>
    Math.sign(Math.ceil(stat.size / SIZE_UNITS[unit]!) - Number(digits)) === wanted;
}

function newerTest(file: string, sys: System): Test {
  const reference = statOf(sys, file);
  if (!reference) throw new CommandError(`‘${file}’: No such file or directory`);
  return ({ stat }) => stat.modifiedMs > reference.modifiedMs;
}

function modifiedTime({ stat }: WalkEntry): number {
  return stat.modifiedMs;
}

function changedTime({ path, stat }: WalkEntry, sys: System): number {
  return stat.kind === 'link' ? stat.modifiedMs : changeTimeOf(sys, path);
}

/** Days are rounded down and minutes up: `-mtime +1` needs two full days, and `-mmin +1` just over one minute. */
function ageTest(text: string, unitMs: number, sys: System, timeOf: typeof changedTime): Test {
  const [, sign, digits] = /^([+-]?)(\d+)$/.exec(text) ?? [];
  if (digits === undefined) throw new NotModelled(`the age ‘${text}’`);

  const nowMs = sys.clock.wall();
  const limitMs = Number(digits) * unitMs;
  const oldestMs = unitMs === DAY_MS ? limitMs + DAY_MS : limitMs;
  return (entry) => {
    const ageMs = nowMs - timeOf(entry, sys);
    if (sign === '-') return ageMs < limitMs;
    if (sign === '+') return ageMs >= oldestMs;
    return ageMs >= oldestMs - unitMs && ageMs < oldestMs;
  };
}
