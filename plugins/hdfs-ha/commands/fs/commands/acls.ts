/** `-getfacl` and `-setfacl` */

import { illegalArgument } from '../../../../../core/stdlib/java/index.ts';
import {
  type AclEntry,
  formatAclEntry,
  formatRwx,
  fullAclEntries,
  parseAclSpec,
} from '../../../protocols/acl.ts';
import type { FsCommand } from '../command.ts';
import { permissionText } from '../format.ts';
import { namenodeOf } from '../namenode.ts';

export const getfacl: FsCommand = {
  max: 1,
  flags: ['R'],
  run: (call) =>
    call.walk(call.args, async (item, { group, owner, permission: mode, hasAcl }) => {
      const { sys } = call;
      sys.print(`# file: ${item.text}\n# owner: ${owner}\n# group: ${group}`);
      if (mode & 0o1000) sys.print(`# flags: --${permissionText(mode).at(-1)}`);
      const entries = fullAclEntries(
        hasAcl ? await namenodeOf(item, call.name).getAclStatus({ src: item.path }) : { mode },
      );
      for (const entry of entries)
        sys.print(`${formatAclEntry(entry)}${effective(entry, entries)}`);
      sys.print('');
    }),
};

/** Returns the `#effective:` suffix if the mask restricts the entry's permission, or else an empty string. */
function effective(entry: AclEntry, all: readonly AclEntry[]): string {
  const mask = all.find(({ isDefault, type }) => isDefault === entry.isDefault && type === 'mask');
  if (!mask || (entry.name === '' && entry.type !== 'group')) return '';
  const permission = entry.permission & mask.permission;
  return permission === entry.permission ? '' : `\t#effective:${formatRwx(permission)}`;
}

const ACTIONS = {
  b: 'removeAcl',
  k: 'removeDefaultAcl',
  m: 'modifyAclEntries',
  x: 'removeAclEntries',
  '-set': 'setAcl',
} as const;

export const setfacl: FsCommand = {
  min: 0,
  flags: [...Object.keys(ACTIONS), 'R'],
  run(call) {
    const [method, other] = Object.entries(ACTIONS).flatMap(([flag, name]) =>
      call.has(flag) ? name : [],
    );
    if (other) throw illegalArgument('Specified flags contains both remove and modify flags');
    if (!method) throw illegalArgument('Expected one of -b, -k, -m, -x or --set options');

    const isWhole = method === 'removeAcl' || method === 'removeDefaultAcl';
    if (!isWhole && call.args.length < 2)
      throw illegalArgument('Missing either <acl_spec> or <path>');

    const spec = isWhole ? [] : parseAclSpec(call.args[0]!, !call.has('x'));
    if (!isWhole && spec.length === 0) throw illegalArgument('Missing <acl_spec> entry');

    const paths = call.args.slice(isWhole ? 0 : 1);
    if (paths.length !== 1)
      throw illegalArgument(paths[0] ? 'Too many arguments' : '<path> is missing');

    return call.walk(paths, async (item) => {
      const namenode = namenodeOf(item, call.name);
      // With `-R`, default ACL entries are applied only to directories.
      const entries = spec.filter(
        ({ isDefault }) => !isDefault || item.isDirectory || !call.has('R'),
      );
      if (isWhole) await namenode[method]({ src: item.path });
      else if (entries.length > 0) await namenode[method]({ src: item.path, entries });
    });
  },
};
