/** Faults that send a signal to a process. */

import {
  defineFault,
  type FaultWorld,
  type ProcessView,
  t,
  type Values,
} from '../../../core/plugin/index.ts';
import { msg, preferringRoles, type Signal } from '../../../core/plugin/internal.ts';

const PROCESS_OPTIONS = {
  process: preferringRoles(
    t.processSelector({
      about:
        'the process, such as `leader QuorumPeerMain`, `ZooKeeperMain`, or the name of a terminal or workload',
    }),
  ),
  host: t.selector({ about: 'selects only processes on this host', optional: true }),
} as const;

function sendToTargets(signal: Signal) {
  return (world: FaultWorld, { process, host }: Values<typeof PROCESS_OPTIONS>) => {
    for (const target of world.targets(process, host)) world.signal(target, signal);
  };
}

/** Returns the first target if all are paused. */
function allPaused(world: FaultWorld, { process, host }: Values<typeof PROCESS_OPTIONS>) {
  const targets = world.targets(process, host);
  return targets.every(({ stopped }) => stopped) ? targets[0] : undefined;
}

function missesSigterm(world: FaultWorld, options: Values<typeof PROCESS_OPTIONS>) {
  const held = allPaused(world, options);
  return (
    held && msg`[paused-would-not] ${held.program} on ${held.host} is paused and would not notice`
  );
}

/** `kill -9`: ends a process at once. Data that it has written to files and sockets is not lost. */
export const kill = defineFault({
  summary: 'Kills a process with SIGKILL',
  options: PROCESS_OPTIONS,
  example: { fault: 'kill', process: 'leader QuorumPeerMain' },
  draw: (random) => random.process(),
  begin: sendToTargets('KILL'),
});

export const stop = defineFault({
  summary: 'Stops a process with SIGTERM. The step ends once the process has exited',
  options: {
    ...PROCESS_OPTIONS,
    timeout: t.duration({
      about:
        'how long the process may take before it gets SIGKILL; by default 90 s as in systemd, or the grace period of a container',
      optional: true,
    }),
  },
  example: { fault: 'stop', process: 'QuorumPeerMain', host: 'm1' },
  draw: (random) => random.process(),
  // A step with a `timeout` expects that SIGTERM may not be enough.
  noEffect: (world, options) =>
    options.timeout === undefined ? missesSigterm(world, options) : undefined,
  begin(world, { process, host, timeout }) {
    for (const target of world.targets(process, host)) world.stop(target, timeout);
  },
});

export const restart = defineFault({
  summary:
    'Stops a daemon as `stop` does, and starts it again. The step ends once the daemon is running, without waiting for it to be ready',
  options: {
    ...PROCESS_OPTIONS,
    process: preferringRoles(
      t.processSelector({
        about: 'the daemon, such as `DataNode`; to restart a machine, use `reboot`',
      }),
    ),
  },
  example: { fault: 'restart', process: 'QuorumPeerMain', host: 'm1' },
  // Storms stop daemons and start them in separate steps.
  draw: () => undefined,
  noEffect: missesSigterm,
  begin(world, { process, host }) {
    for (const target of world.targets(process, host)) world.restart(target);
  },
});

/** The host still accepts and acknowledges data for a paused process, as during a long garbage collection. */
export const pause = defineFault({
  summary: 'Pauses a process with SIGSTOP; healing resumes it',
  options: PROCESS_OPTIONS,
  example: { fault: 'pause', process: 'leader QuorumPeerMain', for: '15s' },
  draw: (random) => random.process(),
  noEffect(world, options) {
    const held = allPaused(world, options);
    return held && msg`[already-paused] ${held.program} on ${held.host} is already paused`;
  },
  begin: sendToTargets('STOP'),
  end: sendToTargets('CONT'),
  describe(world, { process, host }) {
    // A target may have been killed or resumed in the meantime.
    const isStillPaused = (target: ProcessView) =>
      world
        .processesOn(target.host, target.program)
        .some(({ pid, stopped }) => pid === target.pid && stopped);
    return world
      .targets(process, host)
      .filter(isStillPaused)
      .map((target) => msg`[has-been-paused] ${target.program} on ${target.host} has been paused`);
  },
});
