/** The modelled shell commands by name. */

import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import type { FsCommand } from './command.ts';
import { getfacl, setfacl } from './commands/acls.ts';
import { getfattr, setfattr } from './commands/attributes.ts';
import { cat, checksum, head, setrep, tail, text, truncate } from './commands/contents.ts';
import { appendToFile, cp, get, getmerge, moveToLocal, mv, put } from './commands/copying.ts';
import { find, ls, stat, test } from './commands/listing.ts';
import {
  createSnapshot,
  deleteSnapshot,
  mkdir,
  renameSnapshot,
  rm,
  rmdir,
  touch,
  touchz,
} from './commands/names.ts';
import { chgrp, chmod, chown } from './commands/permissions.ts';
import { count, df, du } from './commands/usage.ts';
import { helpOf, helpOfAll, usageOf, usageOfAll } from './help.ts';
import { expunge } from './trash.ts';

export const COMMANDS: Readonly<Record<string, FsCommand>> = {
  getfacl,
  setfacl,
  getfattr,
  setfattr,
  cat,
  text,
  head,
  tail,
  checksum,
  truncate,
  setrep,
  put,
  get,
  cp,
  mv,
  moveToLocal,
  appendToFile,
  getmerge,
  ls,
  find,
  stat,
  test,
  mkdir,
  rm,
  rmdir,
  touchz,
  touch,
  createSnapshot,
  deleteSnapshot,
  renameSnapshot,
  chmod,
  chown,
  chgrp,
  du,
  df,
  count,
  copyFromLocal: put,
  moveFromLocal: put,
  copyToLocal: get,
  expunge,
  help: about(helpOfAll, helpOf),
  usage: about(usageOfAll, usageOf),
};

/** Creates `-help` or `-usage`. Their arguments are command names, so no options are parsed. */
function about(all: () => string, describe: (name: string) => string | undefined): FsCommand {
  return {
    parse: (args) => ({ options: new Set(), values: new Map(), args }),
    run({ sys, args }) {
      if (args.length === 0) sys.stdout.write(all());
      for (const name of args) {
        const page = describe(name);
        if (page === undefined) throw illegalArgument(`\`${name}': Unknown command`);
        sys.stdout.write(page);
      }
    },
  };
}
