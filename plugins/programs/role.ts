/** Turns a program from the cluster file into a role whose state is derived from the program's output. */

import { hasHealth, type ProgramPlan, UNKNOWN_STATE } from '../../core/plugin/guest.ts';
import type { RoleDefinition, System } from '../../core/plugin/index.ts';
import { startCommand } from './stand-in.ts';

/** The only state of a program that declares none. */
const STARTED = 'started';
/** An image often prepares its data at its first start, and Docker's first healthcheck comes only after 30 s. */
const CONTAINER_READY_WITHIN_US = 120_000_000;

/** Runs a program's `script` inside the simulation. */
export type StartScript = (
  sys: System,
  program: ProgramPlan & { readonly script: string },
  typed: readonly string[],
  onLoaded: () => void,
) => void;

export function programRole(program: ProgramPlan, startScript: StartScript): RoleDefinition {
  const { script, http } = program;
  const { readyWithinUs = hasHealth(program) ? CONTAINER_READY_WITHIN_US : undefined } = program;
  const unknownState = program.command?.poll && UNKNOWN_STATE;
  const states = Object.keys(program.states ?? {}).concat(unknownState ?? []);

  return {
    summary: script === undefined ? 'A real process' : 'A Node program',
    states: states.length > 0 ? states : [STARTED],
    standing: standingOf(program),
    ...(unknownState && { unknownState }),
    ready: readyOf(program),
    ...(readyWithinUs !== undefined && { readyWithinMs: readyWithinUs / 1_000 }),
    jvm: false,
    startup: { minMs: 40, maxMs: 120 },
    ...(http !== undefined && { webPort: () => http }),
    main(sys, typed) {
      const onStarted = () => {
        if (states.length === 0) sys.state(STARTED);
        else if (unknownState) sys.state(unknownState);
      };

      if (script === undefined) {
        startCommand(sys, program, typed);
        onStarted();
      } else startScript(sys, { ...program, script }, typed, onStarted);
      return sys.forever();
    },
  };
}

function standingOf(program: ProgramPlan): NonNullable<RoleDefinition['standing']> {
  const leading = Object.keys(program.exclusive ?? {}).map((state) => [state, 'leads']);
  const unanswered = program.command?.poll && { [UNKNOWN_STATE]: 'seeks' };
  return { ...Object.fromEntries(leading), ...program.standing, ...unanswered };
}

function readyOf(program: ProgramPlan): RoleDefinition['ready'] {
  const { name, command, states } = program;
  const members = { role: name, host: `each member of ${name}` };
  const health = hasHealth(program) && { ready: true };

  // One may exit before the others have started. The run decides later whether the scenario expects that.
  // A service of a Compose project is awaited instead, since its restart policy may bring it back.
  const awaited = command?.image?.compose ? STARTED : `<${STARTED}|gone>`;
  if (command && !states) return { ...members, is: awaited, ...health };

  const led = ledOf(program);
  if (!health) return led;
  const healthy = { ...members, is: `<${Object.keys(states!).join('|')}|${STARTED}>`, ...health };
  return led ? { all: [led, healthy] } : healthy;
}

/** A program with a leader state is ready only when it has a leader: in Raft, all start as followers. */
function ledOf({ name, states = {}, standing = {} }: ProgramPlan): RoleDefinition['ready'] {
  const settled = Object.keys(states).filter((state) => standing[state] !== 'seeks');
  const leading = settled.filter((state) => standing[state] === 'leads');
  if (leading.length === 0 || leading.length === settled.length) return undefined;
  const any = leading.map((state) => ({ count: `${state} ${name}`, is: 'at least 1' }));
  return { all: [{ any }, { role: name, host: `each ${name}`, is: `<${settled.join('|')}>` }] };
}

export function leadingStatesOf(program: ProgramPlan): string[] {
  const standing = standingOf(program);
  return Object.keys(standing).filter((state) => standing[state] === 'leads');
}
