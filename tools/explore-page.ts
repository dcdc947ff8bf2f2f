/** docs/explore.md: written by hand, but for the keys of `nemesis` and the figures of `npm run blind`. */

import { readFileSync } from 'node:fs';
import { NEMESIS } from '../core/scenario/nemesis.ts';
import { MUTANTS as OF_ZOOKEEPER } from '../core/zookeeper/mutants.ts';
import { HA_MUTANTS } from '../plugins/hadoop-common/ha/mutants.ts';
import { MUTANTS as OF_HBASE } from '../plugins/hbase/mutants.ts';
import { MUTANTS as OF_HDFS } from '../plugins/hdfs-ha/mutants.ts';
import { MUTANTS as OF_JOURNALS } from '../plugins/journalnode/mutants.ts';
import { MUTANTS as OF_YARN } from '../plugins/yarn-ha/mutants.ts';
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

interface Hunt {
  readonly storms: number;
  readonly together: boolean;
  /** Error -> the number of the storm. */
  readonly found: Readonly<Record<string, number>>;
}

const WAYS = ['guided', 'unguided'] as const;

export type BlindFigures = Readonly<Record<string, Partial<Record<(typeof WAYS)[number], Hunt>>>>;

function bugsOf(system: string): string[] {
  return Object.keys(BUGS).filter((name) => SYSTEMS[system]!.bugs?.test(name));
}

/** The names of the hooks. */
export function errorsOf(system: string): string[] {
  const bugs = bugsOf(system).map((name) => name.toLowerCase());
  return [...new Set([...bugs, ...Object.keys(SYSTEMS[system]!.errors)])];
}

export function explorePage(): string {
  const figures = JSON.parse(readFileSync(BLIND_FIGURES, 'utf8')) as BlindFigures;
  const rows = Object.entries(SYSTEMS).flatMap(([system, { name }]) => {
    const row = (title: string, cell: (hunt: Hunt) => string) => [
      title,
      ...WAYS.map((way) => figures[system]?.[way]).map((hunt) =>
        hunt ? cell(hunt) : 'not played',
      ),
    ];
    const errors = errorsOf(system).slice(bugsOf(system).length);
    const ofErrors = ({ found, storms }: Hunt) => {
      const numbers = errors.flatMap((one) => found[one] ?? []);
      return `${numbers.length} in ${storms} storms; the last in storm ${Math.max(0, ...numbers)}`;
    };
    return [
      ...bugsOf(system).map((bug) =>
        row(bug, ({ found, storms }) => `${found[bug.toLowerCase()] ?? `not in ${storms}`}`),
      ),
      row(`${errors.length} deliberate errors of ${name}`, ofErrors),
    ];
  });
  return filledIn('docs/explore.md', {
    nemesis: optionList(NEMESIS),
    blind: table(['Storms until found', 'Guided', 'Unguided'], rows),
  });
}
