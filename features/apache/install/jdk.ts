/** Finds the JDKs that are installed on this machine. */

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { homedir } from 'node:os';
import { dirname, join } from 'node:path';
import { unique } from '../../../core/base/util/lists.ts';
import { findProgram } from '../../machine/tools/programs.ts';

/** Where Linux distributions and the packages of vendors put their JDKs. */
const SYSTEM_DIRECTORIES = ['/usr/lib/jvm', '/usr/lib64/jvm', '/usr/java'];

export interface Jdk {
  readonly home: string;
  readonly version: string;
}

/** In order of preference: the JDK in `JAVA_HOME`, that of `javac` on the PATH, and then the others, newest first. */
export function findJdks(userHome = homedir(), systemDirectories = SYSTEM_DIRECTORIES): Jdk[] {
  const { JAVA_HOME, SDKMAN_DIR } = process.env;
  const parents = [
    ...systemDirectories,
    join(SDKMAN_DIR || join(userHome, '.sdkman'), 'candidates/java'),
    join(userHome, '.jdks'),
  ];
  const prefixes = [...parents.flatMap(pathsIn), ...condaEnvironments(userHome)];

  const selected = jdksOf([JAVA_HOME ? javacIn(JAVA_HOME) : undefined, findProgram('javac')]);
  const others = jdksOf(prefixes.map(javacIn))
    .filter(({ home }) => !selected.some((jdk) => jdk.home === home))
    .sort((a, b) => b.version.localeCompare(a.version, 'en', { numeric: true }));
  return [...selected, ...others];
}

function pathsIn(directory: string): string[] {
  try {
    return readdirSync(directory).map((name) => join(directory, name));
  } catch {
    return [];
  }
}

/** Conda, Mamba and Micromamba all list their environments in this file, wherever they are. */
function condaEnvironments(userHome: string): string[] {
  try {
    const text = readFileSync(join(userHome, '.conda/environments.txt'), 'utf8');
    return text.split('\n').filter((line) => line !== '');
  } catch {
    return [];
  }
}

function javacIn(prefix: string): string | undefined {
  return findProgram('javac', [join(prefix, 'bin')]);
}

/** Follows links, since a JDK often has several names, and a Conda environment keeps it in a subdirectory. */
function jdksOf(compilers: readonly (string | undefined)[]): Jdk[] {
  const homes = compilers.flatMap((javac) => (javac ? dirname(dirname(realpathSync(javac))) : []));
  return unique(homes).flatMap((home) => {
    const version = versionOfJdk(home);
    return version === undefined ? [] : { home, version };
  });
}

function versionOfJdk(home: string): string | undefined {
  const file = join(home, 'release');
  if (existsSync(file)) return /^JAVA_VERSION="(.*)"/m.exec(readFileSync(file, 'utf8'))?.[1];

  // The shim of a version manager also prints a version, but its folder holds no JDK that hosts could mount.
  if (!['lib/modules', 'jre'].some((path) => existsSync(join(home, path)))) return undefined;

  // JDK 8 prints its version to stderr.
  const { stdout, stderr } = spawnSync(join(home, 'bin', 'javac'), ['-version'], {
    encoding: 'utf8',
  });
  return /^javac (\S+)/m.exec(`${stdout}\n${stderr}`)?.[1];
}
