/** The container of a Compose service: its image, command, variables and mounted files. */

import { basename, dirname, sep } from 'node:path';
import type { Span } from '../../../../core/plugin/values/source.ts';
import { DISK_FILES } from '../../../../core/scenario/load/disk-files.ts';
import {
  GRANT_KINDS,
  type Grant,
  type InlineContent,
  type Volume,
  withoutReplaced,
} from '../../../compose/keys/mounts.ts';
import type { ComposeProject } from '../../../compose/project.ts';
import type { ComposeService } from '../../../compose/service.ts';
import { escapeVariables } from '../../../compose/variables.ts';
import { type ConfFile, type Mount, readConfFile } from '../../reading.ts';
import type { PluginCatalog } from '../../systems.ts';
import type { ContainerSpec } from '../container.ts';
import { visibleFiles } from '../mounts.ts';
import { readBuiltCommand, readBuiltVolumes } from './build.ts';

const CONF_DIRECTORY = /(conf\w*|etc\/\w+)\/?$/;
const SCRIPT_OR_CONF_FILE = /\.(sh|bash|py|xml|cfg|conf|properties|env|template|tmpl)$/;

/** A file that a service names, and that the project does not have. */
export interface MissingFile {
  readonly field: string;
  readonly path: string;
  readonly at: Span;
  /** True if Docker or another program manages the file, rather than the project. */
  readonly isExternal?: boolean;
}

export class ComposeContainer {
  readonly spec: ContainerSpec;
  readonly missing: MissingFile[] = [];
  /** The path of the Dockerfile, if it contributes to `spec`. */
  readonly dockerfile: string | undefined;

  constructor(
    private readonly project: ComposeProject,
    private readonly systems: PluginCatalog,
    service: ComposeService,
  ) {
    const { names } = service.networks;
    const { entrypoint, command: args = [] } = service;
    const command = [...(entrypoint ?? []), ...args];
    const built = readBuiltCommand(service, project);
    this.dockerfile = built?.dockerfile;

    const image = imageOf(service);
    const { variables, missingFiles } = service.readAllVariables();
    for (const { writtenPath, pathAt } of missingFiles)
      this.missing.push({ field: 'env_file', path: writtenPath, at: pathAt });

    this.spec = {
      names,
      image,
      command,
      builtCommand: built?.argv,
      builtVolumes: readBuiltVolumes(service, project),
      replacesEntrypoint: entrypoint !== undefined,
      before: service.hookCommands('pre_start'),
      after: service.hookCommands('post_start'),
      variables,
      ...visibleFiles(this.#mounts(service), { image, command, variables }),
      setVariable: service.setVariable,
    };
  }

  #mounts(service: ComposeService): Mount[] {
    return [
      ...this.#volumes(service, []),
      ...service.tmpfs.map(({ target }) => ({ target })),
      ...GRANT_KINDS.flatMap((kind) =>
        service.grants(kind).map((grant) => this.#grantedMount(grant)),
      ),
    ];
  }

  /** @param chain the services whose `volumes_from` led here, to stop cycles */
  #volumes(service: ComposeService, chain: readonly ComposeService[]): Mount[] {
    const inherited = service.volumesFrom.flatMap(({ name, at }) => {
      const provider = this.project.serviceNamed(name);
      if (!provider) this.missing.push({ field: 'volumes_from', path: name, at, isExternal: true });
      return provider && !chain.includes(provider)
        ? this.#volumes(provider, [...chain, service])
        : [];
    });

    return withoutReplaced([
      ...inherited,
      ...service.volumes.map((volume) => this.#volume(volume)),
    ]);
  }

  /** A volume without files yields a bare `target`, which only hides what is below it. */
  #volume(volume: Volume): Mount {
    const { target, source, boundPath } = volume;
    return {
      ...(boundPath === undefined ? { target } : this.#bindMount(boundPath, volume, 'volumes')),
      source,
      isPersistent: !volume.isInMemory,
      isReadOnly: this.project.quietly(() => volume.isReadOnly),
    };
  }

  #grantedMount(grant: Grant): Mount {
    const { kind, source, target, file, at } = grant;
    if (file) return this.#bindMount(file.path, grant, kind);

    const name = this.systems.declaredName(basename(target));
    if (!this.systems.files.has(name)) return { target };

    const { inlineContent } = grant;
    if (inlineContent)
      return { target, files: [{ path: '', copy: this.#inlineFile(name, inlineContent) }] };

    this.missing.push({ field: kind, path: source, at, isExternal: true });
    return { target, files: [] };
  }

  #inlineFile(name: string, content: InlineContent): ConfFile {
    const { text } = content;
    if (content.kind === 'variable') {
      const edit = () => `\`${name}\` is the value of the variable \`${content.variable}\`.`;
      return { name, text, edit, locate: () => content.at };
    }

    return {
      name,
      text,
      locate: content.locate,
      edit: (files, key, value) =>
        void content.edit(files, (old) =>
          this.systems.withKey(name, old, key, escapeVariables(value)),
        ),
    };
  }

  #bindMount(path: string, named: Volume | Grant, field: string): Mount {
    const { input } = this.project;
    const { target } = named;
    const kind = DISK_FILES.kindOf(path);
    if (kind === 'directory') return this.#boundDirectory(path, target);

    const isProjectFile =
      kind === 'file' && (!input.isOutside(path) || named.shortForm?.startsWith('..'));
    if (isProjectFile) input.mounted.add(path);

    const name = this.#confFileName(path, target);
    const isConfiguration = name !== undefined || CONF_DIRECTORY.test(target);
    if (!kind && isConfiguration)
      this.missing.push({ field, path: input.nameOf(path), at: named.at });

    const copies = name === undefined ? [] : readConfFile(input, this.systems, path, name);
    return {
      target,
      files: copies.map((copy) => ({ path: '', copy })),
      texts: () => this.#texts(path, [path]),
    };
  }

  /** Identifies a mounted file by its target name, or else by its source name, since scripts may rename it. */
  #confFileName(source: string, target: string): string | undefined {
    return [target, source]
      .map((path) => this.systems.declaredName(basename(path)))
      .find((name) => this.systems.files.has(name));
  }

