/** A verdict calls a release line confirmed only if real outcomes of that line are saved. */

import { expect, test } from 'vitest';
import { declaredProducts, releaseLine } from '../../../../core/plugin/declarations/releases.ts';
import hadoop from '../../../../plugins/hadoop-common/index.ts';
import hbase from '../../../../plugins/hbase/index.ts';
import zookeeper from '../../../../plugins/zookeeper/index.ts';
import { releaseOutcomes } from '../../../real/release-outcomes.ts';

const outcomes = releaseOutcomes();

test.each(declaredProducts([hadoop, zookeeper, hbase]))(
  '`comparedLines` of $title lists exactly the lines that have saved outcomes',
  ({ name, modelled, covered, comparedLines, alsoCompared = [] }) => {
    const versions = outcomes
      .filter(({ product }) => product === name)
      .map(({ saved }) => saved.versions[name]!);

    // The outcomes of the modelled release are saved next to the shipped scenarios.
    expect(new Set(comparedLines)).toEqual(new Set([modelled, ...versions].map(releaseLine)));
    expect(new Set(alsoCompared)).toEqual(
      new Set(versions.filter((version) => !covered.includes(version))),
    );
  },
);
