/** Implements `quorate ui`: serves the page locally, or exports it as a static site. */

import { join, resolve } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { writeOutput } from '../../../core/base/output/outputs.ts';
import { compact } from '../../../core/base/util/lists.ts';
import { ConfigProblems } from '../../../features/config/problems.ts';
import {
  loadProjectSettings,
  type ProjectSettings,
} from '../../../features/config/project-settings.ts';
import { SecretMask } from '../../../report/redaction/secret-mask.ts';
import { redactForPage } from '../../../report/redaction/sources.ts';
import { formatNote } from '../../../report/text/style.ts';
import { pluralize } from '../../../report/text/units.ts';
import { buildWebPage } from '../../../report/web/page.ts';
import { CommandOutput } from '../../output/command-output.ts';
import { SignalHandler } from '../../signal-handler.ts';
import { NO_FILES, WatchedFiles } from '../run/watch/files.ts';
import { removeSolutions } from './homework.ts';
import { openBrowser } from './open-browser.ts';
import { PageDirectory, type PageFiles } from './page-files.ts';
import { PageServer } from './page-server.ts';
import { buildPlaygroundPage } from './playground.ts';

export interface UiFlags {
  readonly color?: boolean;
  readonly config?: string | boolean;
  readonly port?: number;
  readonly open?: boolean;
  readonly export?: string;
  readonly homework?: boolean;
}

/** Returns the exit code. The local server runs until a signal arrives. */
export async function uiCommand(target: string, flags: UiFlags): Promise<number> {
  if (flags.homework && flags.export === undefined) {
    throw new QuorateError('exercise/homework-is-a-site');
  }
  const page = new CommandOutput(flags.color);
  const directory = new PageDirectory(target);
  const project = await loadProjectSettings(flags.config ?? true);
  const pageFiles = await directory.read(project.settings);
  const cannotShow = Object.keys(pageFiles.files).length === 0 || flags.export !== undefined;
  if (pageFiles.loaded.problems.length > 0 && cannotShow) return page.rejectFiles(pageFiles.loaded);
  if (flags.export !== undefined)
    return exportSite(flags.export, directory, pageFiles, page, flags);
  return serve(directory, pageFiles, project, page, flags);
}

async function exportSite(
  path: string,
  directory: PageDirectory,
  original: PageFiles,
  page: CommandOutput,
  { homework }: UiFlags,
): Promise<number> {
  const file = join(path, 'index.html');
  const { mask, keepsPasswords } = maskOfSite(original);
  // Trim the sources first. Once the solutions are removed, values that only they read would look unused.
  const reduced = redactForPage(original.loaded, mask, directory.directory);
  const texts = new Map(reduced.files);
  if (homework)
    for (const [name, text] of removeSolutions({ ...original.loaded, sources: texts }))
      texts.set(name, text);

  const exported = homework ? await directory.read(original.settings, texts) : original;
  if (exported.loaded.problems.length > 0) return page.rejectFiles(exported.loaded);

  const files = Object.fromEntries(
    [...texts].filter(([name]) => Object.hasOwn(exported.files, name)),
  );
  const options = { mode: 'site', isHomework: homework, isReduced: reduced.isChanged } as const;
  const scenarios = exported.loaded.scenarios.map((scenario) => ({
    ...scenario,
    name: mask.inTitle(scenario.name, Object.values(scenario.cell)),
  }));

  const shown = { ...exported, files, loaded: { ...exported.loaded, scenarios } };
  writeOutput(file, await buildWebPage({ ...buildPlaygroundPage(shown, options), mask }), 'markup');
  if (keepsPasswords)
    page.print([formatNote('the page keeps the passwords that exercises use', page.style)]);
  page.print([
    ...problemNotes(exported, page),
    `wrote ${file}: ${pluralize(scenarios.length, 'scenario')}`,
  ]);
  return 0;
}

/** Answers are graded with the original files, so students need the passwords that an exercise uses. */
function maskOfSite({ loaded: { sources, scenarios, clusters } }: PageFiles) {
  const fullMask = new SecretMask(sources, scenarios, clusters);
  const exercises = scenarios.flatMap(
    ({ exercise, file }) => (exercise && sources.get(file)) || [],
  );
  const usedSecrets = new Set(
    [...fullMask.spellings]
      .filter(([spelling]) => exercises.some((text) => text.includes(spelling)))
      .map(([, secret]) => secret),
  );
  const unusedSpellings = [...fullMask.spellings].filter(([, secret]) => !usedSecrets.has(secret));
  const keepsPasswords = usedSecrets.size > 0;
  return { mask: keepsPasswords ? SecretMask.of(unusedSpellings) : fullMask, keepsPasswords };
}

async function serve(
  directory: PageDirectory,
  initialFiles: PageFiles,
  firstProject: ProjectSettings,
  page: CommandOutput,
  { port = 0, open, config = true }: UiFlags,
): Promise<number> {
  let currentFiles = initialFiles;
  let project = firstProject;
  const server = new PageServer((changes) =>
    buildWebPage({
      ...buildPlaygroundPage(currentFiles, { mode: 'ui', live: { changes } }),
      mask: maskOfSite(currentFiles).mask,
    }),
  );
  const link = await server.open(port);
  let lastReload = Promise.resolve();

  const reload = async () => {
    const errors: string[] = [];
    try {
      project = await loadProjectSettings(config);
    } catch (error) {
      if (!(error instanceof ConfigProblems || error instanceof QuorateError)) throw error;
      errors.push(`${error.message}; the earlier settings still apply`);
    }

    currentFiles = await directory.read(project.settings);
    updateWatchList();
    const { files, settings, course, problems } = currentFiles;
    server.broadcast({ files, settings, course, problems: [...errors, ...problems] });
  };

  const monitored = new WatchedFiles([directory.target], () => {
    lastReload = lastReload.then(reload);
  });

  const updateWatchList = () =>
    monitored.setFiles({
      ...NO_FILES,
      files: compact([...currentFiles.loaded.sources.keys(), project.file]).map((file) =>
        resolve(directory.directory, file),
      ),
    });

  updateWatchList();
  await monitored.ready();
  page.print([
    ...problemNotes(currentFiles, page),
    page.style.bold(link),
    page.style.dim('Open this link in a browser. Changed files are loaded again. Ctrl-C ends it.'),
  ]);

  if (open && !(await openBrowser(link))) {
    page.print([formatNote('no browser could be started', page.style)]);
  }

  return new Promise((resolve) => new SignalHandler(() => resolve(0)));
}

function problemNotes({ problems }: PageFiles, { style }: CommandOutput): string[] {
  return problems.map((problem) => formatNote(problem, style));
}
