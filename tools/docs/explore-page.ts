/** Fills in the keys of `nemesis` in docs/explore.md, and makes the tables of `npm run blind`. */

import { readFileSync } from 'node:fs';
import { NEMESIS_OPTIONS } from '../../core/scenario/nemesis.ts';
import { MUTANTS as OF_ZOOKEEPER } from '../../core/zookeeper/mutants.ts';
import { HA_MUTANTS } from '../../plugins/hadoop-common/ha/mutants.ts';
import { MUTANTS as OF_HBASE } from '../../plugins/hbase/mutants.ts';
import { MUTANTS as OF_HDFS } from '../../plugins/hdfs-ha/mutants.ts';
import { MUTANTS as OF_JOURNALS } from '../../plugins/journalnode/mutants.ts';
import { MUTANTS as OF_YARN } from '../../plugins/yarn-ha/mutants.ts';
import { BUGS } from './historical-bugs-page.ts';
import { filledIn, optionList, table } from './markdown.ts';

export const BLIND_FIGURES = 'bench/blind.json';

/** By the name of the file in clusters/explored. `bugs` matches the names of its historical ones. */
export const SYSTEMS: Readonly<Record<string, { name: string; bugs?: RegExp; errors: object }>> = {
  zookeeper: { name: 'ZooKeeper', errors: OF_ZOOKEEPER },
  hdfs: { name: 'HDFS', bugs: /^H[AD]/, errors: { ...HA_MUTANTS, ...OF_HDFS, ...OF_JOURNALS } },
  yarn: { name: 'YARN', bugs: /^YARN/, errors: OF_YARN },
  hbase: { name: 'HBase', bugs: /^HBASE/, errors: OF_HBASE },
};

export interface Hunt {
  /** The storms until the error was found, or all storms if it was not. */
  readonly storms: number;
  /** Other errors were on in the same storms. */
  readonly together: boolean;
  /** Only the storms with this text were run. */
  readonly with?: string | undefined;
  /** The symptom. */
  readonly found?: string;
}

const WAYS = ['guided', 'unguided'] as const;

export const UNSYNCED_AIM = { storms: 20, seeds: 10 };

/** By the name of the error. `unsynced` has the storms that each seed needed for the bug of the Node store. */
export type BlindFigures = Partial<
  Record<(typeof WAYS)[number], Readonly<Record<string, Hunt>>>
> & {
  readonly unsynced: Readonly<Record<number, number | null>>;
};

/** The names of the hooks of historical bugs. */
export function bugsOf(system: string): string[] {
  const own = Object.keys(BUGS).filter((name) => SYSTEMS[system]!.bugs?.test(name));
  return own.map((name) => name.toLowerCase());
}

/** The names of the hooks of deliberate errors. */
export function errorsOf(system: string): string[] {
  return Object.keys(SYSTEMS[system]!.errors).filter((name) => !bugsOf(system).includes(name));
}

export function explorePage(): string {
  return filledIn('docs/explore.md', { nemesis: optionList(NEMESIS_OPTIONS) });
}

export function blindTables(): Record<string, string> {
  const figures = JSON.parse(readFileSync(BLIND_FIGURES, 'utf8')) as BlindFigures;
  const cells = (errors: readonly string[], cell: (hunts: Hunt[]) => string) =>
    WAYS.map((way) => {
      const hunts = errors.flatMap((error) => figures[way]?.[error] ?? []);
      return hunts.length < errors.length ? 'not played' : cell(hunts);
    });
  const bugs = Object.keys(SYSTEMS).flatMap(bugsOf);
  const ofBugs = bugs.map((bug) => [
    bug.toUpperCase(),
    ...cells([bug], ([hunt]) => untilFound(hunt!)),
    figures.guided?.[bug]?.found ?? figures.unguided?.[bug]?.found ?? '',
  ]);
  const sums = cells(bugs, (hunts) => `**${hunts.filter(({ found }) => found).length}**`);
  const ofErrors = Object.entries(SYSTEMS).map(([system, { name }]) => [
    `${errorsOf(system).length} of ${name}`,
    ...cells(errorsOf(system), sumOf),
  ]);
  return {
    blind: table(
      ['Storms until found', 'Guided', 'Unguided', 'Symptom'],
      [...ofBugs, [`**Found, of ${bugs.length}**`, ...sums, '']],
    ),
    unsynced: table(
      ['Seed', ...Object.keys(figures.unsynced)],
      [
        [
          'Storms until found',
          ...Object.values(figures.unsynced).map(
            (storms) => `${storms ?? `not in ${UNSYNCED_AIM.storms}`}`,
          ),
        ],
      ],
    ),
    errors: table(['Deliberate errors', 'Guided', 'Unguided'], ofErrors),
  };
}

function untilFound({ storms, together, with: text, found }: Hunt): string {
  return `${found ? '' : 'not in '}${storms}${together ? ' †' : ''}${text ? ' ‡' : ''}`;
}

function sumOf(hunts: readonly Hunt[]): string {
  const [finds, misses] = [true, false].map((isFound) =>
    hunts.flatMap(({ storms, found }) => (Boolean(found) === isFound ? storms : [])),
  ) as [number[], number[]];
  const rest = misses.length > 0 ? `, the others not in ${Math.min(...misses)}` : '';
  const mark = hunts.some(({ together }) => together) ? ' †' : '';
  return `${finds.length} by storm ${Math.max(0, ...finds)}${rest}${mark}`;
}
