/**
 * Tries the methods in `dfs.ha.fencing.methods` (one per line, `#` starts a comment) until one
 * succeeds. In a manual failover, a method must succeed on the new active before it is run on
 * the old active.
 */

import { msg } from '../../../../core/plugin/internal.ts';
import { JavaException } from '../../../../core/stdlib/java/index.ts';
import { resultOrException } from '../../async-helpers.ts';
import { traceOf } from '../../trace.ts';
import type { HAContext } from '../ha-context.ts';
import type { Fencer } from '../ha-service-target.ts';
import { badFencingConfiguration, type FenceMethod } from './fence-method.ts';
import { shellFence } from './shell-command-fencer.ts';
import { sshFence } from './ssh-fence-by-tcp-port.ts';

const LOGGER = 'ha.NodeFencer';

const METHODS = new Map<string, readonly [javaClass: string, FenceMethod]>([
  ['shell', ['ShellCommandFencer', shellFence]],
  ['sshfence', ['SshFenceByTcpPort', sshFence]],
]);

/** @param text the value of the key. @throws JavaException BadFencingConfigurationException */
export function fencerFor(context: HAContext, text: string): Fencer {
  const { log, sys } = context;
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim());
  const methods = lines.filter(Boolean).map(readLine);

  return {
    methods: methods.map(({ name }) => name),
    async fence(old, next) {
      log.info(LOGGER, '====== Beginning Service Fencing Process... ======');
      for (const [at, { name, label, fence }] of methods.entries()) {
        log.info(LOGGER, `Trying method ${at + 1}/${methods.length}: ${label}`);
        sys.show({ to: old.address.host, text: msg`[fence] fence: ${name}` });

        const result = await resultOrException(async () => {
          if (!next || (await fence(context, next))) return fence(context, old);
          log.error(LOGGER, '====== Fencing on target failed, skipping fencing on source ======');
          return false;
        });
        if (result instanceof JavaException) {
          log.error(LOGGER, `Fencing method ${label} failed with an unexpected error.`, result);
        } else if (!result) log.warn(LOGGER, `Fencing method ${label} was unsuccessful.`);

        const outcome = result === true ? 'fenced' : 'failed';
        traceOf(sys).observe('hadoop-common/fencing', {
          target: String(old),
          method: label,
          outcome,
        });
        if (result !== true) continue;

        log.info(LOGGER, `====== Fencing successful by method ${label} ======`);
        return true;
      }

      log.error(LOGGER, 'Unable to fence service by any configured method.');
      return false;
    },
  };
}

function readLine(line: string) {
  const [, name, argument] = /^([a-z\d.$]+)(?:\((.+)\))?$/i.exec(line) ?? [];
  if (name === undefined) throw badFencingConfiguration(`Unable to parse line: '${line}'`);
  const [javaClass, method] = METHODS.get(name) ?? [];
  if (!method) throw badFencingConfiguration(`Could not find configured fencing method ${name}`);
  const label = `org.apache.hadoop.ha.${javaClass}(${argument ?? 'null'})`;
  return { name, label, fence: method(argument) };
}
