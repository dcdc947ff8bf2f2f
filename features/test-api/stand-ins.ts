/**
 * Chooses what replays use in place of the plugins of the reported run. A factory simply creates new ones. A bare object
 * cannot be created again, and its spies should not see replays, so it has several stand-ins, in this order:
 *
 * 1. a recording of its commands, which runs none of its code;
 * 2. a copy of the object as it was before the run;
 * 3. the object itself.
 */

import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import type { PluginSource } from '../../core/plugin/loading/loader.ts';
import type { Flaw } from './copies/recipe.ts';
import { takeSnapshot } from './copies/snapshot.ts';
import type { GivenPlugins } from './object-plugins.ts';
import { RecordedCommands } from './recorded-commands.ts';
import { areSame, type StandIn } from './repeats.ts';

export interface StandIns {
  /** The plugins of the reported run. */
  readonly originals: PluginSource;
  /** Can run before the originals without disturbing them. */
  readonly forRehearsal?: StandIn;
  /** For the replays that decide `cluster: serving`. */
  readonly forClients: readonly StandIn[];
  /** For the replays of strict rules, which continue for minutes after the reported run. */
  readonly forRules: readonly StandIn[];
}

/** Call it before the run, while bare objects still have their initial state. */
export function prepareStandIns(given: GivenPlugins, hasUserClient: boolean): StandIns {
  const { objects } = given;
  const originals = given.source();
  const real: StandIn = { mayKeepState: true, attempt: (simulate) => simulate(originals) };
  if (objects.length === 0) return { originals, forClients: [real], forRules: [real] };

  // A plugin's own client runs only in replays, so a test could never observe it in a copy.
  const withoutClient = objects.filter(({ writes }) => !writes?.attempt);
  const copied = withoutClient.length > 0 ? withoutClient : objects;
  const snapshot = takeSnapshot(copied);
  const copies = (...tolerated: Flaw[]) =>
    substituting(given, copied, (giveUp) =>
      snapshot.copy((flaw) => tolerated.includes(flaw) || giveUp()),
    );
  const flawed = copies('guessed', 'shared');
  const reused = crossChecked(real, flawed, snapshot.hasChanged);
  if (withoutClient.length === 0) {
    const both = [reused, copies()];
    return { originals, forClients: both, forRules: both };
  }

  const commands = new RecordedCommands(objects);
  const recording = substituting(given, objects, (giveUp) => commands.playBack(giveUp));
  const forRules = [recording, copies(), reused];
  return {
    originals: given.source(() => commands.record()),
    forRehearsal: hasUserClient ? copies() : copies('guessed'),
    // A built-in client talks to built-in servers, so a copy only has to reach the check, which the trace confirms.
    forClients: hasUserClient ? forRules : [recording, flawed, real],
    forRules,
  };
}

/**
 * An object that the run has changed has the right code but the wrong state, and a flawed copy has the right state but
 * may not behave like the code. So a replay counts only if both agree. For example, a role that crashes five minutes
 * after its first start repeats the trace of a short run at its second start, but then stays up.
 */
function crossChecked(real: StandIn, flawed: StandIn, hasChanged: () => boolean): StandIn {
  let isChangedByRun: boolean | undefined;
  return {
    mayKeepState: true,
    async attempt(simulate) {
      isChangedByRun ??= hasChanged();
      if (!isChangedByRun) return real.attempt(simulate);
      const ofCopy = await flawed.attempt(simulate);
      const report = await real.attempt(simulate);
      return report && areSame(report, ofCopy) ? report : undefined;
    },
  };
}

function substituting(
  given: GivenPlugins,
  replaced: readonly PluginDefinition[],
  substitutes: (giveUp: () => never) => readonly PluginDefinition[],
): StandIn {
  return {
    mayKeepState: replaced.length < given.definitions.length,
    async attempt(simulate) {
      // The plugin or the simulator may catch the error, so only this flag counts.
      let hasGivenUp = false;
      const giveUp = (): never => {
        hasGivenUp = true;
        throw new Error('the stand-in for a plugin object has given up');
      };
      try {
        const outcome = await simulate(given.source(() => substitutes(giveUp)));
        return hasGivenUp ? undefined : outcome;
      } catch (error) {
        if (hasGivenUp) return undefined;
        throw error;
      }
    },
  };
}
