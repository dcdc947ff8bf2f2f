/**
 * Collects the files for the page: only those that the loader reads for a scenario or folder.
 * Files outside the project's folder are excluded, even if a symbolic link leads to them.
 */

import { realpathSync, statSync } from 'node:fs';
import { basename, dirname, relative, resolve, sep } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { displayPath } from '../../../core/base/util/paths.ts';
import {
  type DecidingSettings,
  loadSettingsOf,
  NO_SETTINGS,
} from '../../../core/scenario/deciding-settings.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import { isClusterName } from '../../../core/scenario/named-clusters.ts';
import { isImportedFile } from '../../../core/scenario/source.ts';
import { loadCourse } from '../../../features/interactive/course/load-course.ts';
import type { Course } from '../../../report/web/embedded.ts';

const HIDDEN_SEGMENT = /(^|[/\\])\./;

export interface PageFiles {
  readonly loaded: LoadedFiles;
  readonly settings: DecidingSettings;
  readonly course: Course | undefined;
  /** The text of each file, keyed by file name. */
  readonly files: Readonly<Record<string, string>>;
  /** One sentence for each file that is missing, with the reason. */
  readonly problems: readonly string[];
  readonly folder: string;
  /** The last segment of the target's path, such as `ha-hdfs`. */
  readonly targetName: string;
  /** The name of the target, if it is a file. */
  readonly opened: string | undefined;
}

export class PageDirectory {
  /** The current folder, if the target is in it; otherwise the folder of the target. */
  readonly directory: string;
  private readonly isFile: boolean;

  /** @throws QuorateError input/no-such-file */
  constructor(readonly target: string) {
    const status = statSync(target, { throwIfNoEntry: false });
    if (!status && !isClusterName(target))
      throw new QuorateError('input/no-such-file', { path: target });
    this.isFile = !status?.isDirectory();
    const targetDirectory = this.isFile ? dirname(resolve(target)) : resolve(target);
    this.directory = isBelow(targetDirectory, process.cwd()) ? process.cwd() : targetDirectory;
  }

  /** `texts` overrides the contents of files, by name. */
  async read(settings = NO_SETTINGS, texts?: ReadonlyMap<string, string>): Promise<PageFiles> {
    const options = { ...loadSettingsOf(settings), cwd: this.directory, texts };
    const loadedCourse = await loadCourse([resolve(this.target)], options);
    const { loaded, course, courseFiles } = loadedCourse;

    const files: Record<string, string> = {};
    const problems: string[] = [];
    for (const [name, text] of loaded.sources) {
      if (courseFiles.includes(name)) continue;
      if (this.isAllowed(name)) files[name] = text;
      else
        problems.push(`${name} is not shown, because it is outside of ${this.directory} or hidden`);
    }

    // Report load problems of a course here, since its web page would silently omit a broken lesson.
    for (const { message, at } of courseFiles.length > 0 ? loaded.problems : []) {
      problems.push(`${at.file}:${at.line}:${at.column}: ${message}`);
    }

    const { directory: folder, target } = this;
    const opened =
      this.isFile && courseFiles.length === 0 ? displayPath(folder, resolve(target)) : undefined;
    const targetName = basename(resolve(target));
    return { loaded, settings, course, files, problems, folder, opened, targetName };
  }

  /** Whether the file's real path is inside the directory, with no hidden segment (such as `.ssh`) below it. */
  private isAllowed(name: string): boolean {
    try {
      const real = realpathSync(resolve(this.directory, name));
      const directory = realpathSync(this.directory);
      return isBelow(real, directory) && !HIDDEN_SEGMENT.test(relative(directory, real));
    } catch {
      // A named or imported cluster has no file. Any other was removed after the loader read it.
      return isClusterName(name) || isImportedFile(name);
    }
  }
}

function isBelow(path: string, directory: string): boolean {
  return (
    path === directory || path.startsWith(directory.endsWith(sep) ? directory : directory + sep)
  );
}
