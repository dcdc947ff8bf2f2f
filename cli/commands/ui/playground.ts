/** Builds a page without recorded runs, on which readers run the scenarios themselves. */

import { pluginNames } from '../../../core/plugin/loading/registry.ts';
import { lessonSections } from '../../../core/scenario/lesson.ts';
import type { ScenarioModel } from '../../../core/scenario/model.ts';
import { element } from '../../../report/text/xml.ts';
import type { PageData } from '../../../report/web/embedded.ts';
import { collectUserPlugins } from '../../../report/web/own-plugins.ts';
import type { WebPage } from '../../../report/web/page.ts';
import { troublesWithExercises } from '../troubles/log-lines.ts';
import type { PageFiles } from './page-files.ts';

type PlaygroundOptions = Pick<PageData, 'mode' | 'live' | 'links' | 'isReduced'> & {
  /** The page title. Defaults to the name of the opened scenario, the only cluster, or the folder. */
  readonly title?: string;
  readonly isHomework?: boolean | undefined;
};

export function buildPlaygroundPage(
  { loaded, settings, course, files, opened, folder, targetName }: PageFiles,
  { title, isHomework, ...pageOptions }: PlaygroundOptions,
): WebPage {
  const { scenarios, registries } = loaded;
  const heading = title ?? course?.en.title ?? subjectName(loaded, opened) ?? targetName;
  const lessonStart = lessonSections(scenarios[0]?.timeline ?? [])[0]?.path;

  return {
    embedded: {
      title: heading,
      files,
      settings,
      course,
      runs: [],
      ...pageOptions,
      open: opened === undefined ? undefined : { file: opened, index: 0, lessonStart },
      troubles: isHomework ? [] : troublesWithExercises(),
    },
    // The local page needs all plugins, since the user may edit the cluster.
    plugins: pageOptions.live ? undefined : pluginNames(registries.values()),
    ownPlugins: collectUserPlugins(registries.keys(), folder),
    folder,
    still: contentWithoutScripts(heading, scenarios),
  };
}

function subjectName(
  { scenarios, clusters }: PageFiles['loaded'],
  opened: string | undefined,
): string | undefined {
  if (opened !== undefined) return (scenarios[0] ?? clusters[0])?.name;
  return clusters.length === 1 ? clusters[0]!.name : undefined;
}

function contentWithoutScripts(
  heading: string,
  scenarios: readonly ScenarioModel[],
): WebPage['still'] {
  const introduction = [
    element('h1', {}, heading),
    element('p', {}, 'This page runs scenarios in your browser. It needs JavaScript.'),
  ];
  if (scenarios.length === 0) return introduction;

  // Exercises are listed by task, since their names would reveal the answer.
  const items = scenarios.map(({ name, file, exercise }) =>
    element('li', {}, exercise ? exercise.task : `${name} (${file})`),
  );
  return [...introduction, element('ul', {}, ...items)];
}
