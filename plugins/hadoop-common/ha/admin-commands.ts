/**
 * The commands that `haadmin` and `rmadmin` share. Under automatic failover, changing a state needs
 * `--forcemanual`. A service is made active only if all other services report that they are not
 * active, or with `--forceactive`.
 */

import { illegalState, isJava, JAVA, JavaException } from '../../../core/stdlib/java/index.ts';
import { exceptionOf, resultOrException } from '../async-helpers.ts';
import { haCallTimeout } from './call-limits.ts';
import type { HAContext } from './ha-context.ts';
import type { RequestSource } from './ha-service-protocol.ts';
import type { HAServiceTarget } from './ha-service-target.ts';
import { manualFailover } from './hand-over.ts';

const RIVAL_LIMIT = { timeoutMs: 5_000, key: 'HAAdmin.isOtherTargetNodeActive' };
const NO_LIMIT = { timeoutMs: 0, key: 'HAAdmin' };

export interface AdminCall {
  readonly context: HAContext;
  readonly flags: { has(flag: string): boolean };
  allIds(): readonly string[];
  /** @throws JavaException IllegalArgumentException */
  resolve(id: string): HAServiceTarget;
}

/** Thrown to fail an admin command with this message and exit code 255. */
export class Refusal extends Error {
  constructor(
    text: string,
    readonly showsUsage = false,
  ) {
    super(text);
  }
}

export interface AdminCommand {
  /** The number of service ids that the command takes, or undefined for any number. */
  readonly ids?: number;
  /** @throws Refusal, JavaException */
  run(call: AdminCall, ...ids: string[]): Promise<unknown>;
}

export const ADMIN_COMMANDS: Readonly<Record<string, AdminCommand>> = {
  '-getServiceState': {
    ids: 1,
    run: async ({ context, resolve }, id) => context.sys.print(await stateOf(context, resolve(id))),
  },
  '-getAllServiceState': {
    async run({ context, allIds, resolve }) {
      if (allIds().length === 0) throw new Refusal('Failed to get service IDs');
      for (const id of allIds()) {
        const target = resolve(id);
        const state = await resultOrException(() => stateOf(context, target));
        const text = state instanceof JavaException ? `Failed to connect: ${state.message}` : state;
        const { host, port } = target.address;
        context.sys.print(`${`${host}:${port}`.padEnd(50)} ${text.padEnd(10)}`);
      }
    },
  },
  '-checkHealth': {
    ids: 1,
    async run({ context, resolve }, id) {
      const service = resolve(id).proxy(haCallTimeout(context.conf, 'question'));
      const error = await exceptionOf(() => service.monitorHealth({}));
      if (isJava(error, JAVA.healthCheckFailed)) {
        throw new Refusal(`Health check failed: ${error.message}`);
      }
      if (error) throw error;
    },
  },
  '-transitionToActive': {
    ids: 1,
    async run(call, id) {
      const rivals = call.flags.has('forceactive')
        ? []
        : call.allIds().filter((candidate) => candidate !== id);

      for (const rival of rivals) {
        const service = manual(call, call.resolve(rival)).proxy(RIVAL_LIMIT);
        const status = await resultOrException(() => service.getServiceStatus({}));
        if (status instanceof JavaException) {
          throw new Refusal(`Unexpected error occurred  ${status.message}`, true);
        }
        if (status.state !== 'active') continue;
        throw new Refusal(`transitionToActive: Node ${rival} is already active`, true);
      }
      await manual(call, call.resolve(id)).proxy(NO_LIMIT).transitionToActive(origin(call));
    },
  },
  '-transitionToStandby': {
    ids: 1,
    run: (call, id) =>
      manual(call, call.resolve(id)).proxy(NO_LIMIT).transitionToStandby(origin(call)),
  },
  '-transitionToObserver': {
    ids: 1,
    run(call, id) {
      const target = call.resolve(id);
      if (!target.supportsObserver) {
        throw new Refusal(`The target ${target} doesn't support Observer state.`);
      }
      return manual(call, target).proxy(NO_LIMIT).transitionToObserver(origin(call));
    },
  },
  '-failover': { ids: 2, run: failover },
};

async function failover(call: AdminCall, fromId: string, toId: string): Promise<void> {
  const { context, flags } = call;
  const [from, to] = [call.resolve(fromId), call.resolve(toId)];
  const [forceFence, forceActive] = [flags.has('forcefence'), flags.has('forceactive')];

  const automatic = [from, to].filter((target) => target.isAutoFailoverEnabled).length;
  if (automatic === 0) {
    from.transitionTargetState = 'standby';
    to.transitionTargetState = 'active';

    const why = await manualFailover(context, {
      from,
      to,
      forceFence,
      forceActive,
      ...origin(call),
    });
    if (why !== undefined) throw new Refusal(`Failover failed: ${why}`);

    context.sys.print(`Failover from ${fromId} to ${toId} successful`);
  } else if (automatic === 1) {
    const message = `Inconsistent auto-failover configs between ${from} and ${to}!`;
    throw illegalState(message);
  } else if (forceFence || forceActive) {
    throw new Refusal('forcefence and forceactive flags not supported with auto-failover enabled.');
  } else {
    await to.zkfcProxy(haCallTimeout(context.conf, 'activation')).gracefulFailover({});
    context.sys.print(`Failover to ${to} successful`);
  }
}

async function stateOf({ conf }: HAContext, target: HAServiceTarget): Promise<string> {
  return (await target.proxy(haCallTimeout(conf, 'question')).getServiceStatus({})).state;
}

function origin({ flags }: AdminCall): { source: RequestSource } {
  return { source: flags.has('forcemanual') ? 'REQUEST_BY_USER_FORCED' : 'REQUEST_BY_USER' };
}

/** Returns the target if its state may be changed by hand. @throws Refusal */
function manual({ context, flags }: AdminCall, target: HAServiceTarget): HAServiceTarget {
  if (!target.isAutoFailoverEnabled) return target;
  if (!flags.has('forcemanual')) {
    throw new Refusal(
      `Automatic failover is enabled for ${target}\nRefusing to manually manage HA state, since it may cause\na split-brain scenario or other incorrect state.\nIf you are very sure you know what you are doing, please \nspecify the --forcemanual flag.`,
    );
  }
  const text = `Proceeding with manual HA state management even though\nautomatic failover is enabled for ${target}`;
  context.log.warn('ha.HAAdmin', text);
  return target;
}
