/**
 * Runs the containers of one host in the sandbox, init containers first, and collects the files that they write.
 *
 * The image's contents are not available. Where the result could depend on them, or on other hosts, the functions
 * return an `Obstacle`: the reason why the sandbox cannot tell what the real container writes.
 */

import { posix } from 'node:path';
import { plainScript } from '../placeholders.ts';
import type { ConfFile, StartContext, StartedContainer } from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { editedFile } from './edits.ts';
import {
  type Obstacle,
  runInSandbox,
  SANDBOX_BIN,
  type Sandbox,
  type SandboxOutcome,
} from './sandbox.ts';
import { assume } from './wordings.ts';

/** The answers of these commands depend on the other hosts, which the sandbox lacks. */
const ASKS_OTHER_HOSTS =
  /(?<![\w.=-]|service |init\.d\/)(nc|ping|getent|curl|wget|ssh|reconfig|zkCli\.sh)(?=\s)/;
const SET_BY_SHELL =
  /^(HOSTNAME|HOME|PATH|PWD|IFS|RANDOM|SECONDS|LINENO|OPT(ARG|IND)|BASH\w*|FUNCNAME|PIPESTATUS|REPLY|E?UID|NF)$/;
/** The entry points of well-known images, which write files from variables and then start the daemon. */
const ENTRY_POINT = /^\/((docker-)?entrypoint\.sh|etc\/confluent\/docker\/run)$/;
/** Dummy content for a file that the real image may contain. See the second run in `runChecked`. */
const OF_THE_IMAGE = '# a line of the image\n';

