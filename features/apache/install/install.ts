/** Prepares this machine for real runs: checks it, fetches the software, and builds the helpers. */

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { globSync } from 'tinyglobby';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { compiledModule } from '../../../core/workers/compiled.ts';
import { IsolatedNetwork } from '../../machine/namespaces/isolated-network.ts';
import type { Mounts } from '../../machine/namespaces/sandbox.ts';
import { cacheDirectory } from '../../machine/tools/cache.ts';
import { missingSandboxTools, missingSoftware } from '../../machine/tools/programs.ts';
import { SANDBOX_PATHS } from '../agent/protocol.ts';
import type { RealPlugin } from '../plugins.ts';
import { versionsOf } from '../releases.ts';
import { fetchJars } from './fetch-jars.ts';
import { type InstallStep, runInstallSteps } from './install-steps.ts';
import { findJdks, type Jdk } from './jdk.ts';
import { chooseJdk, describeMissingJdk, type Missing } from './jdk-choice.ts';
import { type CachedSoftware, softwareOf } from './software.ts';

/** Plain data, so that it can be sent to the thread of a run. */
export interface Installation {
  readonly mounts: Mounts;
  /** The version of each product, including `java`. */
  readonly versions: Readonly<Record<string, string>>;
}

export interface InstallOptions {
  readonly plugins: readonly RealPlugin[];
  readonly versions: Readonly<Record<string, string>>;
  /** Maps each local program that the scenarios run to the package that provides it. */
  readonly programs: Readonly<Record<string, string>>;
  readonly onProgress: (text: string) => void;
}

interface BuildTools {
  readonly jdk: Jdk;
  /** Runs a command in a sandbox, where `draft` is `/quorate/draft`. */
  build(name: string, draft: string, command: readonly string[]): Promise<void>;
  onProgress(text: string): void;
}

const INSTALL_PACKAGES = 'Install what is missing; the names in parentheses are Debian packages.';

/**
 * Creates a class data sharing archive of the JDK's common modules and of the given packages. `$0` is the directory of
 * the jars, and `$1` lists the packages as paths with `|` between them.
 */
const ARCHIVE_SCRIPT = `
jdk=${SANDBOX_PATHS.jdk}
{ $jdk/bin/jimage list $jdk/lib/modules |
    awk '/^Module: / { wanted = $2 ~ /^(java\\.(base|xml|management|logging|naming|security\\.sasl)|jdk\\.management)$/ } wanted { print $1 }'
  for jar in "$0"/*.jar; do unzip -Z1 "$jar" 2>/dev/null || $jdk/bin/jar tf "$jar"; done | grep -E "^($1)/"
} | sed -n 's/\\.class$//p' | grep -v -- -info >/tmp/classes
cat $jdk/lib/classlist /tmp/classes | awk '!seen[$0]++' >/tmp/list
$jdk/bin/java -Xshare:dump -Xmx2g -XX:SharedClassListFile=/tmp/list -XX:SharedArchiveFile=/quorate/draft/classes.jsa -cp "$0/*" || true`;

/** @throws QuorateError real/missing, real/fetch-failed, real/build-failed */
export async function install(options: InstallOptions): Promise<Installation> {
  const { plugins, programs, onProgress } = options;
  const versions = versionsOf(plugins, options.versions);

  const software = softwareOf(plugins, versions);
  const needsMaven = software.some(({ directory }) => !existsSync(directory));
  const hostPrograms = Object.assign({}, ...plugins.map((real) => real.needs), programs);
  const jdks = findJdks();
  const chosenJdk = chooseJdk(jdks, plugins, versions);
  const isolation = await openCheckedIsolation(
    missingSoftware(hostPrograms, needsMaven),
    chosenJdk ? undefined : describeMissingJdk(jdks, plugins, versions),
  );

  const jdk = chosenJdk!;
  if (jdk !== jdks[0])
    onProgress(
      `using the JDK in ${jdk.home}, since JDK ${jdks[0]!.version} does not suit these releases`,
    );

  const mounts: Record<string, string> = {
    [SANDBOX_PATHS.node]: process.execPath,
    [SANDBOX_PATHS.agent]: fileURLToPath(compiledModule('features/apache/agent.cjs')),
    [SANDBOX_PATHS.jdk]: jdk.home,
  };

  const build = async (name: string, draft: string, command: readonly string[]) => {
    const writable = { '/quorate/draft': draft };
    const why = await isolation.run({ name: 'build', readable: mounts, writable, command });
    if (why !== undefined) throw new QuorateError('real/build-failed', { name, why });
  };

  const steps = [
    ...software.flatMap((product) => softwareSteps(product, { jdk, build, onProgress })),
    ...helperSteps(plugins, software, { jdk, build, onProgress }),
  ];

  for (const { plugin, directory } of plugins)
    mounts[`${SANDBOX_PATHS.plugins}/${plugin}`] = directory;

  try {
    await runInstallSteps(steps, mounts, onProgress);
  } finally {
    await isolation.close();
  }
  return { mounts, versions: { ...versions, java: jdk.version } };
}

