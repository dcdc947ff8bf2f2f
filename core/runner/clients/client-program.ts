/** The program that runs a plugin's `writes.attempt` on a client host. */

import type { WritesDefinition } from '../../plugin/matchers/world.ts';
import { runtimeTrace } from '../../simulator/host/event-writer.ts';
import { type Program, ProgramError } from '../../simulator/host/system.ts';
import { properVerdict } from '../../timeline/assertions/answers.ts';
import { steerServerChoice } from './server-choice.ts';

export const ATTEMPT_ENDED = 'client/attempt-ended';

export function clientProgramName(system: string): string {
  return `${system} client`;
}

/** Its arguments are the plugin's `target`, as JSON, and optionally the index of the server to try first. */
export function clientProgram(
  system: string,
  attempt: () => NonNullable<WritesDefinition['attempt']>,
): Program {
  return {
    name: clientProgramName(system),
    kind: 'command',
    jvm: false,
    startup: { minMs: 1, maxMs: 1 },
    async main(sys) {
      const [, target, firstServer] = sys.argv;
      steerServerChoice(sys, system, firstServer === undefined ? undefined : Number(firstServer));

      try {
        const verdict = await attempt()(sys, JSON.parse(target!));
        const {
          holds,
          saw = '',
          untestedPart: untested,
        } = properVerdict('writes.attempt', verdict);
        runtimeTrace(sys).observe(ATTEMPT_ENDED, {
          system,
          holds,
          saw,
          ...(untested && { untested }),
        });
      } catch (error) {
        if (!(error instanceof ProgramError)) throw error;
        runtimeTrace(sys).observe(ATTEMPT_ENDED, {
          system,
          holds: false,
          saw: `${error.name}: ${error.message}`,
        });
      }
    },
  };
}