interface WrittenFiles {
  readonly copies: readonly ConfFile[];
  /** Further files that those refer to, by name. */
  readonly texts: ReadonlyMap<string, string>;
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

/** The first file that the container's script writes, directly or by setting a variable of its image. */
export function writtenFile(
  container: StartedContainer,
  systems: PluginCatalog,
): string | undefined {
  const script = scriptOf(container);
  const assigned = [...plainScript(script).matchAll(/(?<![\w$.-])([A-Z]\w*)=/g)];
  const before = container.confFiles([], container.variables);

  // Give each variable that the script assigns a dummy value, and see whether a generated file changes.
  const changed = new Map([
    ...container.variables,
    ...assigned.map(([, name = '']) => [name, 'server.1=x:1:1'] as const),
  ]);
  const byVariable = container
    .confFiles([], changed)
    .find(({ text }) => !before.some((copy) => copy.text === text));
  return editedFile(`${script}\n${container.hooks}`, systems) ?? byVariable?.name;
}

export async function runContainers(
  hostName: string,
  { containers, domain }: StartContext,
  systems: PluginCatalog,
): Promise<WrittenFiles | Obstacle> {
  /** What earlier containers left in the pod's volumes: volume -> path in it -> text. */
  const volumes = new Map<string, Map<string, string>>();
  const copies: ConfFile[] = [];
  const texts = new Map<string, string>();
  const isWriter = (container: StartedContainer) => writtenFile(container, systems) !== undefined;
  for (const container of containers) {
    const { isInit, mounts, roles } = container;
    const fillsVolume =
      mounts.some(({ volume }) => volume) && /\b(cp|mv|ln|tee)\b|>/.test(scriptOf(container));
    const hasFilled = mounts.some(({ volume = '' }) => volumes.has(volume));
    // A container that writes no configuration matters only if it is an init container that may fill a volume, or a
    // daemon that mounts such a volume.
    if (!isWriter(container) && !(isInit ? fillsVolume : hasFilled && roles.length > 0)) continue;

    const sandbox = sandboxOf(container, volumes, { hostName, domain }, systems);
    // The image's own command cannot be run, but it reads what the init containers have written.
    const isOfImage = !isInit && !isWriter(container);
    const outcome = isOfImage ? unchanged(sandbox) : await runChecked(container, sandbox, systems);
    if ('obstacle' in outcome) return outcome;
    if (isInit) {
      for (const { volume, target } of mounts)
        if (volume) volumes.set(volume, filesBelow(outcome.files, target));
      continue;
    }

    const written = writtenBy(container, outcome, systems);
    if ('obstacle' in written) return written;

    copies.push(
      ...container
        .confFiles(written, outcome.launch!.variables)
        .map((copy) => ({ ...copy, hosts: [hostName] })),
    );
    for (const [path, text] of outcome.files)
      if (path.includes('.dynamic')) texts.set(posix.basename(path), text);
  }

  return copies.length > 0 ? { copies, texts } : { obstacle: assume('file-unused') };
}

function unchanged({ files, variables }: Sandbox): SandboxOutcome {
  return { files, launch: { args: [], variables }, exit: undefined };
}

/** Runs the container, unless its outcome would depend on something that the source does not have. */
async function runChecked(
  container: StartedContainer,
  sandbox: Sandbox,
  systems: PluginCatalog,
): Promise<SandboxOutcome | Obstacle> {
  const script = plainScript(scriptOf(container));
  const isKnown = systems.imageLayout(container.image) !== undefined;
  const [, asking] = ASKS_OTHER_HOSTS.exec(script) ?? [];
  if (editedFile(container.hooks, systems)) return { obstacle: assume('has-hooks') };
  if (asking) return { obstacle: assume('asks-other-hosts', { command: asking }) };
  if (!isKnown && !container.replacesEntrypoint) return { obstacle: assume('entry-point-first') };

  const unset = isKnown ? undefined : unsetVariable(script, sandbox.variables);
  if (unset) {
    const supply = `\`${unset}\` among the variables of the container`;
    return { obstacle: assume('image-may-set', { variable: unset }), supply };
  }

  const outcome = await runInSandbox(sandbox);
  if ('obstacle' in outcome) return outcome;
  if (container.isInit ? outcome.exit !== 0 : !outcome.launch)
    return {
      obstacle: container.isInit ? assume('no-success') : assume('starts-no-daemon'),
    };

  // The real image may already contain a file that the script created here. A second run shows whether the script would
  // keep that file's contents.
  const isInImage = (path: string) =>
    !sandbox.files.has(path) &&
    !container.mounts.some(({ target }) => path.startsWith(`${target}/`));
  const created = isKnown ? [] : [...outcome.files.keys()].filter(isInImage);
  if (created.length === 0) return outcome;

  const files = new Map([
    ...sandbox.files,
    ...created.map((path) => [path, OF_THE_IMAGE] as const),
  ]);
  const again = await runInSandbox({ ...sandbox, files });
  const kept = created.find(
    (path) => 'obstacle' in again || again.files.get(path) !== outcome.files.get(path),
  );
  if (!kept) return outcome;

  return {
    obstacle: assume('image-may-have', { path: kept }),
    supply: `\`${kept}\` as a mounted file`,
  };
}

/** Finds a variable that the script reads without a default, and that nothing sets. The real image may set it. */
function unsetVariable(script: string, variables: ReadonlyMap<string, string>): string | undefined {
  const used = [...script.matchAll(/\$\{?([A-Z_][A-Z\d_]*)\b(?!:?[-=+])/g)].map(
    ([, name = '']) => name,
  );
  const isAssigned = (name: string) =>
    new RegExp(`\\b${name}:?=|\\b(for|read)\\b[^\\n;$]*\\b${name}\\b`).test(script);
  return used.find((name) => !variables.has(name) && !SET_BY_SHELL.test(name) && !isAssigned(name));
}

function sandboxOf(
  container: StartedContainer,
  volumes: ReadonlyMap<string, ReadonlyMap<string, string>>,
  names: Pick<Sandbox, 'hostName' | 'domain'>,
  systems: PluginCatalog,
): Sandbox {
  const { command, mounts, image, replacesEntrypoint } = container;
  const layout = systems.imageLayout(image);
  const variables = new Map([...Object.entries(layout?.variables ?? {}), ...container.variables]);
  const generated =
    layout && !replacesEntrypoint ? container.confFiles([], container.variables) : [];
  const files = new Map([
    ...generated.map(({ name, text }) => [posix.join(layout!.confFolder, name), text] as const),
    ...mountedFiles(mounts),
    ...mounts.flatMap(({ volume = '', target }) =>
      [...(volumes.get(volume) ?? [])].map(
        ([path, text]) => [posix.join(target, path), text] as const,
      ),
    ),
  ]);

  // The absolute paths in the script and the variables. The lookbehind skips URLs and suffixes, as in `${HOME}/x`.
  const paths =
    [scriptOf(container), ...variables.values()].join('\n').match(/(?<![\w.:/}$-])\/[\w./-]*\w/g) ??
    [];
  const isLauncher = (path: string) =>
    (systems.launchers.includes(posix.basename(path)) && /bin\//.test(path)) ||
    ENTRY_POINT.test(path);
  const shared = mounts.filter(({ volume }) => volume).map(({ target }) => target);
  const keyed = [...systems.files.keys(), ...systems.otherNames.keys()];

  return {
    ...names,
    command,
    variables,
    files,
    // The folders of an image are not known, so those that the script names are taken to exist.
    directories: [
      ...shared,
      ...(layout?.folders ?? []),
      ...paths
        .filter((path) => !path.startsWith('/dev/'))
        .map((path) =>
          /(conf\w*|data\w*|logs?)$/.test(path) && !path.includes('.') ? path : posix.dirname(path),
        ),
    ].filter(
      (directory) => ![...files.keys()].some((path) => `${directory}/`.startsWith(`${path}/`)),
    ),
    launchers: [
      ...systems.launchers.map((name) => `${SANDBOX_BIN}/${name}`),
      // The sandbox starts in `/`, which stands for the working directory of the image.
      ...systems.launchers
        .filter((name) => scriptOf(container).includes(`bin/${name}`))
        .map((name) => `/bin/${name}`),
      ...paths.filter(isLauncher),
    ],
    keep: { directories: container.isInit ? shared : [], names: [...keyed, '*.cfg', '*.dynamic*'] },
  };
}

/** The configuration files that differ from the mounted ones. A launcher's argument can name one. */
function writtenBy(
  { mounts }: StartedContainer,
  { files, launch }: SandboxOutcome,
  systems: PluginCatalog,
): ConfFile[] | Obstacle {
  const mounted = [...mountedFiles(mounts).values()];
  const nameOf = (path: string) => systems.declaredName(posix.basename(path));
  const copies: ConfFile[] = [];

  for (const name of systems.files.keys()) {
    const argument = launch?.args.find(
      (path) => files.has(path) && posix.extname(nameOf(path)) === posix.extname(name),
    );
    const all = [...files].filter(([path]) =>
      argument ? path === argument : nameOf(path) === name,
    );
    const [text, other] = new Set(
      all.map(([, own]) => own).filter((own) => argument || !mounted.includes(own)),
    );
    if (other !== undefined) return { obstacle: assume('writes-several', { name }) };

    if (text !== undefined)
      copies.push({
        name,
        text,
        edit: () => `A start script writes \`${name}\`. Set the property there.`,
      });
  }

  return copies;
}

function mountedFiles(mounts: StartedContainer['mounts']): Map<string, string> {
  return new Map(
    mounts.flatMap(({ target, texts }) =>
      [...(texts?.() ?? [])].map(([path, text]) => [posix.join(target, path), text] as const),
    ),
  );
}

function filesBelow(files: ReadonlyMap<string, string>, directory: string): Map<string, string> {
  const below = [...files].filter(([path]) => path.startsWith(`${directory}/`));
  return new Map(below.map(([path, text]) => [path.slice(directory.length + 1), text]));
}
