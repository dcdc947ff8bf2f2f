/** `-chmod`, `-chown` and `-chgrp`, each with `-R`. */

import { illegalArgument, ioError } from '../../../../../core/stdlib/java/index.ts';
import { exceptionOf } from '../../../../hadoop-common/api.ts';
import type { FsCommand, FsInvocation } from '../command.ts';
import { changedMode, parseMode } from '../permission.ts';

const NAME = '[-_./@a-zA-Z0-9]+';
const OWNER_AND_GROUP = new RegExp(`^(${NAME})?(?::(${NAME})?)?$`);
const GROUP = new RegExp(`^(${NAME})$`);

async function changing(what: string, path: string, task: () => Promise<void>): Promise<void> {
  const error = await exceptionOf(task);
  if (error) throw ioError(`changing ${what} of '${path}': ${error.message}`);
}

export const chmod: FsCommand = {
  min: 2,
  flags: ['R'],
  run(call) {
    const [what = '', ...words] = call.args;
    const mode = parseMode(what);
    if (mode === undefined) {
      throw illegalArgument(`chmod : mode '${what}' does not match the expected pattern.`);
    }
    return call.walk(words, ({ fs, path, text }, { permission, isDirectory }) => {
      const next = changedMode(mode, permission, isDirectory);
      return (
        next === permission || changing('permissions', text, () => fs.setPermission(path, next))
      );
    });
  },
};

export const chown: FsCommand = {
  min: 2,
  flags: ['R'],
  run(call) {
    const [what = ''] = call.args;
    const [match, owner, group] = OWNER_AND_GROUP.exec(what) ?? [];
    if (owner || group) return changeOwner(call, owner, group);
    const flaw =
      match === undefined ? 'match expected pattern for [owner][:group]' : 'specify owner or group';
    throw illegalArgument(`'${what}' does not ${flaw}.`);
  },
};

export const chgrp: FsCommand = {
  min: 2,
  flags: ['R'],
  run(call) {
    const [group = ''] = call.args;
    if (GROUP.test(group)) return changeOwner(call, undefined, group);
    throw illegalArgument(`'${group}' does not match expected pattern for group`);
  },
};

function changeOwner(
  call: FsInvocation,
  user: string | undefined,
  team: string | undefined,
): Promise<void> {
  return call.walk(call.args.slice(1), ({ fs, path, text }, status) => {
    const owner = user && user !== status.owner ? user : null;
    const group = team && team !== status.group ? team : null;
    return (owner || group) && changing('ownership', text, () => fs.setOwner(path, owner, group));
  });
}
