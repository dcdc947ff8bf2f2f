/** `Balancer` (`hdfs balancer`): moves blocks until all DataNodes are about equally full. */

import { FAILED, type HadoopProcess, JavaException } from '../../../hadoop-common/api.ts';
import { hdfsKeys } from '../../keys/index.ts';
import { nameserviceUris } from '../../nameservices.ts';
import { hdfsTool } from '../hdfs-tool.ts';
import { BALANCER_LOG, dateColumn, elapsedText } from './format.ts';
import {
  type BalancerRun,
  EXIT,
  exceptionText,
  isIoException,
  runBalancerIteration,
} from './iteration.ts';
import { cleanUpOnSignals, iterationPauseMs, withConnectors } from './lifetime.ts';
import type { NameNodeConnector } from './name-node-connector.ts';
import { parseParameters, USAGE } from './parameters.ts';

export const balancer = hdfsTool({
  summary: 'Moves blocks until all DataNodes are about equally full: hdfs balancer',
  usage: 'hdfs balancer [-threshold PERCENT] [-policy datanode|blockpool] [OPTION]...',
  help: USAGE,
  run,
});

async function run({ sys, conf, log }: HadoopProcess, args: readonly string[]): Promise<number> {
  const beganMs = sys.clock.monotonic();
  const tookText = () =>
    `${dateColumn(sys.clock.wall())} Balancing took ${elapsedText(sys.clock.monotonic() - beganMs)}`;
  try {
    const parameters = parseParameters(sys, log, args);
    const exit = await serve({ sys, conf, log, parameters });
    sys.print(tookText());
    return exit;
  } catch (error) {
    if (!(error instanceof JavaException)) throw error;
    if (!isIoException(error)) {
      sys.print(tookText());
      log.error(BALANCER_LOG, 'Exiting balancer due an exception', error);
      return FAILED;
    }
    sys.print(`${exceptionText(error)}.  Exiting ...`);
    sys.print(tookText());
    return EXIT.ioException;
  }
}

/** Runs the balancer once, or repeatedly with `-asService`. */
async function serve(run: BalancerRun): Promise<number> {
  const { sys, conf, log, parameters } = run;
  if (!parameters.isService) return balance(run);

  // Installs signal handlers now, because with `-asService` a round can fail before it connects and then sleep.
  cleanUpOnSignals(sys, []);
  const intervalMs = conf.read(hdfsKeys['dfs.balancer.service.interval']);
  const retries = conf.read(hdfsKeys['dfs.balancer.service.retries.on.exception']);
  for (let failures = 0; ;) {
    try {
      const code = await balance(run);
      const failed = `Balance failed, error code: ${code - 256}`;
      log.info(BALANCER_LOG, code === EXIT.success ? 'Balance succeed!' : failed);
      failures = 0;
    } catch (error) {
      if (!(error instanceof JavaException) || ++failures > retries) throw error;
      const text = `Encounter exception while do balance work. Already tried ${failures} times`;
      log.warn(BALANCER_LOG, text, error);
    }

    const wait = `will wait for ${elapsedText(intervalMs)} for next round`;
    log.info(BALANCER_LOG, `Finished one round, ${wait}`);
    await sys.sleep(intervalMs);
  }
}

/** `doBalance`: prints the parameters, and balances all nameservices. */
async function balance(run: BalancerRun): Promise<number> {
  const { sys, conf, log, parameters } = run;
  const say = (text: string) => log.info(BALANCER_LOG, text);
  const uris = nameserviceUris(conf);
  const { excluded, included, sources, maxIdleIterations } = parameters;
  say(`namenodes  = [${uris.join(', ')}]`);
  say(`parameters = ${parameters}`);

  for (const [name, hosts] of Object.entries({ included, excluded, source: sources })) {
    say(`${name} nodes = [${[...hosts].join(', ')}]`);
  }

  sys.print(
    'Time Stamp               Iteration#  Bytes Already Moved  Bytes Left To Move  Bytes Being Moved  NameNode',
  );

  return withConnectors(run, 'Balancer', uris, maxIdleIterations, (connectors) =>
    iterate(run, connectors),
  );
}

/** Runs iterations until no nameservice has blocks to move. @returns the exit code */
async function iterate(
  run: BalancerRun,
  connectors: ReadonlySet<NameNodeConnector>,
): Promise<number> {
  const { sys, conf, log } = run;
  const { blockPools } = run.parameters;

  for (let iteration = 0; ; iteration++) {
    let isDone = true;
    for (const connector of sys.random('Balancer').shuffle([...connectors])) {
      const isSkipped = blockPools.size > 0 && !blockPools.has(connector.poolId);
      if (isSkipped) log.info(BALANCER_LOG, `Skipping blockpool ${connector.poolId}`);
      else {
        const exit = await runBalancerIteration(run, connector, iteration);
        if (exit === EXIT.inProgress) isDone = false;
        else if (exit !== EXIT.success) return exit;
      }

      if (isDone) sys.print('The cluster is balanced. Exiting...');
    }

    if (isDone) return EXIT.success;
    await sys.sleep(iterationPauseMs(conf));
  }
}
