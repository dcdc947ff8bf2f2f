/** Completes names that the scenario files on the command line define. Reads those files lazily. */

import { groupBy, uniqueBy } from '../../../core/base/util/lists.ts';
import type { LoadedFiles } from '../../../core/scenario/load-scenarios.ts';
import { allSteps } from '../../../core/scenario/model.ts';
import { pluralize } from '../../../report/text/units.ts';

export interface CompletionCandidate {
  /** The whole word. A word that ends in `=`, `:` or `/` is incomplete. */
  readonly value: string;
  readonly about: string;
}

export class NameCompleter {
  private readonly paths: readonly string[];
  private loading: Promise<LoadedFiles> | undefined;

  /** `paths` are the path arguments as typed. If there are none, the current folder is used. */
  constructor(paths: readonly string[]) {
    this.paths = paths.map((path) => path.replace(/(\.ya?ml):\d+$/i, '$1'));
  }

  async scenarios(): Promise<CompletionCandidate[]> {
    const { scenarios } = await this.loaded();
    return distinct(scenarios.map(({ name, file }) => ({ value: name, about: file })));
  }

  async tags(excluded: boolean): Promise<CompletionCandidate[]> {
    const { scenarios } = await this.loaded();
    const tags = scenarios.flatMap((scenario) => scenario.tags);
    const mark = excluded ? '!' : '';
    return groupBy(tags, (tag) => tag).map((uses) => ({
      value: mark + uses[0],
      about: pluralize(uses.length, 'scenario'),
    }));
  }

  /** Completes a parameter: offers `name=`, or the parameter's known values once `name=` is typed. */
  async params(current: string): Promise<CompletionCandidate[]> {
    const { params } = await this.loaded();
    const [, name] = /^([\w-]+)=/.exec(current) ?? [];
    if (name === undefined) {
      return distinct(
        params.map((param) => ({ value: `${param.name}=`, about: param.about ?? '' })),
      );
    }
    const values = params
      .filter((param) => param.name === name)
      .flatMap((param) => param.choices ?? []);
    return distinct(values.map((value) => ({ value: `${name}=${value}`, about: '' })));
  }

  async hosts(): Promise<CompletionCandidate[]> {
    const { scenarios, clusters } = await this.loaded();
    const models = [...clusters, ...scenarios.map(({ cluster }) => cluster)];
    return distinct(
      models.flatMap(({ hosts }) =>
        hosts.map(({ name, roles }) => ({ value: name, about: roles.join(', ') })),
      ),
    );
  }

  async plugins(): Promise<CompletionCandidate[]> {
    const { registries } = await this.loaded();
    const { importPlugin } = await import('../../../core/plugin/loading/loader.ts');
    const { BUILT_IN_PLUGINS } = await import('../../../core/plugin/loading/registry.ts');
    const builtIn = await Promise.all(BUILT_IN_PLUGINS.map((name) => importPlugin(name)));
    const definitions = [...builtIn, ...[...registries.values()].flatMap(({ plugins }) => plugins)];
    return distinct(definitions.map(({ name, summary }) => ({ value: name, about: summary })));
  }

  /** Returns a `file.yaml:42` candidate for each step, with the step as its description. */
  async lines(file: string): Promise<CompletionCandidate[]> {
    const { loadProject } = await import('../../../features/project/load-project.ts');
    const { scenarios } = await loadProject([file]);
    const steps = scenarios[0]?.timeline ?? [];
    return distinct(
      allSteps(steps).map(({ firstLine, at, name, title }) => ({
        value: `${file}:${firstLine ?? at.line}`,
        about: name ?? title,
      })),
    );
  }

  private async loaded(): Promise<LoadedFiles> {
    const { loadProject } = await import('../../../features/project/load-project.ts');
    this.loading ??= loadProject(this.paths);
    return this.loading;
  }
}

function distinct(candidates: readonly CompletionCandidate[]): CompletionCandidate[] {
  return uniqueBy(candidates, ({ value }) => value);
}
