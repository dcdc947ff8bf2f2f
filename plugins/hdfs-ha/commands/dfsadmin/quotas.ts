/** `hdfs dfsadmin -setQuota`, `-clrQuota`, `-setSpaceQuota` and `-clrSpaceQuota`. */

import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import { isJava, JAVA, JavaException, readSize } from '../../../hadoop-common/api.ts';
import { parseOptions } from '../fs/command-format.ts';
import { PathData } from '../fs/path-data.ts';
import type { AdminCommand, AdminContext } from './admin.ts';
import { usageOf } from './help.ts';

/** `HdfsConstants.QUOTA_DONT_SET`, as messages show it. */
const UNCHANGED = '9223372036854775807';
const NUMBER_FORMAT = 'java.lang.NumberFormatException';

type Limit = 'names' | 'space';

export const quotaCommands: Readonly<Record<string, AdminCommand>> = {
  setQuota: quotaCommand('setQuota', 'names', true),
  clrQuota: quotaCommand('clrQuota', 'names', false),
  setSpaceQuota: quotaCommand('setSpaceQuota', 'space', true),
  clrSpaceQuota: quotaCommand('clrSpaceQuota', 'space', false),
};

function quotaCommand(name: string, limit: Limit, sets: boolean): AdminCommand {
  return {
    arity: [0, Infinity],
    async run(context, words) {
      const { sys } = context;
      try {
        const { args } = parseOptions(words, { min: sets ? 2 : 1 }, []);
        const value = sets ? readQuota(args[0] as string, limit) : -1;
        const limits = { names: null, space: null, [limit]: value };
        return await setAll(context, name, sets ? args.slice(1) : args, limits);
      } catch (error) {
        if (!(error instanceof JavaException && isWrongCall(error))) throw error;
        return sys.fail(255, `${name}: ${error.message}\nUsage: hdfs dfsadmin ${usageOf(name)}`);
      }
    },
  };
}

/** Sets the quota on each directory, and continues if one fails. */
async function setAll(
  { sys, fs, client }: AdminContext,
  name: string,
  patterns: readonly string[],
  limits: Readonly<Record<Limit, number | null>>,
): Promise<number> {
  let exit = 0;
  for (const pattern of patterns) {
    try {
      for (const { path } of await PathData.glob({ of: () => fs }, pattern)) {
        await client.namenode.setQuota({ src: path, ...limits });
      }
    } catch (error) {
      if (!(error instanceof JavaException) || isWrongCall(error)) throw error;
      exit = sys.fail(255, `${name}: ${error.message.split('\n')[0]}`);
    }
  }

  return exit;
}

/** @throws IllegalArgumentException, NumberFormatException */
function readQuota(text: string, limit: Limit): number | null {
  const value = limit === 'space' ? readSpace(text) : readSize(text);
  if (value === Number(UNCHANGED)) return null;
  if (value < 0 || (value === 0 && limit === 'names')) {
    const both = limit === 'names' ? [value, UNCHANGED] : [UNCHANGED, value];
    throw illegalArgument(`Invalid values for quota : ${both.join(' and ')}`);
  }
  return value;
}

function readSpace(text: string): number {
  try {
    return readSize(text);
  } catch (error) {
    if (!isJava(error, NUMBER_FORMAT)) throw error;
    throw illegalArgument(`"${text.trim()}" is not a valid value for a quota.`);
  }
}

/** Whether the exception is about the arguments, so that the usage is printed. */
function isWrongCall({ remote, javaClass }: JavaException): boolean {
  return !remote && [JAVA.illegalArgument, NUMBER_FORMAT].includes(javaClass);
}
