/**
 * Chooses the one user of a container.
 *
 * Many images start as root, hand their data directory to the service's user, and then become that user. That needs
 * two users, and a namespace without privileges has only one. Their entrypoints skip all this unless they are root, so
 * the container starts as the final user: the owner of its data. PostgreSQL's image, for example, has no `USER`, but
 * its volume belongs to 999.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { uniqueBy } from '../../../core/base/util/lists.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { resolveInRoot, statusOf } from './root-paths.ts';
import type { Image } from './store.ts';
import type { Owner } from './unpack.ts';

const NUMERIC_ID = /^\d+$/;
const ROOT_USER = /^((root|0)(:|$)|$)/;

export interface ContainerUser extends Owner {
  readonly home: string;
}

interface UserChoice {
  readonly program: string;
  /** The program's `user`. */
  readonly declared: string | undefined;
  readonly dataPaths: readonly string[];
}

/** @throws QuorateError services/image-user */
export function chooseUser(image: Image, choice: UserChoice): ContainerUser {
  const { User: imageUser = '' } = image.config;
  const spec =
    choice.declared || (ROOT_USER.test(imageUser) ? ownerOfData(image, choice) : imageUser);
  const [user = '', group] = spec.split(':');

  const find = (file: string, key: string) => {
    const entries = readAccounts(image, file);
    const entry = entries.find(([name, , id]) => key === name || key === id);
    if (entry || NUMERIC_ID.test(key)) return entry;

    const names = entries.map(([name]) => name!);
    const facts = { name: choice.program, why: `the image has no \`${key}\` in ${file}` };
    throw new QuorateError('services/image-user', facts, didYouMean(key, names));
  };

  const [, , uid = user, ownGid = '0', , home = '/'] = find('/etc/passwd', user) ?? [];
  const gid = group ? (find('/etc/group', group)?.[2] ?? group) : ownGid;
  return { uid: Number(uid), gid: Number(gid), home };
}

/** Returns `UID:GID`. Images without a volume often keep their data in the working directory. */
function ownerOfData({ root, owners, config }: Image, { program, dataPaths }: UserChoice): string {
  const ownersOf = (paths: readonly string[]) =>
    paths.flatMap((path) => {
      const owner = owners[resolveInRoot(root, path)];
      return owner ? { ...owner, path } : [];
    });

  const candidates = uniqueBy(ownersOf(dataPaths), ({ uid }) => uid);
  if (candidates.length > 1) {
    const owned = candidates.map(({ path, uid }) => `${path} to ${uid}`).join(', ');
    const why = `its volumes belong to several users (${owned})`;
    throw new QuorateError('services/image-user', { name: program, why });
  }

  const owner = candidates[0] ?? ownersOf([config.WorkingDir || '/'])[0];
  return owner ? `${owner.uid}:${owner.gid}` : '0';
}

/** Returns the fields of each line. */
function readAccounts({ root }: Image, file: string): string[][] {
  const path = join(root, resolveInRoot(root, file));
  const lines = statusOf(path)?.isFile() ? readFileSync(path, 'utf8').split('\n') : [];
  return lines.filter((line) => line !== '').map((line) => line.split(':'));
}
