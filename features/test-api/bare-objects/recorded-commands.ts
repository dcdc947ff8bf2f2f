/**
 * Records what the commands of bare objects output, so that a replay can repeat it without calling them.
 *
 * A command that reads nothing from the simulation depends only on the calls so far, wherever it keeps its state. So a
 * recording is exact for as long as a replay makes the same calls in the same order. If `ticket` printed `T-1` from a
 * generator, its first call in a replay prints `T-1` too. A second call was never observed, so the replay gives up.
 */

import { isDeepStrictEqual } from 'node:util';
import type {
  CommandDefinition,
  PluginDefinition,
} from '../../../core/plugin/declarations/define.ts';
import type { System } from '../../../core/simulator/host/system.ts';

type Main = CommandDefinition['main'];

interface Call {
  readonly input: unknown;
  readonly outputs: ((sys: System) => void)[];
  /** Undefined if the command threw. */
  end?: { readonly result: ReturnType<Main> };
}

/** Any other part, such as a role, could read a variable that a command sets. */
const RECORDABLE_PARTS: readonly string[] = [
  'name',
  'summary',
  'version',
  'requires',
  'events',
  'commands',
] satisfies (keyof PluginDefinition)[];
const INPUTS = ['host', 'user', 'argv'] as const satisfies (keyof System)[];
const OUTPUTS: readonly PropertyKey[] = [
  'print',
  'fail',
  'usage',
  'observe',
] satisfies (keyof System)[];

export class RecordedCommands {
  private readonly calls: Call[] = [];
  /** False once it is known that no recording can stand in for the objects. */
  isComplete: boolean;

  constructor(private readonly objects: readonly PluginDefinition[]) {
    this.isComplete = objects.flatMap(Object.keys).every((part) => RECORDABLE_PARTS.includes(part));
  }

  /**
   * Returns plugins that call the objects and, if `isComplete`, record each command for `playBack`. Use the plugins for
   * one simulation only, since all their calls go into one list.
   */
  record(): readonly PluginDefinition[] {
    if (!this.isComplete) return this.objects;
    return this.withMains((command) => (sys, args) => {
      const call: Call = { input: inputOf(sys), outputs: [] };
      this.calls.push(call);
      call.end = { result: command.main(this.observed(sys, call), args) };
      return call.end.result;
    });
  }

  /** Returns plugins that never call the objects. Use them for one simulation. */
  playBack(giveUp: () => never): readonly PluginDefinition[] {
    if (!this.isComplete) giveUp();
    let position = 0;
    return this.withMains(() => (sys) => {
      const call = this.calls[position++];
      if (!call?.end || !isDeepStrictEqual(call.input, inputOf(sys))) return giveUp();
      for (const output of call.outputs) output(sys);
      return call.end.result;
    });
  }

  /** Wraps `sys` to record calls of `OUTPUTS`. Any other use, except reading `INPUTS`, makes the recording unusable. */
  private observed(sys: System, { outputs }: Call): System {
    const get = (_: System, key: keyof System) => {
      if (![...INPUTS, ...OUTPUTS].includes(key)) this.isComplete = false;
      const member = sys[key];
      if (typeof member !== 'function') return member;
      if (!OUTPUTS.includes(key)) return member.bind(sys);

      return (...args: unknown[]) => {
        outputs.push((replaySystem) =>
          Reflect.apply(replaySystem[key] as typeof member, replaySystem, args),
        );
        return Reflect.apply(member, sys, args);
      };
    };

    const set = (_: System, key: PropertyKey, value: unknown) => {
      this.isComplete = false;
      return Reflect.set(sys, key, value);
    };

    return new Proxy(sys, { get, set });
  }

  private withMains(mainOf: (command: CommandDefinition) => Main): PluginDefinition[] {
    return this.objects.map((plugin) => {
      const commands = Object.entries(plugin.commands ?? {}).map(([name, command]) => [
        name,
        { ...command, main: mainOf(command) },
      ]);
      return { ...plugin, commands: Object.fromEntries(commands) };
    });
  }
}

function inputOf(sys: System): unknown {
  return structuredClone(INPUTS.map((key) => sys[key]));
}
