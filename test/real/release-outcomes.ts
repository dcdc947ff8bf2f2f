/** The real outcomes of shipped scenarios on releases other than the defaults, in `releases/PRODUCT/VERSION/`. */

import { basename, dirname, join, relative } from 'node:path';
import { globSync } from 'tinyglobby';
import type { ScenarioModel } from '../../core/scenario/model.ts';
import { readSaved, type SavedOutcome } from '../../features/compare/saved.ts';
import type { Entry } from '../support/selection.ts';

const FOLDER = 'test/real/releases';

export interface Release {
  readonly product: string;
  readonly version: string;
}

export interface ReleaseOutcome extends Release {
  /** The shipped scenario. */
  readonly file: string;
  readonly saved: SavedOutcome;
  /** Its key in `KNOWN_DIFFERENCES`. */
  readonly key: string;
}

/** An outcome lies beside its scenario, and the place beside a shipped one is for the default releases. */
export function filedUnder({ product, version }: Release, scenario: ScenarioModel): ScenarioModel {
  return { ...scenario, file: join(FOLDER, product, version, relative('clusters', scenario.file)) };
}

/** The product that a scenario is about: the highest layer of its cluster. */
export function productOf({ cluster: { plugins } }: ScenarioModel): string | undefined {
  if (plugins.includes('hbase')) return 'hbase';
  if (plugins.includes('hdfs-ha') || plugins.includes('yarn-ha')) return 'hadoop';
  return plugins.includes('zookeeper') && !plugins.includes('journalnode')
    ? 'zookeeper'
    : undefined;
}

export function releaseOutcomes(): ReleaseOutcome[] {
  return globSync('**/real/*.json', { cwd: FOLDER })
    .sort()
    .flatMap((path) => {
      const [product = '', version = '', ...folders] = path.split('/').slice(0, -2);
      const file = join('clusters', ...folders, `${basename(path, '.json')}.yaml`);
      return readSaved(join(FOLDER, path)).map((saved) => {
        const key = `${product} ${version}: ${saved.name}`;
        return { product, version, file, saved, key };
      });
    });
}

const PLUGINS_BY_PRODUCT: Readonly<Record<string, readonly string[]>> = {
  zookeeper: ['zookeeper'],
  hadoop: ['kerberos', 'hadoop-common', 'journalnode', 'hdfs-ha', 'yarn-ha', 'mapreduce'],
  hbase: ['hbase'],
};

/** What differs between the releases of a product is declared by its plugins. */
export function releaseEntry({ key, product, version, file }: ReleaseOutcome): Entry {
  const plugins = PLUGINS_BY_PRODUCT[product]!.map((plugin) => `plugins/${plugin}`);
  return { name: key, paths: [dirname(file), `${FOLDER}/${product}/${version}`, ...plugins] };
}
