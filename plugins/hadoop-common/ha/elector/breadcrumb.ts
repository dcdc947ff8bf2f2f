/**
 * The breadcrumb is a persistent znode that names the last active node. A new active fences that node
 * before it writes its own name. An active that leaves cleanly deletes the breadcrumb.
 */

import { type Acl, is } from '../../../../core/plugin/zookeeper.ts';
import { illegalState, type JavaException } from '../../../../core/stdlib/java/index.ts';
import { hex } from '../../bytes-text.ts';
import { traceOf } from '../../trace.ts';
import type { HAContext } from '../ha-context.ts';
import { haMutant } from '../mutants.ts';
import { isException, toJavaException } from './keeper-errors.ts';
import { ELECTOR_LOG, type Session } from './session.ts';

const NOTHING = new Uint8Array(0);

export interface Crumb {
  readonly session: Session;
  readonly path: string;
  readonly acl: readonly Acl[];
  /** The data that identifies this node in the breadcrumb znode. */
  readonly own: Uint8Array | undefined;
}

/** @throws KeeperException (also if the breadcrumb has changed meanwhile), or the error of `fence` */
export async function inheritBreadcrumb(
  { log, sys }: HAContext,
  { session, path, acl, own }: Crumb,
  fence: ((name: Uint8Array) => Promise<void>) | undefined,
): Promise<void> {
  const say = (text: string) => log.info(ELECTOR_LOG, text);
  say('Checking for any old active which needs to be fenced...');
  const old = await session
    .insist((client) => client.getData(path))
    .catch((error: unknown) => {
      if (!is(error, 'noNode')) throw error;
    });
  const name = old?.data ?? NOTHING;
  say(old ? `Old node exists: ${hex(name)}` : 'No old node to fence');
  const found = { path, data: hex(name), ...(!fence && { fences: false }) };
  traceOf(sys).observe('hadoop-common/breadcrumb-found', found);

  const stopOld = async () => {
    if (!old) return;
    if (own && hex(own) === hex(name)) {
      say("But old node has our own data, so don't need to fence it.");
    } else if (!haMutant(sys, 'skip-fencing')) await fence?.(name);
  };
  const sign = async () => {
    say(`Writing znode ${path} to indicate that the local node is the most recent active...`);
    const data = own ?? null;
    await session.insist<unknown>((client) =>
      old ? client.setData(path, data, old.stat.version) : client.create(path, data, { acl }),
    );
    traceOf(sys).observe('hadoop-common/breadcrumb-written', { path, data: hex(own ?? NOTHING) });
  };
  const steps = haMutant(sys, 'breadcrumb-before-fencing') ? [sign, stopOld] : [stopOld, sign];
  for (const step of steps) await step();
}

/** Deletes the breadcrumb znode. A failure is only logged, as the next active will then just fence this node. */
export async function removeBreadcrumb({ log }: HAContext, crumb: Crumb): Promise<void> {
  const { session, path, own } = crumb;
  log.info(ELECTOR_LOG, 'Deleting bread-crumb of active node...');

  let problem: JavaException;
  try {
    const { data, stat } = await session.client.getData(path);
    const name = hex(data ?? NOTHING);
    if (own && hex(own) === name) {
      return await session.insist((client) => client.delete(path, stat.version));
    }
    problem = illegalState(
      `We thought we were active, but in fact the active znode had the wrong data: ${name} (stat=${stat.mzxid})`,
    );
  } catch (error) {
    if (!isException(error)) throw error;
    problem = toJavaException(error);
  }

  const text = `Unable to delete our own bread-crumb of being active at ${path}.. Expecting to be fenced by the next active.`;
  log.warn(ELECTOR_LOG, text, problem);
}
