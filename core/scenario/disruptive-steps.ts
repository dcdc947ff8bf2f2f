/**
 * Warns before a run of the disruptive commands in a timeline, which would be refused.
 *
 * A command is disruptive if it would damage a host or the network, but is not modelled
 * (core/plugin/disruptive-commands.ts). The simulation refuses it, so the scenario would go on to test a cluster to
 * which nothing has happened.
 */

import { uniqueBy } from '../base/util/lists.ts';
import { disruptionsInScript, faultsInstead } from '../plugin/disruptive-commands.ts';
import type { Problem } from '../plugin/values/source.ts';
import { harmRefused } from '../rules/commands/harm-refused.ts';
import { expectsRefusalIn } from './expected-refusal.ts';
import { allSteps, type Step } from './model.ts';
import type { LoadedScenario } from './scenario-loader.ts';
import { warningsOn } from './validate/rule-warnings.ts';

export function disruptiveSteps({ model, cluster }: LoadedScenario): Problem[] {
  if (cluster.without.has(harmRefused.code)) return [];
  const isUserCommand = (name: string) => cluster.registry.commands.get(name)?.plugin !== 'linux';
  const harmfulCommands = allSteps(model.timeline)
    .filter((step) => step.skip === undefined)
    .flatMap((step) =>
      shellTextsOf(step)
        .flatMap(disruptiveCommandsIn)
        .filter(({ command }) => !isUserCommand(command))
        .flatMap((found) => {
          const certainty = {
            isExpected: acceptsRefusal(step),
            hasFallback: false,
          };
          return warningsOn({ kind: 'disruption-refused', ...found, ...certainty }, step.at);
        }),
    );
  return uniqueBy(harmfulCommands, ({ at, message }) => `${at.file}:${at.line} ${message}`);
}

/** Whether the step is there to show the refusal. */
export function acceptsRefusal(step: Step): boolean {
  return (step.verb === 'run' || step.verb === 'type') && expectsRefusalIn(step.result);
}

function shellTextsOf(step: Step): string[] {
  if (step.verb === 'run') return [step.text];
  if (step.verb === 'transcript') return step.commands.map(({ text }) => text);
  const content = (step.verb === 'write' && step.source.content) || '';
  return content.startsWith('#!') ? [content] : [];
}

/** Leaves out the commands of which some forms are modelled, or that have a fallback, since only the run can tell. */
export function disruptiveCommandsIn(script: string): { command: string; instead: string }[] {
  const words = script.split(/[\s;&|()]+/);
  return disruptionsInScript(script)
    .filter(({ declared }) => !declared.fallbacks?.some((name) => words.includes(name)))
    .filter(({ declared }) => declared.modelled !== 'some')
    .map(({ command, declared }) => ({ command, instead: faultsInstead(declared) }));
}
