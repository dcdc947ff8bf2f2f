/** Reads the folders that Cloudera Manager writes for each process. Its client files are read as a plain folder. */

import { basename, dirname } from 'node:path';
import { groupBy } from '../../../core/base/util/lists.ts';
import { stated } from '../../../core/plugin/declarations/assumption.ts';
import { type ConfFile, confFileFromKeys, readConfFile, type SourceReader } from '../reading.ts';
import { readDirectory } from './directory.ts';
import { assume } from './wordings.ts';

/** Matches a process folder such as `1546-hdfs-NAMENODE`. The number increases with each start. */
const PROCESS = /^(\d+)-([\w-]+?-[A-Z][A-Za-z_]+)$/;
export const CANNOT_PATCH_CLOUDERA =
  'Cloudera Manager writes these files. Change the property there, using a safety valve if necessary.';

/** Merges the files of all process folders, since each folder has only the keys that its daemon needs. */
export const readClouderaProcesses: SourceReader = (input, systems) => {
  const known = systems.confFilesAmong(input.directoryFiles);
  const all = known.flatMap((path) => {
    const [, number, daemon] = PROCESS.exec(basename(dirname(path))) ?? [];
    return daemon ? [{ path, daemon, number: Number(number) }] : [];
  });
  if (all.length === 0) return undefined;

  const latest = all.filter(
    (file) => !all.some(({ daemon, number }) => daemon === file.daemon && number > file.number),
  );
  const found = latest
    .flatMap(({ path }) => readConfFile(input, systems, path))
    .sort((a, b) => b.text.length - a.text.length);

  // The longest version of a file is the base, and the others add the keys that it lacks. They are reversed so that the
  // longer one wins a conflict. Only the base's lines can be located in the user's files.
  const joined = groupBy(found, ({ name }) => name).map((versions): ConfFile => {
    const [first, ...others] = versions as [ConfFile, ...ConfFile[]];
    const { name } = first;
    const own = new Set(systems.keysIn(name, first.text).map(({ key }) => key));
    const more = others
      .toReversed()
      .flatMap(({ text }) => systems.keysIn(name, text))
      .filter(({ key }) => !own.has(key));
    if (more.length === 0) return { ...first, edit: () => CANNOT_PATCH_CLOUDERA };

    const keys = new Map(more.map((entry) => [entry.key, entry]));
    const copy = confFileFromKeys(systems, name, keys, () => CANNOT_PATCH_CLOUDERA, first.text);
    const lines = first.text.trimEnd().split('\n').length;

    return {
      ...copy,
      locate: (at) => (at.line < lines ? { ...at, file: input.at(first.path!).file } : undefined),
    };
  });
  const otherPaths = known.filter(
    (path) =>
      !PROCESS.test(basename(dirname(path))) && !joined.some(({ name }) => name === basename(path)),
  );
  const beside = readDirectory(input, systems, otherPaths);

  return {
    source: 'the process directories of Cloudera Manager',
    documents: latest.map(({ path }) => path),
    copies: [...joined, ...beside.copies],
    software: ['Cloudera Manager'],
    assumptions: [stated(assume('merged-processes'))],
    editNew: () => () => CANNOT_PATCH_CLOUDERA,
  };
};
