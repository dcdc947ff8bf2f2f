/** The tables of docs/real.md that say how real hosts treat each fault, check, workload and command. */

import { unique } from '../../core/base/util/lists.ts';
import type { Registry } from '../../core/plugin/loading/registry.ts';
import { areBuiltIn } from '../../core/plugin/loading/reserved.ts';
import type { RealTreatment } from '../../core/plugin/real.ts';
import type { RealPlugin } from '../../features/apache/plugins.ts';
import { SupportChecker } from '../../features/apache/support/unsupported.ts';
import { builtInRegistry } from '../schemas/schema-pages.ts';
import { code, mergeRows, table } from './markdown.ts';

type Kind = 'faults' | 'expectations';

/** Nobody types these. `DFSAdmin`, for example, is what the simulated `hdfs dfsadmin` starts. */
const MAIN_CLASS = /^[A-Z]/;

export async function supportTables(plugins: readonly RealPlugin[]): Promise<string> {
  const registry = await builtInRegistry();
  const rows = (kind: Kind) =>
    [...treatmentsOf(kind, registry, plugins)].map(([name, treatment]) => [
      code(name),
      ...describe(treatment),
    ]);
  return [
    table(['Fault', 'Supported', 'How, or why not'], mergeRows(rows('faults'), 0, ', ')),
    table(['Check', 'Supported', 'How, or why not'], mergeRows(rows('expectations'), 0, ', ')),
    table(['Command', 'Supported subcommands'], mergeRows(subcommandRows(plugins), 0, ', ')),
    table(['Kind', 'Names'], otherRows(registry, plugins)),
  ].join('\n\n');
}

/** Leaves out the plugins that real hosts refuse as a whole. @throws Error unless each of the others has an entry */
export function treatmentsOf(
  kind: Kind,
  registry: Registry,
  plugins: readonly RealPlugin[],
): Map<string, RealTreatment> {
  const treatments = new Map<string, RealTreatment>();
  for (const real of plugins) {
    const file = `plugins/${real.plugin}/real/index.ts`;
    const names = [...registry[kind]].filter(([, { plugin }]) => plugin === real.plugin);
    for (const [name] of names) {
      const treatment = real[kind]?.[name];
      if (!treatment)
        throw new Error(`Say in \`${kind}\` of ${file} how real hosts treat \`${name}\``);
      treatments.set(name, treatment);
    }
    const stale = Object.keys(real[kind] ?? {}).find((name) => !treatments.has(name));
    if (stale) throw new Error(`\`${kind}\` of ${file} has \`${stale}\`, but its plugin has not`);
  }
  return treatments;
}

function describe(treatment: RealTreatment): string[] {
  if ('whyNot' in treatment) return ['no', treatment.whyNot];
  const values = Object.entries(treatment.only ?? {}).flatMap(([option, all]) =>
    all.map((value) => code(`${option}: ${value}`)),
  );
  const limits = [
    ...(values.length > 0 ? [`only ${values.join(', ')}`] : []),
    ...Object.entries(treatment.onlyKind ?? {}).map(
      ([option, { text }]) => `${code(option)} only as ${text}`,
    ),
    ...(treatment.without ? [`without ${treatment.without.map(code).join(', ')}`] : []),
  ];
  return [limits.join('; ') || 'yes', treatment.how];
}

function subcommandRows(plugins: readonly RealPlugin[]): string[][] {
  return plugins
    .flatMap(({ accepts = {} }) => Object.entries(accepts))
    .flatMap(([name, { subcommands }]) =>
      subcommands?.length ? [[code(name), subcommands.map(code).join(', ')]] : [],
    );
}

function otherRows(registry: Registry, plugins: readonly RealPlugin[]): string[][] {
  const checker = new SupportChecker(registry, plugins);
  const isReal = (name: string) => plugins.some(({ plugin }) => plugin === name);
  const namesIn = (kind: 'workloads' | 'commands') =>
    [...registry[kind]].filter(([, { plugin }]) => isReal(plugin)).map(([name]) => name);
  const hasClient = (name: string) => checker.ofWorkload(name).length === 0;
  const owners = [...registry.roles.values(), ...registry.commands.values()].map(
    ({ plugin }) => plugin,
  );
  const rows = {
    "Workloads with Apache's clients": namesIn('workloads').filter(hasClient),
    'Refused workloads': namesIn('workloads').filter((name) => !hasClient(name)),
    'Refused commands': namesIn('commands').filter(
      (name) => checker.isRefused(name) && !MAIN_CLASS.test(name),
    ),
    'Refused plugins, beside your own': unique(owners).filter(
      (name) => areBuiltIn([name]) && !isReal(name),
    ),
  };
  return Object.entries(rows).map(([kind, names]) => [kind, names.toSorted().map(code).join(', ')]);
}
