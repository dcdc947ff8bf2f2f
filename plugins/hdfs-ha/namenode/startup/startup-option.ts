/** `NameNode.parseArguments`: the startup options of a NameNode. */

import { illegalArgument } from '../../../../core/stdlib/java/index.ts';
import type { Logger } from '../../../hadoop-common/api.ts';

export interface FormatPrompt {
  readonly force: boolean;
  readonly interactive: boolean;
}

export type StartupOption =
  | {
      readonly name: 'regular' | 'observer' | 'rollingUpgrade' | 'genclusterid' | 'metadataVersion';
    }
  | ({ readonly name: 'format'; readonly clusterId: string | undefined } & FormatPrompt)
  | { readonly name: 'bootstrapStandby'; readonly args: readonly string[] }
  | ({ readonly name: 'initializeSharedEdits' } & FormatPrompt);

export const NAMENODE_USAGE = `Usage: hdfs namenode [-backup] | 
\t[-checkpoint] | 
\t[-format [-clusterid cid ] [-force] [-nonInteractive] ] | 
\t[-upgrade [-clusterid cid] [-renameReserved<k-v pairs>] ] | 
\t[-upgradeOnly [-clusterid cid] [-renameReserved<k-v pairs>] ] | 
\t[-rollback] | 
\t[-rollingUpgrade <rollback|started> ] | 
\t[-importCheckpoint] | 
\t[-initializeSharedEdits] | 
\t[-bootstrapStandby [-force] [-nonInteractive] [-skipSharedEditsCheck] ] | 
\t[-recover [ -force] ] | 
\t[-metadataVersion ]
`;

/** Undefined for unknown options. */
export function parseStartupOption(
  log: Logger,
  args: readonly string[],
): StartupOption | undefined {
  const [first, ...rest] = args;
  if (first === undefined) return { name: 'regular' };

  switch (first.toLowerCase()) {
    case '-regular':
      return rest.length === 0 ? { name: 'regular' } : undefined;
    case '-observer':
      return rest.length === 0 ? { name: 'observer' } : undefined;
    case '-rollingupgrade':
      return parseRollingUpgrade(log, rest);
    case '-genclusterid':
      return { name: 'genclusterid' };
    case '-metadataversion':
      return { name: 'metadataVersion' };
    case '-format':
      return parseFormat(log, rest);
    case '-bootstrapstandby':
      return { name: 'bootstrapStandby', args: rest };
    case '-initializesharededits':
      return parseInitializeSharedEdits(rest);
    default:
      return undefined;
  }
}

/** `rollback` is refused before this. @throws JavaException */
function parseRollingUpgrade(
  log: Logger,
  [step, ...rest]: readonly string[],
): StartupOption | undefined {
  if (step === undefined) {
    log.error(
      'namenode.NameNode',
      'Must specify a rolling upgrade startup option <rollback|started>',
    );
    return undefined;
  }
  if (step.toLowerCase() === 'started')
    return rest.length === 0 ? { name: 'rollingUpgrade' } : undefined;

  throw illegalArgument(
    step.toLowerCase() === 'downgrade'
      ? 'The "downgrade" option is no longer supported since it may incorrectly finalize an ongoing rolling upgrade. For downgrade instruction, please see the documentation (http://hadoop.apache.org/docs/current/hadoop-project-dist/hadoop-hdfs/HdfsRollingUpgrade.html#Downgrade).'
      : `Failed to convert "${step}" to RollingUpgradeStartupOption`,
  );
}

function parseFormat(log: Logger, args: readonly string[]): StartupOption | undefined {
  let clusterId: string | undefined;
  let force = false;
  let interactive = true;
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!.toLowerCase();
    if (word === '-force') force = true;
    else if (word === '-noninteractive') interactive = false;
    else if (word === '-clusterid') {
      clusterId = args[++at];
      if (!clusterId || /^-(force|noninteractive)$/i.test(clusterId)) {
        log.error('namenode.NameNode', 'Must specify a valid cluster ID after the -clusterid flag');
        return undefined;
      }
    } else return undefined;
  }

  return { name: 'format', clusterId, force, interactive };
}

function parseInitializeSharedEdits(args: readonly string[]): StartupOption | undefined {
  const words = args.map((word) => word.toLowerCase());
  if (!words.every((word) => word === '-force' || word === '-noninteractive')) return undefined;
  return {
    name: 'initializeSharedEdits',
    force: words.includes('-force'),
    interactive: !words.includes('-noninteractive'),
  };
}
