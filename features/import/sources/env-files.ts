/** Environment files that come without a Compose file, as used by `docker run --env-file`. */

import { readEnvFile } from '../../compose/env-file.ts';
import type { SourceReader } from '../reading.ts';
import { containerFiles, createEnvironmentKeySetter } from './container.ts';
import { readDirectory } from './directory.ts';

export const readEnvFiles: SourceReader = (input, systems) => {
  const paths = input.candidates(/^config$|\.env$/);
  if (paths.length === 0) return undefined;

  const variables = new Map(
    paths.flatMap((path) => [...readEnvFile(input, path, () => undefined)]),
  );
  const beside = readDirectory(input, systems, input.directoryFiles);
  const mounted = beside.copies.filter(({ hosts }) => !hosts);
  const spec = { names: [], image: '', command: [], variables, mounted, setVariable: () => {} };
  const copies = containerFiles(spec, [], systems);
  if (copies.every((copy) => mounted.includes(copy))) return undefined;

  return {
    ...beside,
    source: 'the variables of containers',
    documents: paths,
    copies: [...copies, ...beside.copies.filter(({ hosts }) => hosts)],
    editNew: (file) => createEnvironmentKeySetter([spec], systems, file),
  };
};
