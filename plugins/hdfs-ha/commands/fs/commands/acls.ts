/** `-getfacl` and `-setfacl` */

import { illegalArgument } from '../../../../../core/java/index.ts';
import {
  type AclEntry,
  actionText,
  entryText,
  parseAclSpec,
  wholeAcl,
} from '../../../protocols/acl.ts';
import type { FileStatus } from '../../../protocols/client-protocol.ts';
import { FsCommand } from '../command.ts';
import type { Parsed } from '../command-format.ts';
import { permissionText } from '../format.ts';
import { namenodeOf } from '../namenode.ts';
import type { PathData } from '../path-data.ts';

export class Getfacl extends FsCommand {
  protected override readonly arity = { min: 1, max: 1 };
  protected override readonly flags = ['R'];

  protected override prepare({ options }: Parsed): void {
    this.recursive = options.has('R');
  }

  protected override async processPath(item: PathData): Promise<void> {
    const { path: src, text } = item;
    const { group, owner, permission: mode, hasAcl } = item.status as FileStatus;
    this.sys.print(`# file: ${text}\n# owner: ${owner}\n# group: ${group}`);
    const isSticky = (mode & 0o1000) !== 0;
    if (isSticky) this.sys.print(`# flags: --${permissionText(mode).at(-1)}`);
    const parts = hasAcl ? await namenodeOf(item, this.name).getAclStatus({ src }) : { mode };
    const entries = wholeAcl(parts);
    for (const one of entries) this.sys.print(`${entryText(one)}${effective(one, entries)}`);
    this.sys.print('');
  }
}

/** What the mask takes away. */
function effective(one: AclEntry, all: readonly AclEntry[]): string {
  const mask = all.find(({ isDefault, type }) => isDefault === one.isDefault && type === 'mask');
  if (!mask || (one.name === '' && one.type !== 'group')) return '';
  const permission = one.permission & mask.permission;
  return permission === one.permission ? '' : `\t#effective:${actionText(permission)}`;
}

export class Setfacl extends FsCommand {
  protected override readonly arity = { min: 0 };
  protected override readonly flags = ['b', 'k', 'R', 'm', 'x', '-set'];
  private action = '';
  private entries: readonly AclEntry[] = [];

  protected override prepare({ options }: Parsed, args: string[]): void {
    this.recursive = options.has('R');
    const [action, ...others] = this.flags.filter((flag) => flag !== 'R' && options.has(flag));
    if (others.length > 0) {
      throw illegalArgument('Specified flags contains both remove and modify flags');
    }
    if (!action) throw illegalArgument('Expected one of -b, -k, -m, -x or --set options');
    if (action !== 'b' && action !== 'k') {
      if (args.length < 2) throw illegalArgument('Missing either <acl_spec> or <path>');
      this.entries = parseAclSpec(args.shift()!, action !== 'x');
      if (this.entries.length === 0) throw illegalArgument('Missing <acl_spec> entry');
    }
    if (args.length === 0) throw illegalArgument('<path> is missing');
    if (args.length > 1) throw illegalArgument('Too many arguments');
    this.action = action;
  }

  protected override async processPath(item: PathData): Promise<void> {
    const { path: src, isDirectory } = item;
    const namenode = namenodeOf(item, this.name);
    if (this.action === 'b') await namenode.removeAcl({ src });
    if (this.action === 'k') await namenode.removeDefaultAcl({ src });
    // Files below a directory get no default entries.
    const isForAll = isDirectory || !this.recursive;
    const entries = this.entries.filter(({ isDefault }) => isForAll || !isDefault);
    if (entries.length === 0) return;
    if (this.action === 'm') await namenode.modifyAclEntries({ src, entries });
    if (this.action === 'x') await namenode.removeAclEntries({ src, entries });
    if (this.action === '-set') await namenode.setAcl({ src, entries });
  }
}
