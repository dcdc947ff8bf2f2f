/** Detects the format of the user's files, and reads them. */

import { basename, sep } from 'node:path';
import { QuorateError } from '../../core/base/errors/quorate-error.ts';
import { formatList } from '../../core/plugin/values/problem.ts';
import type { ImportInput } from './input.ts';
import { fileGeneratedFromTemplate } from './placeholders.ts';
import type { SourceContents, SourceReader } from './reading.ts';
import { readBlueprint } from './sources/blueprint.ts';
import { readClouderaProcesses } from './sources/cloudera.ts';
import { readClouderaExport } from './sources/cloudera-export.ts';
import { readCompose } from './sources/compose.ts';
import { readConfPage } from './sources/conf-page.ts';
import { readPlainDirectory } from './sources/directory.ts';
import { readEnvFiles } from './sources/env-file.ts';
import { findCustomResourceKind, readKubernetes } from './sources/kubernetes.ts';
import { findHelmCharts, isUnrenderedHelmManifest } from './sources/kubernetes-manifests.ts';
import type { PluginCatalog } from './systems.ts';

/** The format readers in the order they are tried. Formats that say more about the hosts come first. */
const SOURCES: readonly SourceReader[] = [
  readBlueprint,
  readClouderaExport,
  readCompose,
  readKubernetes,
  readClouderaProcesses,
  readConfPage,
  readEnvFiles,
  readPlainDirectory,
];

/**
 * Reads the input with the first format that matches. Returns undefined if the input has problems.
 * @throws QuorateError import/chart-not-rendered, import/archive, command-line/no-conf-files
 */
export function readSource(input: ImportInput, systems: PluginCatalog): SourceContents | undefined {
  const [chart] = findHelmCharts(input).filter(
    (candidate) => !input.file || input.file.startsWith(candidate + sep),
  );

  for (const source of SOURCES) {
    // Refuse an unrendered Helm chart: its files are templates, even where they look complete.
    const readsPlainFiles = SOURCES.indexOf(source) > SOURCES.indexOf(readKubernetes);
    if (chart !== undefined && readsPlainFiles && hasOnlyCharts(input, systems)) break;
    const reading = source(input, systems);
    if (input.problems.length > 0) return undefined;
    if (reading) return reading;
  }

  // No reader has accepted the input. The rest only chooses the most specific error.
  const manifest = input
    .candidates(/\.ya?ml$/)
    .find((path) => isUnrenderedHelmManifest(input.text(path) ?? ''));
  const usesHelm = /\.(Values|Release|Chart)\b|include "/.test(input.text(manifest ?? '') ?? '');
  if (chart !== undefined || usesHelm) {
    const near = chart === undefined ? '' : input.sources.nameOf(chart);
    const directory = chart === process.cwd() ? '.' : near || '<chart>';
    throw new QuorateError('import/chart-not-rendered', { path: input.path, chart: directory });
  }

  const kind = findCustomResourceKind(input, systems);
  if (kind !== undefined) throw new QuorateError('import/operator', { kind });

  const template =
    manifest ??
    input.candidates(/./).find((path) => fileGeneratedFromTemplate(systems, basename(path)));
  if (template !== undefined)
    throw new QuorateError('import/only-templates', {
      path: input.path,
      template: input.nameOf(template),
    });

  const [archive] = input.candidates(/./).filter((path) => /\.(zip|tar|tgz|gz)$/i.test(path));
  if (archive !== undefined)
    throw new QuorateError('import/archive', { path: input.sources.nameOf(archive) });

  const files = systems.withWorkloads.flatMap(({ configuration = {} }) =>
    Object.keys(configuration).slice(0, 1),
  );

  throw new QuorateError('command-line/no-conf-files', {
    folder: input.path,
    kind: input.file ? 'file' : 'directory',
    files: formatList(files),
  });
}

function hasOnlyCharts(input: ImportInput, systems: PluginCatalog): boolean {
  const charts = findHelmCharts(input);
  const confPaths = systems.confFilesAmong(input.candidates(/./));
  return confPaths.every((path) => charts.some((chart) => path.startsWith(chart + sep)));
}
