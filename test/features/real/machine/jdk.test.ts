/** Which JDK a real run accepts. */

import { chmodSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { findJdk, missingJdk } from '../../../../features/real/machine/jdk.ts';
import hadoop from '../../../../plugins/hadoop-common/real/index.ts';
import zookeeper from '../../../../plugins/zookeeper/real/index.ts';
import { tempProject } from '../../../support/temp-project.ts';

afterEach(() => vi.unstubAllEnvs());

test.each([
  ['release', '22.0.2'],
  ['lib/modules', '11.0.1-internal'],
  ['shims', undefined],
])('a folder with javac and %s is JDK %s', (file, version) => {
  const { root } = tempProject({
    'bin/javac': '#!/bin/sh\necho javac 11.0.1-internal\n',
    [file]: 'JAVA_VERSION="22.0.2"\n',
  });
  chmodSync(`${root}/bin/javac`, 0o755);
  vi.stubEnv('JAVA_HOME', root);
  expect(findJdk()?.version).toBe(version);
});

test.each([
  ['1.8.0_402', '3.3.6', 'a JDK from 11 to 22 (default-jdk-headless)'],
  ['22.0.2', '3.3.6', undefined],
  ['25.0.1', '3.3.6', 'a JDK from 11 to 22 (default-jdk-headless)'],
  [
    '11.0.1',
    '3.5.0',
    'a JDK from 17 to 22 (Ubuntu: openjdk-17-jdk-headless; Debian 12: openjdk-17-jdk-headless; Debian 13: openjdk-21-jdk-headless)',
  ],
  ['11.0.1', '2.10.2', undefined],
  [
    '17.0.2',
    '2.10.2',
    'JDK 11 (Ubuntu: openjdk-11-jdk-headless; Debian 12: none; Debian 13: none)',
  ],
])('with JDK %s, Hadoop %s lacks %s', (version, release, needed) => {
  vi.stubEnv('JAVA_HOME', '');
  expect(missingJdk({ home: '/jdk', version }, [hadoop], { hadoop: release })).toEqual(
    needed ? [`${needed} in JAVA_HOME for hadoop ${release} instead of JDK ${version}`] : [],
  );
});

test('ZooKeeper alone runs on JDK 25', () => {
  expect(missingJdk({ home: '/jdk', version: '25.0.1' }, [zookeeper], zookeeper.versions)).toEqual(
    [],
  );
});

test('releases that share no JDK are both named', () => {
  const modern = { releases: [{ product: 'modern', oldestJava: 17 }] };
  expect(missingJdk(undefined, [modern, hadoop], { modern: '1.0', hadoop: '2.7.7' })).toEqual([
    'releases that run on the same JDK (modern 1.0 needs a JDK from 17 to 25; hadoop 2.7.7 needs JDK 11)',
  ]);
});

test('ZooKeeper 3.4 needs JDK 11', () => {
  const [missing] = missingJdk({ home: '/jdk', version: '17.0.2' }, [zookeeper], {
    zookeeper: '3.4.14',
  });
  expect(missing).toMatch(/^JDK 11 /);
});
