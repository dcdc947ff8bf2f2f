/** Reads the folders that Cloudera Manager writes for each process. Its client files are read as a plain folder. */

import { basename, dirname } from 'node:path';
import { groupBy } from '../../../core/base/util/lists.ts';
import { stated } from '../../../core/plugin/declarations/assumption.ts';
import type { ImportInput } from '../../source-files/input.ts';
import {
  type ConfFile,
  confFileFromKeys,
  type LocatedValue,
  readConfFile,
  type SourceReader,
} from '../reading.ts';
import type { PluginCatalog } from '../systems.ts';
import { readDirectory } from './directory.ts';
import { assume } from './wordings.ts';

/** Matches a process folder such as `1546-hdfs-NAMENODE`. The number increases with each start. */
const PROCESS = /^(\d+)-([\w-]+?-[A-Z][A-Za-z_]+)$/;
export const CANNOT_PATCH_CLOUDERA =
  'Cloudera Manager writes these files. Change the property there, using a safety valve if necessary.';

/** Merges the files of all process folders, since each folder has only the keys that its daemon needs. */
export const readClouderaProcesses: SourceReader = (input, systems) => {
  const confPaths = systems.confFilesAmong(input.directoryFiles);
  const latestPaths = filesOfLatestStarts(confPaths);
  if (latestPaths.length === 0) return undefined;

  const longestFirst = latestPaths
    .flatMap((path) => readConfFile(input, systems, path))
    .sort((a, b) => b.text.length - a.text.length);
  const merged = groupBy(longestFirst, ({ name }) => name).map((versions) =>
    mergeVersions(input, systems, versions),
  );

  const mergedNames = merged.map(({ name }) => name);
  const otherPaths = confPaths.filter(
    (path) => !processFileAt(path) && !mergedNames.includes(basename(path)),
  );
  const beside = readDirectory(input, systems, otherPaths);

  return {
    source: 'the process directories of Cloudera Manager',
    documents: latestPaths,
    copies: [...merged, ...beside.copies],
    software: ['Cloudera Manager'],
    assumptions: [stated(assume('merged-processes'))],
    editNew: () => () => CANNOT_PATCH_CLOUDERA,
  };
};

interface ProcessFile {
  readonly path: string;
  readonly daemon: string;
  readonly startNumber: number;
}

function processFileAt(path: string): ProcessFile | undefined {
  const [, number, daemon] = PROCESS.exec(basename(dirname(path))) ?? [];
  return daemon ? { path, daemon, startNumber: Number(number) } : undefined;
}

function filesOfLatestStarts(paths: readonly string[]): string[] {
  const files = paths.flatMap((path) => processFileAt(path) ?? []);
  const isOutdated = (file: ProcessFile) =>
    files.some(
      ({ daemon, startNumber }) => daemon === file.daemon && startNumber > file.startNumber,
    );
  return files.filter((file) => !isOutdated(file)).map(({ path }) => path);
}

/** The longest version of a file is the base, and the others add the keys that it lacks. */
function mergeVersions(
  input: ImportInput,
  systems: PluginCatalog,
  longestFirst: readonly ConfFile[],
): ConfFile {
  const base = longestFirst[0]!;
  const { name } = base;
  const edit = () => CANNOT_PATCH_CLOUDERA;

  const baseKeys = new Set(systems.keysIn(name, base.text).map(({ key }) => key));
  const addedKeys = new Map<string, LocatedValue>();
  // Reversed, so that the longer version wins a conflict.
  for (const { text } of longestFirst.slice(1).reverse()) {
    for (const entry of systems.keysIn(name, text)) {
      if (!baseKeys.has(entry.key)) addedKeys.set(entry.key, entry);
    }
  }
  if (addedKeys.size === 0) return { ...base, edit };

  // Only the base's lines can be located in the user's files.
  const baseLineCount = base.text.trimEnd().split('\n').length;
  return {
    ...confFileFromKeys(systems, name, addedKeys, edit, base.text),
    locate: (at) =>
      at.line < baseLineCount ? { ...at, file: input.at(base.path!).file } : undefined,
  };
}
