/** The commands that give a new project a copy of Quorate that its CI can install too. */

import { isAbsolute, posix } from 'node:path';
import { quoted } from '../core/plugin/values/shell-words.ts';
import { packageVersion } from '../core/scenario/version.ts';
import { declaredIn, installSpecifier, isOriginUnknown } from './install-specifier.ts';

export interface InstallInstructions {
  readonly commands: readonly string[];
  readonly notes: readonly string[];
}

/**
 * Call it after package.json is written. `isNew` is false if the project already had one.
 *
 * CI can install from a URL or from a tarball inside the project, so these need only a plain `npm install`. Any other
 * `file:` source exists only on this machine, and must be packed into the project. That is advised in a note, instead
 * of in the commands, if the project already depends on Quorate or if this copy cannot be packed.
 */
export function installation(
  project: string,
  isNew: boolean,
  isPlugin: boolean,
): InstallInstructions {
  const declared = declaredIn(project);
  const isInstalled = !isNew && declared !== undefined;
  const source = declared ?? installSpecifier(project);
  const path = source.startsWith('file:') ? source.slice('file:'.length) : undefined;
  const installCommand = declared ? 'npm install' : `npm install ${quoted(source)}`;
  const directInstall = isInstalled ? [] : [installCommand];
  if (path === undefined) return { commands: directInstall, notes: [] };
  if (isPackedInside(path))
    return { commands: directInstall, notes: [commitNote(posix.normalize(path))] };

  const file = `quorate-${packageVersion()}.tgz`;
  const install = `npm install ${isPlugin ? '--save-dev ' : ''}./${file}`;
  // An installed copy has no sources, so npm cannot pack it.
  if (isOriginUnknown() && !isInstalled) {
    const notes = [
      'This refers to a local installation directory that other machines do not have.',
      `For CI, copy ${file} into the project, run \`${install}\`, and commit it.`,
    ];
    return { commands: directInstall, notes };
  }
  const packAndInstall = [`npm pack --quiet ${quoted(path)}`, install];
  if (!isInstalled) return { commands: packAndInstall, notes: [commitNote(file)] };
  const note = `CI cannot access ${path}. Run \`${packAndInstall.join(' && ')}\`, and commit that file.`;
  return { commands: [], notes: [note] };
}

function isPackedInside(path: string): boolean {
  return path.endsWith('.tgz') && !isAbsolute(path) && !posix.normalize(path).startsWith('..');
}

function commitNote(file: string): string {
  return `Commit ${file} so that CI can install Quorate, which is not published to a registry.`;
}
