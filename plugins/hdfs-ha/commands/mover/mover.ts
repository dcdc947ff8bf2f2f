/** `Mover` (`hdfs mover`): moves replicas to the storage types that their storage policies require. */

import { type HadoopProcess, JavaException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { nameserviceUris } from '../../nameservices.ts';
import { dateColumn } from '../balancer/format.ts';
import { EXIT, exceptionText, isIoException } from '../balancer/iteration.ts';
import { iterationPauseMs, withConnectors } from '../balancer/lifetime.ts';
import type { NameNodeConnector } from '../balancer/name-node-connector.ts';
import { hdfsTool } from '../hdfs-tool.ts';
import { MOVER_LOG } from './files-below.ts';
import { Migration } from './migration.ts';
import { pathsByNameservice } from './paths.ts';

const USAGE = `Usage: hdfs mover [-p <files/dirs> | -f <local file>]
\t-p <files/dirs>\tthe paths whose blocks may move
\t-f <local file>\tthe same, one path in each line`;

/** `NameNodeConnector.DEFAULT_MAX_IDLE_ITERATIONS` */
const MAX_IDLE_ITERATIONS = 5;

export const mover = hdfsTool({
  summary: 'Moves replicas to the storage types that their policies require: hdfs mover',
  usage: 'hdfs mover [-p PATH... | -f FILE]',
  help: USAGE,
  run,
});

async function run(process: HadoopProcess, args: readonly string[]): Promise<number> {
  const { sys, conf } = process;
  const beganMs = sys.clock.monotonic();
  try {
    return await migrate(process, pathsByNameservice(sys, args, nameserviceUris(conf)));
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    sys.print(`${exceptionText(error)}.  Exiting ...`);
    return isIoException(error) ? EXIT.ioException : EXIT.illegalArguments;
  } finally {
    const took = timeText(sys.clock.monotonic() - beganMs);
    sys.print(`${dateColumn(sys.clock.wall())} Mover took ${took}`);
  }
}

/** `StringUtils.formatTime`: `1hrs, 2mins, 3sec`. */
function timeText(elapsedMs: number): string {
  const seconds = Math.trunc(elapsedMs / 1_000);
  const hours = Math.trunc(seconds / 3_600);
  const minutes = Math.trunc(seconds / 60) % 60;
  return `${hours ? `${hours}hrs, ` : ''}${minutes ? `${minutes}mins, ` : ''}${seconds % 60}sec`;
}

type Paths = ReadonlyMap<string, readonly string[]>;

function migrate(process: HadoopProcess, paths: Paths): Promise<number> {
  const shown = [...paths].map(
    ([uri, list]) => `${uri}=${list.length > 0 ? `[${list.join(', ')}]` : null}`,
  );
  process.log.info(MOVER_LOG, `namenodes = {${shown.join(', ')}}`);

  const retries = process.conf.read(hdfsKeys['dfs.mover.retry.max.attempts']);
  return withConnectors(process, 'Mover', paths.keys(), MAX_IDLE_ITERATIONS, (connectors) =>
    runRounds(process, connectors, paths, retries),
  );
}

/** Runs rounds over all nameservices, until all replicas are on the right storage type. @returns the exit code */
async function runRounds(
  { sys, conf }: HadoopProcess,
  connectors: Set<NameNodeConnector>,
  paths: Paths,
  retries: number,
): Promise<number> {
  let failedRounds = 0;

  while (connectors.size > 0) {
    for (const connector of sys.random('Mover').shuffle([...connectors])) {
      const round = new Migration(connector);
      const namedPaths = paths.get(connector.fs.uri) ?? [];
      await round.run(namedPaths.length > 0 ? namedPaths : ['/']);

      const { failed, succeeded } = round.moves;
      const hasOnlyFailures = failed > 0 && succeeded === 0;
      failedRounds = hasOnlyFailures ? failedRounds + 1 : 0;
      if (failedRounds > retries) {
        return sys.fail(
          EXIT.noMoveProgress,
          `Failed to move some blocks after ${retries} retries. Exiting...`,
        );
      }

      if (!round.hasRemaining) {
        sys.print('Mover Successful: all blocks satisfy the specified storage policy. Exiting...');
        await connector.close();
        connectors.delete(connector);
      } else if (failed + succeeded === 0) {
        return sys.fail(EXIT.noMoveBlock, "Some blocks can't be moved. Exiting...");
      }
    }

    await sys.sleep(iterationPauseMs(conf));
  }

  return EXIT.success;
}
