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
import { mountedFiles, sandboxOf, scriptOf, type Volumes } from './container-sandbox.ts';
import { editedFile } from './edits.ts';
import { type Obstacle, runInSandbox, type Sandbox, type SandboxOutcome } from './sandbox.ts';
import { assume } from './wordings.ts';

/** The answers of these commands depend on the other hosts, which the sandbox lacks. */
const ASKS_OTHER_HOSTS =
  /(?<![\w.=-]|service |init\.d\/)(nc|ping|getent|curl|wget|ssh|reconfig|zkCli\.sh)(?=\s)/;
const SET_BY_SHELL =
  /^(HOSTNAME|HOME|PATH|PWD|IFS|RANDOM|SECONDS|LINENO|OPT(ARG|IND)|BASH\w*|FUNCNAME|PIPESTATUS|REPLY|E?UID|NF)$/;
const MAY_WRITE_FILES = /\b(cp|mv|ln|tee)\b|>/;
/** Dummy content for a file that the real image may contain. See `dependenceOnImageFiles`. */
const DUMMY_IMAGE_CONTENT = '# a line of the image\n';
const VARIABLE_ASSIGNMENT = /(?<![\w$.-])([A-Z]\w*)=/g;
const VARIABLE_WITHOUT_DEFAULT = /\$\{?([A-Z_][A-Z\d_]*)\b(?!:?[-=+])/g;

interface WrittenFiles {
  readonly copies: readonly ConfFile[];
  /** Further files that those refer to, by name. */
  readonly texts: ReadonlyMap<string, string>;
}

/** The first file that the container's script writes, directly or by setting a variable of its image. */
export function writtenFile(
  container: StartedContainer,
  systems: PluginCatalog,
): string | undefined {
  const script = scriptOf(container);
  const assigned = [...plainScript(script).matchAll(VARIABLE_ASSIGNMENT)];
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
  const volumes: Volumes = new Map();
  const copies: ConfFile[] = [];
  const texts = new Map<string, string>();

  for (const container of containers) {
    const writesConf = writtenFile(container, systems) !== undefined;
    if (!writesConf && !exchangesFiles(container, volumes)) continue;

    const sandbox = sandboxOf(container, volumes, { hostName, domain }, systems);
    // The image's own command cannot be run, but it reads what the init containers have written.
    const onlyReads = !container.isInit && !writesConf;
    const outcome = onlyReads ? unchanged(sandbox) : await runChecked(container, sandbox, systems);
    if ('obstacle' in outcome) return outcome;

    if (container.isInit) {
      saveVolumes(container, outcome, volumes);
      continue;
    }

    const written = writtenBy(container, outcome, systems);
    if ('obstacle' in written) return written;

    const confFiles = container.confFiles(written, outcome.launch!.variables);
    copies.push(...confFiles.map((copy) => ({ ...copy, hosts: [hostName] })));
    for (const [path, text] of dynamicConfFiles(outcome)) texts.set(posix.basename(path), text);
  }

  return copies.length > 0 ? { copies, texts } : { obstacle: assume('file-unused') };
}

/** Whether this is an init container that may fill a volume, or a daemon that mounts such a volume. */
function exchangesFiles(container: StartedContainer, volumes: Volumes): boolean {
  const { isInit, mounts, roles } = container;
  if (isInit)
    return mounts.some(({ volume }) => volume) && MAY_WRITE_FILES.test(scriptOf(container));
  return roles.length > 0 && mounts.some(({ volume = '' }) => volumes.has(volume));
}

function saveVolumes(
  { mounts }: StartedContainer,
  { files }: SandboxOutcome,
  volumes: Volumes,
): void {
  for (const { volume, target } of mounts) {
    if (volume) volumes.set(volume, filesBelow(files, target));
  }
}

function dynamicConfFiles({ files }: SandboxOutcome): [path: string, text: string][] {
  return [...files].filter(([path]) => path.includes('.dynamic'));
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
  const isKnownImage = systems.imageLayout(container.image) !== undefined;
  const [, networkCommand] = ASKS_OTHER_HOSTS.exec(script) ?? [];
  if (editedFile(container.hooks, systems)) return { obstacle: assume('has-hooks') };
  if (networkCommand) return { obstacle: assume('asks-other-hosts', { command: networkCommand }) };
  if (!isKnownImage && !container.replacesEntrypoint)
    return { obstacle: assume('entry-point-first') };

  const unset = isKnownImage ? undefined : unsetVariable(script, sandbox.variables);
  if (unset) {
    const supply = `\`${unset}\` among the variables of the container`;
    return { obstacle: assume('image-may-set', { variable: unset }), supply };
  }

  const outcome = await runInSandbox(sandbox);
  if ('obstacle' in outcome) return outcome;
  if (container.isInit && outcome.exit !== 0) return { obstacle: assume('no-success') };
  if (!container.isInit && !outcome.launch) return { obstacle: assume('starts-no-daemon') };
  if (isKnownImage) return outcome;

  return (await dependenceOnImageFiles(container, sandbox, outcome)) ?? outcome;
}

/**
 * The real image may already contain a file that the script created here. A second run shows whether the script would
 * keep that file's contents.
 */
async function dependenceOnImageFiles(
  container: StartedContainer,
  sandbox: Sandbox,
  outcome: SandboxOutcome,
): Promise<Obstacle | undefined> {
  const isInImage = (path: string) =>
    !sandbox.files.has(path) &&
    !container.mounts.some(({ target }) => path.startsWith(`${target}/`));
  const created = [...outcome.files.keys()].filter(isInImage);
  if (created.length === 0) return undefined;

  const files = new Map([
    ...sandbox.files,
    ...created.map((path) => [path, DUMMY_IMAGE_CONTENT] as const),
  ]);
  const secondRun = await runInSandbox({ ...sandbox, files });
  const kept = created.find(
    (path) => 'obstacle' in secondRun || secondRun.files.get(path) !== outcome.files.get(path),
  );
  if (!kept) return undefined;

  return {
    obstacle: assume('image-may-have', { path: kept }),
    supply: `\`${kept}\` as a mounted file`,
  };
}

/** Finds a variable that the script reads without a default, and that nothing sets. The real image may set it. */
function unsetVariable(script: string, variables: ReadonlyMap<string, string>): string | undefined {
  const used = [...script.matchAll(VARIABLE_WITHOUT_DEFAULT)].map(([, name = '']) => name);
  const isAssigned = (name: string) =>
    new RegExp(`\\b${name}:?=|\\b(for|read)\\b[^\\n;$]*\\b${name}\\b`).test(script);
  return used.find((name) => !variables.has(name) && !SET_BY_SHELL.test(name) && !isAssigned(name));
}

/** The configuration files that differ from the mounted ones. A launcher's argument can name one. */
function writtenBy(
  { mounts }: StartedContainer,
  { files, launch }: SandboxOutcome,
  systems: PluginCatalog,
): ConfFile[] | Obstacle {
  const mounted = [...mountedFiles(mounts).values()];
  const nameOf = (path: string) => systems.declaredName(posix.basename(path));
  const changedVersionsOf = (name: string) =>
    [...files]
      .filter(([path, text]) => nameOf(path) === name && !mounted.includes(text))
      .map(([, text]) => text);

  const copies: ConfFile[] = [];
  for (const name of systems.files.keys()) {
    const argument = launch?.args.find(
      (path) => files.has(path) && posix.extname(nameOf(path)) === posix.extname(name),
    );
    const versions = argument ? [files.get(argument)!] : changedVersionsOf(name);
    const [text, conflicting] = new Set(versions);
    if (conflicting !== undefined) return { obstacle: assume('writes-several', { name }) };

    if (text !== undefined)
      copies.push({
        name,
        text,
        edit: () => `A start script writes \`${name}\`. Set the property there.`,
      });
  }

  return copies;
}

function filesBelow(files: ReadonlyMap<string, string>, directory: string): Map<string, string> {
  const below = [...files].filter(([path]) => path.startsWith(`${directory}/`));
  return new Map(below.map(([path, text]) => [path.slice(directory.length + 1), text]));
}
