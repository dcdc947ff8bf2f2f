/** Which JDK a real run uses, and what it says if none suits its releases. */

import { expect, test } from 'vitest';
import type { Jdk } from '../../../../features/apache/install/jdk.ts';
import { chooseJdk, describeMissingJdk } from '../../../../features/apache/install/jdk-choice.ts';
import { forRoles } from '../../../../features/apache/releases.ts';
import hadoop from '../../../../plugins/hadoop-common/real/index.ts';
import hbase from '../../../../plugins/hbase/real/index.ts';
import zookeeper from '../../../../plugins/zookeeper/real/index.ts';

const PLUGINS = [zookeeper, hadoop, hbase];
const ALL_JDKS = jdksOf('26', '25.0.3', '23.0.1', '21.0.10', '17.0.15', '11.0.30', '1.8.0_402');

function jdksOf(...versions: string[]): Jdk[] {
  return versions.map((version) => ({ home: `/jvm/${version}`, version }));
}

/** The plugins of the products that `versions` names. */
function pluginsOf(versions: Readonly<Record<string, string>>) {
  return PLUGINS.filter((real) => Object.keys(real.versions).some((name) => name in versions));
}

test.each<[Record<string, string>, string]>([
  [{ zookeeper: '3.8.4' }, '25.0.3'],
  [{ zookeeper: '3.4.14' }, '11.0.30'],
  [{ hadoop: '2.10.2' }, '11.0.30'],
  [{ hadoop: '3.3.6' }, '21.0.10'],
  [{ hadoop: '3.4.2' }, '21.0.10'],
  [{ hadoop: '3.4.3' }, '25.0.3'],
  [{ hadoop: '3.5.0' }, '25.0.3'],
  [{ hadoop: '3.4.3', hbase: '2.5.13-hadoop3' }, '21.0.10'],
  [{ hadoop: '3.4.3', hbase: '2.6.4-hadoop3' }, '21.0.10'],
  [{ hadoop: '3.4.3', hbase: '2.6.5' }, '21.0.10'],
  [{ hadoop: '3.4.3', hbase: '2.6.5-hadoop3' }, '25.0.3'],
  [{ hadoop: '3.3.6', hbase: '2.6.5-hadoop3' }, '21.0.10'],
])('the newest JDK for %j is %s', (versions, expected) => {
  expect(chooseJdk(ALL_JDKS, pluginsOf(versions), versions)?.version).toBe(expected);
});

test.each<[Record<string, string>, string]>([
  [{ zookeeper: '3.8.4', hadoop: '3.4.3' }, '11.0.30'],
  [{ zookeeper: '3.10.0' }, '17.0.15'],
  [{ hadoop: '3.5.0' }, '17.0.15'],
])('the oldest JDK for %j is %s', (versions, expected) => {
  expect(chooseJdk(ALL_JDKS.toReversed(), pluginsOf(versions), versions)?.version).toBe(expected);
});

test('without ZooKeeper, Hadoop 2.10 is not limited to JDK 11', () => {
  const plugins = [forRoles(hadoop, ['NameNode'])];
  expect(chooseJdk(ALL_JDKS, plugins, { hadoop: '2.10.2' })?.version).toBe('21.0.10');
});

test('with only JDK 25, the default Hadoop gets a way to an older JDK, and a newer release', () => {
  const versions = { zookeeper: '3.8.4', hadoop: '3.3.6' };

  expect(describeMissingJdk(jdksOf('25.0.3'), pluginsOf(versions), versions)).toEqual({
    what: 'a JDK from 11 to 22 for hadoop 3.3.6 (found: 25.0.3)',
    remedy:
      'Get a JDK with `micromamba create -n jdk21 -c conda-forge openjdk=21`, ' +
      'or from your distribution (openjdk-21-jdk-headless, openjdk-17-jdk-headless, openjdk-11-jdk-headless). ' +
      'If you have one elsewhere, set `JAVA_HOME`. ' +
      'To use JDK 25.0.3, select other releases with `--software hadoop=3.4.3`.',
  });
});

test('only the products that reject the installed JDK are to be upgraded', () => {
  const versions = { zookeeper: '3.4.14', hadoop: '3.3.6' };
  const { remedy } = describeMissingJdk(jdksOf('17.0.15'), pluginsOf(versions), versions);

  expect(remedy).toContain('openjdk=11`');
  expect(remedy).toContain('with `--software zookeeper=3.8.4`.');
});

test.each([[[]], [['1.8.0_402']], [['26']]])(
  'with the JDKs %j, no release is suggested',
  (jdks) => {
    const { remedy } = describeMissingJdk(jdksOf(...jdks), [hadoop], hadoop.versions);
    expect(remedy).not.toContain('--software');
  },
);

test('HBase is named for the limit of its Hadoop client', () => {
  const versions = { hadoop: '3.4.3', hbase: '2.5.13-hadoop3' };
  const { what, remedy } = describeMissingJdk(jdksOf('25.0.3'), pluginsOf(versions), versions);

  expect(what).toBe('a JDK from 11 to 22 for hbase 2.5.13-hadoop3 (found: 25.0.3)');
  expect(remedy).toContain('with `--software hbase=2.5.14-hadoop3`.');
});

test('releases that share no JDK are both named', () => {
  const versions = { zookeeper: '3.10.0', hadoop: '2.7.7' };

  expect(describeMissingJdk([], pluginsOf(versions), versions)).toEqual({
    what: 'releases that run on the same JDK (zookeeper 3.10.0 needs a JDK from 17 to 25; hadoop 2.7.7 needs JDK 11)',
    remedy: 'Select releases that share a JDK.',
  });
});