function softwareSteps(software: CachedSoftware, tools: BuildTools): InstallStep[] {
  const { name, directory, ...jars } = software;
  const sandboxPath = `${SANDBOX_PATHS.software}/${name}`;
  const fetch: InstallStep = {
    title: `fetching ${name} with Maven, into ${directory}`,
    directory,
    mounts: { [sandboxPath]: directory },
    isOptional: jars.isOptional,
    make: (draft) => fetchJars(name, jars, draft, tools.onProgress),
  };
  if (!jars.archived?.length) return [fetch];

  const packages = jars.archived.join('|').replaceAll('.', '/');
  const classes = cacheDirectory(`${name}-classes`, [directory, tools.jdk, packages]);
  const archive: InstallStep = {
    title: `archiving the classes of ${name}, so that JVMs start sooner`,
    directory: classes,
    mounts: { [`${sandboxPath}.jsa`]: join(classes, 'classes.jsa') },
    make(draft) {
      // If this JDK cannot make an archive, JVMs start without one.
      writeFileSync(join(draft, 'classes.jsa'), '');
      return tools.build(name, draft, ['bash', '-c', ARCHIVE_SCRIPT, sandboxPath, packages]);
    },
  };
  return [fetch, archive];
}

function helperSteps(
  plugins: readonly RealPlugin[],
  software: readonly CachedSoftware[],
  { jdk, build }: BuildTools,
): InstallStep[] {
  return plugins.flatMap((real, at) => {
    if (!existsSync(join(real.directory, 'build.sh'))) return [];

    const { plugin } = real;
    const softwareNames = plugins
      .slice(0, at + 1)
      .flatMap((earlier) => Object.keys(earlier.software ?? {}));
    const softwareDirectories = software.flatMap(({ name, directory }) =>
      softwareNames.includes(name) ? directory : [],
    );
    // The cache key covers the sources of this plugin and of `linux`, and the software that they compile against.
    const inputs = [sourcesOf(plugins[0]!), sourcesOf(real), softwareDirectories, jdk];
    const directory = cacheDirectory(`${plugin}-built`, inputs);
    const script = `${SANDBOX_PATHS.plugins}/${plugin}/build.sh`;

    return {
      title: `building the helpers of ${plugin}`,
      directory,
      mounts: { [`${SANDBOX_PATHS.built}/${plugin}`]: directory },
      make: (draft: string) => build(plugin, draft, ['bash', '-e', script]),
    };
  });
}

/** Checks that sandboxing works by trying it, because kernels and containers restrict it in many ways. */
async function openCheckedIsolation(
  missingPrograms: readonly string[],
  missingJdk: Missing | undefined,
): Promise<IsolatedNetwork> {
  const missing = missingSandboxTools();
  let isolation: IsolatedNetwork | undefined;
  let why: string | undefined;
  try {
    if (missing.length === 0) isolation = await IsolatedNetwork.open();
    await isolation?.configure(['nft', '-f', '-'], 'table ip trial {}\n');
    why = await isolation?.run({ name: 'trial', readable: {}, command: ['true'] });
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error;
    why = `${error.parameters.why}`;
  }

  if (why !== undefined) missing.push(`user namespaces (${why.split('\n')[0]})`);
  missing.push(...missingPrograms);
  if (isolation && missing.length === 0 && !missingJdk) return isolation;

  await isolation?.close();
  throw new QuorateError('real/missing', {
    what: compact([...missing, missingJdk?.what]).join(', '),
    remedy: compact([missing.length > 0 && INSTALL_PACKAGES, missingJdk?.remedy]).join(' '),
  });
}

function sourcesOf({ directory }: RealPlugin): string[] {
  const files = globSync(['build.sh', 'java/**'], { cwd: directory, absolute: true });
  return files.sort().map((file) => readFileSync(file, 'utf8'));
}
