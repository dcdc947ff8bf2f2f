/** Builds the sandbox that stands in for a container: its variables, files, directories and launchers. */

import { posix } from 'node:path';
import type { StartedContainer } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { SANDBOX_BIN, type Sandbox } from './sandbox.ts';

/** The entry points of well-known images, which write files from variables and then start the daemon. */
const ENTRY_POINT = /^\/((docker-)?entrypoint\.sh|etc\/confluent\/docker\/run)$/;

/** The lookbehind skips URLs and suffixes, as in `${HOME}/x`. */
const ABSOLUTE_PATH = /(?<![\w.:/}$-])\/[\w./-]*\w/g;

const USUAL_DIRECTORY_NAME = /(conf\w*|data\w*|logs?)$/;

/** What earlier containers left in the pod's volumes: volume -> path in it -> text. */
export type Volumes = Map<string, ReadonlyMap<string, string>>;

export function sandboxOf(
  container: StartedContainer,
  volumes: Volumes,
  names: Pick<Sandbox, 'hostName' | 'domain'>,
  systems: PluginCatalog,
): Sandbox {
  const layout = systems.imageLayout(container.image);
  const variables = new Map([...Object.entries(layout?.variables ?? {}), ...container.variables]);
  const files = initialFiles(container, volumes, systems);

  const script = scriptOf(container);
  const namedPaths = [script, ...variables.values()].join('\n').match(ABSOLUTE_PATH) ?? [];
  const volumeTargets = container.mounts.filter(({ volume }) => volume).map(({ target }) => target);
  // The directories of an image are not known, so those that the script names are taken to exist.
  const directories = [...volumeTargets, ...(layout?.folders ?? []), ...directoriesOf(namedPaths)];

  return {
    ...names,
    command: container.command,
    variables,
    files,
    directories: directories.filter((directory) => !collidesWithFile(directory, files)),
    launchers: launcherPaths(script, namedPaths, systems),
    keep: {
      directories: container.isInit ? volumeTargets : [],
      names: [...systems.files.keys(), ...systems.otherNames.keys(), '*.cfg', '*.dynamic*'],
    },
  };
}

/** The command of a container, and the mounted scripts that it calls, also through others. */
export function scriptOf({ command, mounts }: StartedContainer): string {
  const parts = [command.join(' ')];
  const unused = mountedFiles(mounts);
  // The loop also visits the scripts that it appends, and so follows indirect calls.
  for (const part of parts) {
    for (const [path, text] of unused) {
      const isScript = /\.(sh|bash|py|pl|rb)$/.test(path) || text.startsWith('#!');
      if (isScript && part.includes(posix.basename(path)) && unused.delete(path)) parts.push(text);
    }
  }
  return parts.join('\n');
}

export function mountedFiles(mounts: StartedContainer['mounts']): Map<string, string> {
  return new Map(
    mounts.flatMap(({ target, texts }) =>
      [...(texts?.() ?? [])].map(([path, text]) => [posix.join(target, path), text] as const),
    ),
  );
}

/** What the image's entry point generates, overlaid with the mounted files and then with the pod's volumes. */
function initialFiles(
  container: StartedContainer,
  volumes: Volumes,
  systems: PluginCatalog,
): Map<string, string> {
  const files = new Map<string, string>();

  const layout = systems.imageLayout(container.image);
  if (layout && !container.replacesEntrypoint) {
    for (const { name, text } of container.confFiles([], container.variables))
      files.set(posix.join(layout.confFolder, name), text);
  }

  for (const [path, text] of mountedFiles(container.mounts)) files.set(path, text);
  for (const { volume = '', target } of container.mounts) {
    for (const [path, text] of volumes.get(volume) ?? []) files.set(posix.join(target, path), text);
  }

  return files;
}

function directoriesOf(paths: readonly string[]): string[] {
  return paths
    .filter((path) => !path.startsWith('/dev/'))
    .map((path) => {
      const looksLikeDirectory = USUAL_DIRECTORY_NAME.test(path) && !path.includes('.');
      return looksLikeDirectory ? path : posix.dirname(path);
    });
}

function collidesWithFile(directory: string, files: Sandbox['files']): boolean {
  return [...files.keys()].some((path) => `${directory}/`.startsWith(`${path}/`));
}

/** Every path by which the script may call a program that starts the daemon. */
function launcherPaths(
  script: string,
  namedPaths: readonly string[],
  { launchers }: PluginCatalog,
): string[] {
  const onSearchPath = launchers.map((name) => `${SANDBOX_BIN}/${name}`);
  // The sandbox starts in `/`, which stands for the working directory of the image.
  const relative = launchers
    .filter((name) => script.includes(`bin/${name}`))
    .map((name) => `/bin/${name}`);
  const absolute = namedPaths.filter(
    (path) =>
      (launchers.includes(posix.basename(path)) && path.includes('bin/')) || ENTRY_POINT.test(path),
  );

  return [...onSearchPath, ...relative, ...absolute];
}
