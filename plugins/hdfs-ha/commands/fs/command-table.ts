/** The modelled shell commands by name. Each export of a file in `commands/` is one command. */

import { illegalArgument } from '../../../../core/java/index.ts';
import type { FsCommand } from './command.ts';
import * as acls from './commands/acls.ts';
import * as attributes from './commands/attributes.ts';
import * as contents from './commands/contents.ts';
import * as copying from './commands/copying.ts';
import * as listing from './commands/listing.ts';
import * as names from './commands/names.ts';
import * as permissions from './commands/permissions.ts';
import * as usage from './commands/usage.ts';
import { helpOf, helpOfAll, usageOf, usageOfAll } from './help.ts';
import { expunge } from './trash.ts';

export const COMMANDS: Readonly<Record<string, FsCommand>> = {
  ...acls,
  ...attributes,
  ...contents,
  ...copying,
  ...listing,
  ...names,
  ...permissions,
  ...usage,
  copyFromLocal: copying.put,
  moveFromLocal: copying.put,
  copyToLocal: copying.get,
  expunge,
  help: about(helpOfAll, helpOf),
  usage: about(usageOfAll, usageOf),
};

/** All arguments are names of commands. */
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
