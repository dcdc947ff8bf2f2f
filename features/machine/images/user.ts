/**
 * Chooses the user of a container.
 *
 * Many images start as root, hand their data directory to the service's user, and then become that user. Their
 * entrypoints skip all this unless they are root. So a container that can have only one user starts as the final one:
 * the owner of its data. PostgreSQL's image, for example, has no `USER`, but its volume belongs to 999.
 */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { unique, uniqueBy } from '../../../core/base/util/lists.ts';
import { didYouMean } from '../../../core/plugin/values/names.ts';
import { resolveInRoot, statusOf } from './root-paths.ts';
import type { Image } from './store.ts';
import type { Owner } from './unpack.ts';

const NUMERIC_ID = /^\d+$/;
const ROOT_USER = /^(root|0)?(:|$)/;

export interface ContainerUser extends Owner {
  readonly home: string;
  /** Its own group comes first. */
  readonly groups: readonly number[];
}

interface UserChoice {
  readonly program: string;
  /** The program's `user`. */
  readonly declared: string | undefined;
  readonly addedGroups: readonly string[];
  readonly dataPaths: readonly string[];
  readonly isOnlyUser: boolean;
}

/** @throws QuorateError services/image-user */
export function chooseUser(image: Image, choice: UserChoice): ContainerUser {
  const { declared, isOnlyUser, addedGroups } = choice;
  const named = declared || image.config.User || '';
  const isLeftToUs = isOnlyUser && (declared ? declared === ':' : ROOT_USER.test(named));
  const [user, group] = (isLeftToUs ? ownerOfData(image, choice) : named).split(':');

  const find = (file: string, key: string) => {
    const entries = readAccounts(image, file);
    const entry = entries.find(([name, , id]) => key === name || key === id);
    if (entry || NUMERIC_ID.test(key)) return entry;

    const names = entries.map(([name]) => name!);
    const facts = { name: choice.program, why: `the image has no \`${key}\` in ${file}` };
    throw new QuorateError('services/image-user', facts, didYouMean(key, names));
  };

  const groupId = (key: string) => Number(find('/etc/group', key)?.[2] ?? key);

  const [account, , uid = user, ownGid = '0', , home = '/'] =
    find('/etc/passwd', user || '0') ?? [];
  const gid = group ? groupId(group) : Number(ownGid);

  // As in Docker, naming a group leaves out those that list the user.
  const memberships = readAccounts(image, '/etc/group').flatMap(([, , id, members = '']) =>
    !group && account && members.split(',').includes(account) ? Number(id) : [],
  );
  const groups = unique([gid, ...memberships, ...addedGroups.map(groupId)]);
  return { uid: Number(uid), gid, home, groups };
}

/** Returns `UID:GID`. Images without a volume often keep their data in the working directory. */
function ownerOfData(
  { root, attributes, config }: Image,
  { program, dataPaths }: UserChoice,
): string {
  const ownersOf = (paths: readonly string[]) =>
    paths.flatMap((path) => {
      const inRoot = resolveInRoot(root, path);
      const owner = attributes[inRoot];
      return owner?.uid && statusOf(join(root, inRoot))?.isDirectory() ? { ...owner, path } : [];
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
