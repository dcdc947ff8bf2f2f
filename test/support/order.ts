/**
 * Starts the slowest test files first, so that no core idles at the end. Without the times of an
 * earlier run, Vitest would sort by file size.
 */

import { BaseSequencer, type TestSpecification } from 'vitest/node';

const LONGEST = [
  'clusters/labs',
  'docs/your-cluster.long',
  'docs/guide.long',
  'docs/first-failover.long',
  'options/real.long',
  'rehearse/rehearse.long',
  'clusters/clusters.long',
  'compare/damages.long',
  'assess/verdicts.long',
  'package/package.long',
  'diagnosis/findings.long',
  'assess/hadoop.long',
  'explore/explore.long',
  'clusters/built-in-tuning.long',
  'watch/laws.long',
  'verdict/lasting-checks.long',
  'subcommands/subcommands.long',
  'wording/scrambled.long',
  'clusters/troubles.long',
  'apache/apache.long',
  'hadoop-common/key-readers.long',
  'hdfs-ha/observers.long',
  'rehearse/printed.long',
  'assess/account.long',
  'rehearse/pasted.long',
  'nemesis/seeds.long',
  'determinism/seeds.long',
  'zookeeper/nemesis-reconfig.long',
  'explore/own-service.long',
  'pool/misbehaving.long',
  'real/isolation.long',
  'options/node.long',
  'bad-values/tools.long',
];

/**
 * Playwright turns on Node's hooks for promises, which slow every later simulation in its process. So the
 * tests in a browser come last, and among them the slowest first.
 */
const IN_BROWSER = [
  'page/page.long',
  'page/lesson.long',
  'engine/engine.long',
  'course/course.long',
  'page/layout.long',
  'page/report.long',
  'ui/entry-points.long',
  'serve/hadoop-pages.long',
];

const OTHERS = '*';
const ORDER = [...LONGEST, OTHERS, ...IN_BROWSER];

export class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    return sorted.toSorted((a, b) => rankOf(a) - rankOf(b));
  }
}

function rankOf({ moduleId }: TestSpecification): number {
  return ORDER.indexOf(ORDER.find((name) => moduleId.endsWith(`/${name}.test.ts`)) ?? OTHERS);
}
