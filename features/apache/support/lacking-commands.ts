/**
 * Finds the commands of a simulated run that real hosts lack. Unlike the scenario's text, the run shows what
 * variables, scripts and ssh have made of them. When in doubt it accepts a command, since launchers check again.
 */

import { posix } from 'node:path';
import { compact, unique } from '../../../core/base/util/lists.ts';
import { IMPORT_SOURCE } from '../../../core/plugin/loading/loader.ts';
import type { Registry } from '../../../core/plugin/loading/registry.ts';
import type { LauncherCall, LauncherSupport } from '../../../core/plugin/real.ts';
import type { StartedProcess } from '../../../core/runner/collectors/started-processes.ts';
import { buildHostImage, loadClusterRegistry } from '../../../core/runner/machines.ts';
import { createRunSpecification } from '../../../core/runner/specification.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { loadRealPluginsFor } from '../plugins.ts';
import { SupportChecker } from './unsupported.ts';

/** Returns a phrase for each, such as "the command `hdfs cacheadmin`". */
export async function findLackingCommands(
  scenario: ScenarioModel,
  processes: readonly StartedProcess[],
): Promise<string[]> {
  const registry = await loadClusterRegistry(scenario, IMPORT_SOURCE);
  const plugins = await loadRealPluginsFor(registry);
  const checker = new SupportChecker(registry, plugins);
  const filesOf = unchangedFiles(scenario, registry);

  const lackingIn = ({ host, program, args }: StartedProcess) => {
    if (checker.isRefused(program)) return `the command \`${program}\``;

    const support = plugins.map(({ accepts }) => accepts?.[program]).find(Boolean);
    if (!support) return undefined;

    const operands = afterOptions(args, support);
    const [first] = operands;
    if (first !== undefined && !acceptsOperand(first, support))
      return `the command \`${program} ${first}\``;
    return support.lacks?.({ args, operands, ...filesOf(host) });
  };

  const scenarioProcesses = processes.filter((process) => isStartedByScenario(process, registry));
  return unique(compact(scenarioProcesses.map(lackingIn)));
}

/** What a simulated script or daemon starts does not count, because its real counterpart works differently. */
function isStartedByScenario({ hasTerminal, parent }: StartedProcess, registry: Registry): boolean {
  if (!parent) return hasTerminal;
  const isTool = registry.commands.get(parent.program)?.plugin === 'linux';
  return isTool && isStartedByScenario(parent, registry);
}

/** Drops the leading options that the launcher accepts. Each of its `options` takes a value, and `flags` do not. */
function afterOptions(args: readonly string[], support: LauncherSupport): readonly string[] {
  const [first = ''] = args;
  if (support.options?.includes(first)) return afterOptions(args.slice(2), support);
  return support.flags?.includes(first) ? afterOptions(args.slice(1), support) : args;
}

function acceptsOperand(word: string, { subcommands, passesOptionsOn }: LauncherSupport): boolean {
  if (subcommands) return subcommands.includes(word);
  return passesOptionsOn === true || !word.startsWith('-');
}

/**
 * Gives access to each host's initial files. If any step mentions a file's name, the file may have changed before the
 * command ran, so its content is unknown and reads as undefined.
 */
function unchangedFiles(scenario: ScenarioModel, registry: Registry) {
  const steps = JSON.stringify([scenario.setup, scenario.timeline, scenario.eventually]);
  const isUnchanged = (path: string) => !steps.includes(posix.basename(path));
  const spec = createRunSpecification(scenario, scenario.seed);

  return (name: string): Pick<LauncherCall, 'conf' | 'read'> => {
    const host = scenario.cluster.hosts.find((plan) => plan.name === name)!;
    return {
      conf: (file) => (spec.image !== 'bare' && isUnchanged(file) ? host.conf[file] : undefined),
      read(path) {
        if (!isUnchanged(path)) return undefined;
        const file = buildHostImage(spec, host, registry).findLast((tree) => path in tree)?.[path];
        if (typeof file !== 'object') return file;
        return 'text' in file ? file.text : undefined;
      },
    };
  };
}
