/** The reporters of `quorate explore`, by name. Each makes its whole text at the end. */

import { pluginNames } from '../../plugin/registry.ts';
import type { Block } from '../../report/blocks/block.ts';
import { frontPage } from '../../report/blocks/html.ts';
import { inline, markdownOf } from '../../report/blocks/markdown.ts';
import { drawBlocks } from '../../report/blocks/terminal.ts';
import { withoutControls } from '../../report/clean.ts';
import { styleFor } from '../../report/style.ts';
import { ownPluginsOf } from '../../report/web/own-plugins.ts';
import { stillPage, webPage } from '../../report/web/page.ts';
import { prepareWidths } from '../../report/width.ts';
import { element, xmlDocument } from '../../report/xml.ts';
import { loadScenarios } from '../../scenario/load-scenarios.ts';
import { type Exploration, SCHEMA } from '../exploration.ts';
import { coverage, story, summary, verdictOf } from './outline.ts';

export interface Look {
  readonly colour: boolean;
  readonly columns: number | undefined;
  readonly version: string;
}

type Reporter = (exploration: Exploration, look: Look) => string | Promise<string>;

export const EXPLORE_REPORTERS: ReadonlyMap<string, Reporter> = new Map(
  Object.entries({ pretty, json, junit, markdown, html }),
);

/** The table comes last, where the reader's eyes are. */
async function pretty(exploration: Exploration, { colour, columns }: Look): Promise<string> {
  const { findings, passed } = exploration;
  const style = styleFor(colour);
  const blocks = [
    ...findings.flatMap(story),
    ...coverage(exploration.coverage, false),
    ...summary(exploration),
  ];
  await prepareWidths(JSON.stringify(blocks));
  const badge = style.inverse(passed ? style.green(' PASS ') : style.red(' FAIL '));
  return [...drawBlocks(blocks, style, columns), '', `${badge} ${verdictOf(exploration)}\n`].join(
    '\n',
  );
}

function json(exploration: Exploration, { version }: Look): string {
  return `${JSON.stringify({ schema: SCHEMA, quorate: version, ...exploration }, undefined, 2)}\n`;
}

function junit(exploration: Exploration): string {
  const textOf = (blocks: readonly Block[]) => drawBlocks(blocks, styleFor(false)).join('\n');
  const { path, findings, interrupted } = exploration;
  const cases = [
    element(
      'testcase',
      { name: 'the storms are played', classname: 'explore' },
      ...(interrupted ? [element('failure', { message: 'stopped', type: 'explore' })] : []),
    ),
    ...findings.map((one) => {
      const verdict = one.scenario
        ? element('failure', { message: one.title, type: 'explore' }, textOf(story(one)))
        : element('skipped', { message: one.accepted ?? '' });
      return element('testcase', { name: one.cause, classname: 'explore' }, verdict);
    }),
  ];
  const failures = findings.filter(({ scenario }) => scenario).length + Number(interrupted);
  const sums = { tests: cases.length, failures, errors: 0 };
  const out = element('system-out', {}, textOf(coverage(exploration.coverage, true)));
  const suite = element('testsuite', { name: path, ...sums }, ...cases, out);
  return xmlDocument(element('testsuites', { name: 'quorate explore', ...sums }, suite));
}

function markdown(exploration: Exploration): string {
  const heading = `## Quorate: ${inline(titleOf(exploration))}`;
  return `${withoutControls([heading, ...blocksOf(exploration).map(markdownOf)].join('\n\n'))}\n`;
}

/** Each finding opens its replay, if the files of its cluster are at hand. */
async function html(exploration: Exploration): Promise<string> {
  const title = titleOf(exploration);
  const still = frontPage(title, blocksOf(exploration));
  const texts = new Map(
    exploration.findings.flatMap(({ scenario }) =>
      scenario ? [[scenario.file, scenario.text]] : [],
    ),
  );
  const loaded = texts.size > 0 && (await loadScenarios([...texts.keys()], { texts }));
  if (!loaded || loaded.scenarios.length === 0) return stillPage(title, still);
  const files = Object.fromEntries(loaded.sources);
  return webPage({
    embedded: { mode: 'site', title, files, runs: [], hasFrontPage: true },
    plugins: pluginNames([...loaded.registries.values()]),
    ownPlugins: ownPluginsOf(loaded.registries.keys(), process.cwd()),
    folder: process.cwd(),
    still,
  });
}

function titleOf(exploration: Exploration): string {
  return `${exploration.passed ? '✓' : '✗'} ${exploration.path}: ${verdictOf(exploration)}`;
}

function blocksOf(exploration: Exploration): Block[] {
  const stories = exploration.findings.flatMap(story);
  return [...summary(exploration), ...stories, ...coverage(exploration.coverage, true)];
}
