/** docs/reference/releases.md: the covered releases, and what differs in each, from the tables of the plugins. */

import { english } from '../../core/base/errors/message.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import {
  allDifferences,
  declaredProducts,
  type ReleaseDifference,
  releaseLine,
} from '../../core/plugin/declarations/releases.ts';
import { asSentence } from '../../core/scenario/schema/words.ts';
import { KNOWN_BUGS } from '../../core/zookeeper/known-bugs.ts';
import { RECORDED } from '../../plugins/hadoop-common/conf/key-differences.ts';
import hadoopCommon from '../../plugins/hadoop-common/index.ts';
import hbase from '../../plugins/hbase/index.ts';
import { BUNDLED_HADOOP } from '../../plugins/hbase/releases.ts';
import hdfs from '../../plugins/hdfs-ha/index.ts';
import journalnode from '../../plugins/journalnode/index.ts';
import mapreduce from '../../plugins/mapreduce/index.ts';
import yarn from '../../plugins/yarn-ha/index.ts';
import zookeeper from '../../plugins/zookeeper/index.ts';
import { ADDED_KEYS_SOURCE } from '../../plugins/zookeeper/old-releases.ts';
import { describeConfirmation } from './confirmed-lines.ts';
import { BUGS } from './historical-bugs-page.ts';
import { code, filledIn, mergeRows, table } from './markdown.ts';

const PLUGINS = [
  hadoopCommon,
  journalnode,
  hdfs,
  yarn,
  mapreduce,
  zookeeper,
  hbase,
] as PluginDefinition[];

/** A name such as `rolls-when-idle`, which only the source code uses. Issue numbers and titles are for readers. */
const INTERNAL_NAME = /^[a-z]+(?:-[a-z\d.]+)+$/;

export function releasesPage(): string {
  const lines = declaredProducts(PLUGINS).flatMap(({ name, covered }) =>
    covered.map((version) => {
      const line = releaseLine(version);
      return [code(name), line, version, describeConfirmation(name, line)];
    }),
  );
  const products = declaredProducts(PLUGINS).map((product) => [
    code(product.name),
    product.modelled,
    product.minimumJava
      .toReversed()
      .map(([since, java]) => `${java} since ${since}`)
      .join(', '),
  ]);
  const differences = PLUGINS.flatMap(({ releases }) =>
    allDifferences(releases!)
      .filter(isWorthListing)
      .map((difference) => [
        `${releases!.product.title} ${rangeOf(difference)}`,
        describe(difference),
      ]),
  );
  const bugs = Object.values(KNOWN_BUGS).map(({ bug, affects, what }) => [
    code(bug),
    rangeOf(affects) || 'all',
    asSentence(english(what)),
  ]);
  const bundles = BUNDLED_HADOOP.toReversed().map((pair) => [...pair]);
  return filledIn('docs/reference/releases.md', {
    products: table(['Product', 'Default release', 'Minimum Java'], products),
    lines: table(['Product', 'Line', 'Read from', 'Confirmed on the real software'], lines),
    differences: table(
      ['Releases', 'Difference'],
      mergeRows(mergeRows(differences, 0, '<br>'), 1, '<br>'),
    ),
    bugs: table(['Bug', 'Releases', 'The real server'], bugs),
    bundles: table(['From HBase', 'Hadoop client'], bundles),
  });
}

/** A run already warns about a property that its release lacks, and most bugs have their own tables. */
function isWorthListing(difference: ReleaseDifference): boolean {
  if ('fixedBug' in difference)
    return (
      !(difference.fixedBug in BUGS) &&
      !Object.values(KNOWN_BUGS).some(({ bug }) => bug === difference.fixedBug)
    );
  if (difference.source === ADDED_KEYS_SOURCE) return false;
  if (difference.source !== RECORDED || !('key' in difference)) return true;
  return Boolean(difference.default) && !difference.isMissing;
}

function rangeOf({
  since,
  before,
  except = [],
}: Pick<ReleaseDifference, 'since' | 'before' | 'except'>): string {
  const range = [since && `≥ ${since}`, before && `< ${before}`].filter(Boolean).join(' and ');
  if (except.length === 0) return range;
  return `${range} (except ${except.map(rangeOf).join('; ')})`.trimStart();
}

function describe(difference: ReleaseDifference): string {
  if ('behaviour' in difference) {
    const label = INTERNAL_NAME.test(difference.behaviour) ? '' : `${difference.behaviour}: `;
    return label + asSentence(difference.about);
  }
  if ('fixedBug' in difference) return `${difference.fixedBug} is fixed, so runs do not report it.`;
  if ('notModelled' in difference)
    return `${asSentence(difference.notModelled)} Not modelled: verdicts that depend on it are unknown.`;
  if ('keysWithoutUnit' in difference)
    return `A unit is rejected in ${difference.keysWithoutUnit.map((key) => code(key)).join(', ')}.`;
  if ('renamedKey' in difference)
    return `${code(difference.renamedKey)} is named ${code(difference.formerName)}.`;
  if (!difference.default) return `${code(difference.key)} does not exist.`;
  const [key, value] = [code(difference.key), code(difference.default)];
  return difference.isMissing
    ? `${key} does not exist, and is simulated as ${value}.`
    : `${key} defaults to ${value}.`;
}
