/**
 * The one list of what the real programs of a run read, beyond the files that the loader has read. `--watch`, the
 * protection against overwriting, the masking of secrets and the run's directory all use it.
 */

import { basename, dirname, isAbsolute, join } from 'node:path';
import { registerInputFile } from '../../../core/base/output/inputs.ts';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { allContainerLayers } from '../../../core/plugin/declarations/containers.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { commandPrograms, imagePrograms } from '../../../core/scenario/real-members.ts';
import { entriesOf } from '../../machine/images/root-paths.ts';
import { variableFilesOf } from '../members/containers/variable-files.ts';
import {
  filesNamedBy,
  isCode,
  type NamedFile,
  pathsIn,
  readNamedFile,
  statOf,
} from './named-files.ts';

/** A directory with more files is rather a whole project than a configuration. */
const MAX_FILES_PER_VOLUME = 100;
const MAX_SEARCHED_FILES = 5_000;
/** A program may read such a file by itself, from a volume or with `source`. */
const VARIABLE_FILE_NAME = /^\.env(\.|$)|\.env$/;

export interface InputFile extends NamedFile {
  /** Whether a key of the cluster names it, a volume contains it, or it is only a word of a command or script. */
  readonly origin: 'key' | 'volume' | 'word';
  /** If true, its values are private. */
  readonly hasVariables: boolean;
  /** A word may name what the command writes, as in `touch started`, unless the file is code. */
  readonly mayBeWritten: boolean;
}

/** All paths are absolute, and exist. */
export interface RunInputs {
  readonly files: readonly InputFile[];
  /** The directories that programs mount or copy. */
  readonly directories: readonly string[];
  /** The saved images, as archives or directories. */
  readonly images: readonly string[];
}

export function findInputs(scenario: ScenarioModel): RunInputs {
  const { cluster } = scenario;
  const { programs = [], plugins, secrets = [] } = cluster;
  const variableFiles = variableFilesOf(cluster);
  const files = new Map<string, InputFile>();

  const visit = (path: string, origin: InputFile['origin'], cwd = dirname(path)): void => {
    const file = files.has(path) ? undefined : readNamedFile(path, cwd);
    if (!file) return;

    const hasVariables = variableFiles.includes(path) || VARIABLE_FILE_NAME.test(basename(path));
    const mayBeWritten = origin === 'word' && !isCode(file);
    files.set(path, { ...file, origin, hasVariables, mayBeWritten });
    if (file.text === undefined) return;
    for (const next of pathsIn(path, file.text, cwd)) visit(next, 'word', cwd);
  };

  const plans = imagePrograms(cluster).map(({ command }) => command.image);
  const volumes = plans.flatMap(allContainerLayers).flatMap((layer) => layer.volumes);
  const sources = unique(volumes.flatMap(({ source }) => source ?? []));
  const declared = [
    ...variableFiles,
    ...(cluster.compose?.files ?? []),
    ...secrets.map(({ file }) => file),
    ...sources,
    ...programs.flatMap(({ script, workload }) => [script, workload?.model]),
    ...plugins,
  ];
  for (const path of compact(declared).filter(isAbsolute)) visit(path, 'key');

  const directories = sources.filter((path) => statOf(path)?.isDirectory());
  for (const path of directories.flatMap(filesOfVolume)) visit(path, 'volume');

  // A process in an image sees none of the user's files but its volumes.
  for (const program of commandPrograms(cluster).filter(({ command }) => !command.image)) {
    for (const path of filesNamedBy(program, scenario)) visit(path, 'word', program.command.cwd);
  }

  // These are settings of the machine or of the user, such as `~/.aws`. They are searched for secrets, but never copied.
  const outside = volumes.flatMap(
    ({ source, isOutsideProject }) => (isOutsideProject && source) || [],
  );
  for (const [path, file] of files) {
    if (outside.some((source) => `${path}/`.startsWith(`${source}/`)))
      files.set(path, { ...file, obstacle: 'it is no part of the project' });
  }

  const images = unique(plans.map(({ path }) => path)).filter(statOf);
  return { files: [...files.values()], directories, images };
}

/** Keeps all outputs off these inputs. A volume's other files, or a word, may be an earlier report, which stays replaceable. */
export function protectInputs({ files, images }: RunInputs): void {
  const named = files.flatMap(({ path, origin, mayBeWritten }) =>
    origin === 'volume' || mayBeWritten ? [] : path,
  );
  const partsOfImages = images.flatMap((path) =>
    statOf(path)?.isDirectory() ? [...filesBelow(path)] : path,
  );
  for (const path of [...named, ...partsOfImages]) registerInputFile(path);
}

/** Of a large volume, only the files of variables. */
function filesOfVolume(directory: string): string[] {
  const files = filesBelow(directory).take(MAX_SEARCHED_FILES).toArray().sort();
  if (files.length <= MAX_FILES_PER_VOLUME) return files;
  return files.filter((path) => VARIABLE_FILE_NAME.test(basename(path)));
}

/** Lazy and breadth first, since a volume can be a whole project with its packages. */
function* filesBelow(root: string): Generator<string> {
  const directories = [root];
  for (const directory of directories) {
    for (const entry of entriesOf(directory)) {
      const path = join(directory, entry.name);
      if (entry.isDirectory()) directories.push(path);
      else if (entry.isFile()) yield path;
    }
  }
}
