/** `{ process: NameNode, host: m2, is: running }` and `{ role: QuorumPeerMain, host: m2, is: leader }`. */

import {
  type CheckWorld,
  defineExpectation,
  type ProcessView,
  type Selector,
  t,
} from '../../../core/plugin/index.ts';
import { joinTexts, msg, render } from '../../../core/plugin/internal.ts';
import { processesOf, roleOf } from './subject.ts';

export const process = defineExpectation({
  summary: 'Checks whether a process is running, stopped (paused) or gone',
  options: {
    process: t.selector({ about: 'the program, as `jps` prints it' }),
    host: t.selector({ about: 'the hosts to check', default: 'all' }),
    is: t.oneOf(['running', 'stopped', 'gone'], {
      about: 'the expected state',
      default: 'running',
    }),
  },
  example: { process: 'QuorumPeerMain', host: 'm2', is: 'gone' },
  kinds: () => [],
  check({ process, host, is }, world) {
    const stateOf = ({ stopped }: ProcessView) => (stopped ? 'stopped' : 'running');
    const result = checkStates(world, roleOf(process), host, stateOf, (state) => state === is);
    return render({ ...result, absent: is === 'gone' ? undefined : result.absent });
  },
});

export const role = defineExpectation({
  summary: 'Checks the state of a role',
  options: {
    role: t.selector({ about: 'the role, as `jps` prints it' }),
    host: t.selector({ about: 'the hosts to check' }),
    is: t.matcher(undefined, { about: 'the expected state' }),
  },
  example: { role: 'QuorumPeerMain', host: 'm2', is: 'leader' },
  kinds: () => [],
  check({ role, host, is }, world) {
    const stateOf = ({ state }: ProcessView) => state ?? 'starting';
    return render(
      checkStates(world, roleOf(role), host, stateOf, (state) => world.test(is, state)),
    );
  },
});

/** Checks a program's state on each given host. The state is `gone` on a host where the program is not running. */
function checkStates(
  world: CheckWorld,
  program: string,
  hosts: Selector,
  stateOf: (view: ProcessView) => string,
  isWanted: (state: string) => boolean,
) {
  const seen = world.hosts(hosts).map((name) => {
    const found = processesOf(world, program).find(({ host }) => host === name);
    return { name, state: found ? stateOf(found) : 'gone' };
  });
  const wrong = seen.filter(({ state }) => !isWanted(state));
  const isAbsent = seen.every(({ state }) => state === 'gone');
  const states = seen.map(({ name, state }) => msg`[process-state] ${program} on ${name} ${state}`);
  return {
    evidence: wrong.flatMap(({ name }) => world.lastChange(program, name) ?? []),
    absent: isAbsent
      ? `no ${program} ran on ${seen.map(({ name }) => name).join(', ')}`
      : undefined,
    holds: wrong.length === 0,
    saw: joinTexts(states, ', '),
  };
}
