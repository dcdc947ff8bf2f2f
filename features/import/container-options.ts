/** Passes Java options from container variables to the daemons, by prepending them to the daemons' start-up scripts. */

import { compact, unique } from '../../core/base/util/lists.ts';
import { type Assumption, stated } from '../../core/plugin/declarations/assumption.ts';
import type { PluginDefinition } from '../../core/plugin/declarations/define.ts';
import { singleQuoted } from '../../core/plugin/values/shell-words.ts';
import type { DiscoveredHost } from './hosts.ts';
import type { ConfLayers } from './layers.ts';
import { assume } from './wordings.ts';

/** Matches an unresolved variable, which a Secret or a script may set in the real container. */
const REFERENCE = /\$[({A-Z]/;

interface JavaOptions {
  readonly variable: string;
  readonly script: string;
  readonly name: string;
  readonly words: readonly string[];
}

export function addContainerOptions(
  hosts: readonly DiscoveredHost[],
  plugins: readonly PluginDefinition[],
  layers: ConfLayers,
): Assumption[] {
  const addedOptions: JavaOptions[] = [];
  for (const host of hosts) {
    for (const options of optionsOf(host, plugins)) {
      const value = options.words.filter((word) => !REFERENCE.test(word)).join(' ');
      layers.prependLine(
        host.name,
        options.script,
        `export ${options.name}=${singleQuoted(value)}`,
      );
      addedOptions.push(options);
    }
  }

  return assumptionsAbout(addedOptions);
}

function assumptionsAbout(addedOptions: readonly JavaOptions[]): Assumption[] {
  const incomplete = addedOptions.filter(({ words }) => words.some((word) => REFERENCE.test(word)));
  const names = (selection: readonly JavaOptions[], part: 'variable' | 'script') =>
    unique(selection.map((options) => options[part]));

  const assumptions: Assumption[] = [];
  if (addedOptions.length > 0)
    assumptions.push(
      stated(
        assume('container-java-options', {
          variables: names(addedOptions, 'variable'),
          scripts: names(addedOptions, 'script'),
        }),
      ),
    );
  if (incomplete.length > 0)
    assumptions.push({
      ...assume('java-options-omitted', { variables: names(incomplete, 'variable') }),
      affects: { verdicts: 'defaults' },
      supply: 'these options with their values',
    });
  return assumptions;
}

/** Sorted, so that the order of the variables in the source makes no difference. */
function optionsOf(
  { machine }: DiscoveredHost,
  plugins: readonly PluginDefinition[],
): JavaOptions[] {
  const containers = machine?.start?.containers.filter(({ isInit }) => !isInit) ?? [];
  const withDaemons = containers.filter(({ roles }) => roles.length > 0);

  const containerOptions: JavaOptions[] = [];
  for (const { image, variables } of withDaemons.length > 0 ? withDaemons : containers) {
    for (const variable of [...variables.keys()].sort()) {
      const [place] = compact(
        plugins.map(({ importing }) => importing?.javaOptions?.(variable, image)),
      );
      const words = variables.get(variable)?.match(/\S+/g);
      if (place && words) containerOptions.push({ variable, name: variable, ...place, words });
    }
  }

  return containerOptions;
}
