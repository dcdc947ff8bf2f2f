/** Finds the schemas that the files of a new project name for editors, so that it needs no copy of them. */

import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { packageRoot } from '../core/base/util/package-root.ts';
import { relativeReference } from '../core/base/util/paths.ts';

export interface SchemaFolder {
  /** The path from the project. */
  readonly path: string;
  /** False if no `node_modules` has Quorate, so that the path leads to this copy of it. */
  readonly isInstalled: boolean;
}

const INSTALLED = 'node_modules/quorate/schemas';

export function findSchemaFolder(project: string): SchemaFolder {
  for (let folder = project; ; folder = dirname(folder)) {
    if (existsSync(join(folder, INSTALLED)))
      return { path: relativeReference(project, join(folder, INSTALLED)), isInstalled: true };
    if (dirname(folder) === folder) break;
  }
  return { path: relativeReference(project, join(packageRoot(), 'schemas')), isInstalled: false };
}

/** Changes the folder in the first line of a file, if that names a schema. */
export function withSchemaFolder(text: string, { path }: SchemaFolder): string {
  // Editors end the path at a blank, and decode it as a URL.
  const folder = path.replace(/[ %#]/g, encodeURIComponent);
  return text.replace(/(?<=^# yaml-language-server: \$schema=)\.\/schemas/, () => folder);
}
