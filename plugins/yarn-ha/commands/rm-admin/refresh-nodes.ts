/** `yarn rmadmin -refreshNodes -g`: decommissions nodes gracefully, and optionally waits for them. */

import type { System } from '../../../../core/plugin/index.ts';
import { javaInt, parseCommandLine } from '../../../../core/stdlib/java/index.ts';
import type { Remote } from '../../../hadoop-common/api.ts';
import type { ResourceManagerAdministrationProtocol } from '../../protocols/resource-manager-administration-protocol.ts';

/** The ResourceManager enforces the time-out itself, so the client waits a little longer. */
const GRACE_SECONDS = 5;
const NO_LIMIT = -1;
const OPTIONS = ['-refreshNodes', '-g,--graceful [<seconds>]', '-client', '-server'];

export interface GracefulRefresh {
  readonly seconds: number;
  /** Whether the client waits until the nodes are decommissioned. */
  readonly waits: boolean;
}

/** An invalid command line. The tool prints the message and then its usage. */
export class RefreshUsageError extends Error {}

/** Undefined without `-g`. @throws RefreshUsageError, JavaException */
export function parseRefresh(words: readonly string[]): GracefulRefresh | undefined {
  const options = parseCommandLine({ parser: 'gnu', options: OPTIONS }, words);
  if (!options.has('g')) return undefined;
  const text = options.get('g') ?? `${NO_LIMIT}`;
  const seconds = javaInt(text) ?? Number.NaN;
  if (!(seconds >= NO_LIMIT)) throw new RefreshUsageError(`Invalid timeout specified : ${text}`);
  if (!options.has('client') && !options.has('server')) throw new RefreshUsageError('');
  return { seconds, waits: options.has('client') };
}

export async function refreshGracefully(
  sys: System,
  proxy: Remote<ResourceManagerAdministrationProtocol>,
  { seconds, waits }: GracefulRefresh,
): Promise<void> {
  await proxy.refreshNodes({ gracefulSeconds: seconds });
  if (!waits) return;

  for (let waited = 0; seconds === NO_LIMIT || waited < seconds + GRACE_SECONDS; waited++) {
    await sys.sleep(1_000);
    const nodes = await proxy.checkForDecommissioningNodes({});
    if (nodes.length === 0) {
      return sys.print(`Graceful decommissioning completed in ${waited} seconds.`);
    }
    sys.print(`Nodes '${nodes.join(',')}' are still decommissioning.`);
  }

  const late = `Graceful decommissioning not completed in ${seconds} seconds`;
  sys.print(`${late}, issuing forceful decommissioning command.`);
  await proxy.refreshNodes({});
}
