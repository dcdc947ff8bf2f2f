/** Where a real run looks for JDKs. */

import { chmodSync, mkdirSync, symlinkSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { findJdks } from '../../../../features/apache/install/jdk.ts';
import { tempProject } from '../../../support/temp-project.ts';

afterEach(() => vi.unstubAllEnvs());

/** @param jdks the version of the JDK in each directory. `home` is the user's, and `jvm` the system's */
function machineWith(jdks: Readonly<Record<string, string>>) {
  const { root, write } = tempProject();
  for (const name of ['JAVA_HOME', 'SDKMAN_DIR', 'PATH']) vi.stubEnv(name, '');

  const addCompiler = (directory: string) => {
    write(`${directory}/bin/javac`, '#!/bin/sh\necho javac 11.0.1-internal\n');
    chmodSync(`${root}/${directory}/bin/javac`, 0o755);
  };
  for (const [directory, version] of Object.entries(jdks)) {
    addCompiler(directory);
    write(`${directory}/release`, `JAVA_VERSION="${version}"\n`);
  }

  const find = () => findJdks(`${root}/home`, [`${root}/jvm`]);
  return { root, write, addCompiler, find, versions: () => find().map(({ version }) => version) };
}

test('JAVA_HOME comes first, then the PATH, and then the installed JDKs from the newest down', () => {
  const { root, versions } = machineWith({
    chosen: '11.0.2',
    'jvm/default': '17.0.1',
    'jvm/old': '9.0.4',
    'home/.jdks/temurin': '21.0.9',
    'home/.sdkman/candidates/java/tem': '21.0.10',
  });
  vi.stubEnv('JAVA_HOME', `${root}/chosen`);
  vi.stubEnv('PATH', `${root}/jvm/default/bin`);

  expect(versions()).toEqual(['11.0.2', '17.0.1', '21.0.10', '21.0.9', '9.0.4']);
});

test('SDKMAN_DIR moves the JDKs of SDKMAN', () => {
  const { root, versions } = machineWith({ 'sdk/candidates/java/tem': '21.0.1' });
  vi.stubEnv('SDKMAN_DIR', `${root}/sdk`);

  expect(versions()).toEqual(['21.0.1']);
});

test('the JDK of a Conda environment is found without activating it', () => {
  const { root, write, find } = machineWith({ 'env/lib/jvm': '21.0.1' });
  mkdirSync(`${root}/env/bin`);
  symlinkSync('../lib/jvm/bin/javac', `${root}/env/bin/javac`);
  write('home/.conda/environments.txt', `${root}/deleted\n${root}/env\n`);

  expect(find()).toEqual([{ home: `${root}/env/lib/jvm`, version: '21.0.1' }]);
});

test('a JDK with two names counts once, and a runtime without javac not at all', () => {
  const { root, write, versions } = machineWith({ 'jvm/java-17': '17.0.1' });
  symlinkSync('java-17', `${root}/jvm/default-java`);
  write('jvm/jre-21/release', 'JAVA_VERSION="21.0.1"\n');

  expect(versions()).toEqual(['17.0.1']);
});

test.each([
  ['lib/modules', ['11.0.1-internal']],
  ['shims', []],
])('a directory with javac, %s and no release file has the JDKs %j', (file, expected) => {
  const { write, addCompiler, versions } = machineWith({});
  addCompiler('jvm/bare');
  write(`jvm/bare/${file}`, '');

  expect(versions()).toEqual(expected);
});