  #boundDirectory(directory: string, target: string): Mount {
    const { input } = this.project;
    const isInProject = !input.isOutside(directory);
    const isAtFileSystemRoot = dirname(directory) === dirname(dirname(directory));
    const isDataOrSystem = isAtFileSystemRoot || !/conf|etc/.test(target);
    if (!isInProject && isDataOrSystem) return { target };

    const paths = input.below(directory);
    if (isInProject) for (const path of paths) input.mounted.add(path);

    const confPaths = this.systems.confFilesAmong(paths);
    // Duplicate file names suggest per-host subfolders that a script picks from, so read only the top level.
    const hasDuplicates = new Set(confPaths.map((path) => basename(path))).size < confPaths.length;
    const files = confPaths
      .filter((path) => !hasDuplicates || dirname(path) === directory)
      .flatMap((path) => readConfFile(input, this.systems, path))
      .map((copy) => ({ path: pathInMount(directory, copy.path!), copy }));

    return { target, files, texts: () => this.#texts(directory, paths) };
  }

  /** Reads the scripts, templates and configuration files of a mount, which may also have data. */
  #texts(mountSource: string, paths: readonly string[]): Map<string, string> {
    const wanted = paths.filter((path) => path === mountSource || SCRIPT_OR_CONF_FILE.test(path));
    return new Map(
      wanted.flatMap((path) => {
        const text = this.project.input.text(path);
        return text === undefined ? [] : [[pathInMount(mountSource, path), text]];
      }),
    );
  }
}

function pathInMount(source: string, path: string): string {
  return path.slice(source.length + 1).replaceAll(sep, '/');
}

/** Returns the service's image. An image that the project builds gets a name that begins with `./`. */
function imageOf({ image, build }: ComposeService): string {
  if (!build) return image ?? '';
  const parts = [build.context, build.dockerfile ?? [], build.target ?? []].flat();
  return `./${image ?? parts.join('/').replace(/\/$/, '')}`;
}
