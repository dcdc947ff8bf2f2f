/** Detects the format of the user's files, and reads them. */

import { basename, sep } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { ImportInput } from '../source-files/input.ts';
import { fileGeneratedFromTemplate } from './placeholders.ts';
import type { SourceContents, SourceReader } from './reading.ts';
import { readBlueprint } from './sources/blueprint.ts';
import { readClouderaProcesses } from './sources/cloudera.ts';
import { readClouderaExport } from './sources/cloudera-export.ts';
import { readCompose } from './sources/compose/projects.ts';
import { readConfPage } from './sources/conf-page.ts';
import { readPlainDirectory } from './sources/directory.ts';
import { readEnvFiles } from './sources/env-files.ts';
import { findCustomResourceKind, readKubernetes } from './sources/kubernetes.ts';
import { findHelmCharts, isUnrenderedHelmManifest } from './sources/kubernetes-manifests.ts';
import type { PluginCatalog } from './systems.ts';

/** The readers in the order they are tried. Formats that say more about the hosts come first. */
const DEPLOYMENT_READERS: readonly SourceReader[] = [
  readBlueprint,
  readClouderaExport,
  readCompose,
  readKubernetes,
];
const PLAIN_FILE_READERS: readonly SourceReader[] = [
  readClouderaProcesses,
  readConfPage,
  readEnvFiles,
  readPlainDirectory,
];

const HELM_ACTION = /\.(Values|Release|Chart)\b|include "/;
const ARCHIVE = /\.(zip|tar|tgz|gz)$/i;
const ANY_NAME = /./;

/**
 * Reads the input with the first format that matches. Returns undefined if the input has problems.
 * @throws QuorateError import/chart-not-rendered, import/archive, command-line/no-conf-files
 */
export function readSource(input: ImportInput, systems: PluginCatalog): SourceContents | undefined {
  const [chart] = findHelmCharts(input).filter(
    (candidate) => !input.file || input.file.startsWith(candidate + sep),
  );

  for (const read of [...DEPLOYMENT_READERS, ...PLAIN_FILE_READERS]) {
    // Refuse an unrendered Helm chart: its files are templates, even where they look complete.
    if (chart !== undefined && PLAIN_FILE_READERS.includes(read) && hasOnlyCharts(input, systems))
      break;

    const reading = read(input, systems);
    if (input.problems.length > 0) return undefined;
    if (reading) return reading;
  }

  throw unreadableSourceError(input, systems, chart);
}

/** Chooses the most specific error for an input that no reader has accepted. */
function unreadableSourceError(
  input: ImportInput,
  systems: PluginCatalog,
  chart: string | undefined,
): QuorateError {
  const manifest = input
    .candidates(/\.ya?ml$/)
    .find((path) => isUnrenderedHelmManifest(input.text(path) ?? ''));
  const usesHelm = HELM_ACTION.test(input.text(manifest ?? '') ?? '');
  if (chart !== undefined || usesHelm) {
    const chartPath = chart === undefined ? '' : input.sources.nameOf(chart);
    const directory = chart === process.cwd() ? '.' : chartPath || '<chart>';
    return new QuorateError('import/chart-not-rendered', { path: input.path, chart: directory });
  }

  const kind = findCustomResourceKind(input, systems);
  if (kind !== undefined) return new QuorateError('import/operator', { kind });

  const template =
    manifest ??
    input.candidates(ANY_NAME).find((path) => fileGeneratedFromTemplate(systems, basename(path)));
  if (template !== undefined)
    return new QuorateError('import/only-templates', {
      path: input.path,
      template: input.nameOf(template),
    });

  const [archive] = input.candidates(ANY_NAME).filter((path) => ARCHIVE.test(path));
  if (archive !== undefined)
    return new QuorateError('import/archive', { path: input.sources.nameOf(archive) });

  const files = systems.withWorkloads.flatMap(({ configuration = {} }) =>
    Object.keys(configuration).slice(0, 1),
  );

  return new QuorateError('command-line/no-conf-files', {
    folder: input.path,
    kind: input.file ? 'file' : 'directory',
    files: formatList(files),
  });
}

function hasOnlyCharts(input: ImportInput, systems: PluginCatalog): boolean {
  const charts = findHelmCharts(input);
  const confPaths = systems.confFilesAmong(input.candidates(ANY_NAME));
  return confPaths.every((path) => charts.some((chart) => path.startsWith(chart + sep)));
}
