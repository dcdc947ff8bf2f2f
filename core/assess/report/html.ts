/** The report as one HTML file with the simulator in it. Each cell of a table opens its replay. */

import { pluginNames } from '../../plugin/registry.ts';
import { frontPage } from '../../report/blocks/html.ts';
import { ownPluginsOf } from '../../report/web/own-plugins.ts';
import { webPage } from '../../report/web/page.ts';
import { details, summary, understood, verdictOf } from './outline.ts';
import type { AssessReporter, AssessReporterOptions } from './reporter.ts';

export function htmlReporter({ write, root, cluster }: AssessReporterOptions): AssessReporter {
  return {
    async onEnd({ assessment, files }) {
      const title = `${assessment.passed ? '✓' : '✗'} ${assessment.path}: ${verdictOf(assessment)}`;
      const blocks = [...summary(assessment), ...details(assessment), ...understood(assessment)];
      const page = await webPage({
        embedded: {
          mode: 'site',
          title,
          files: Object.fromEntries(files),
          runs: [],
          hasFrontPage: true,
        },
        plugins: pluginNames([cluster.registry]),
        ownPlugins: ownPluginsOf([cluster.model], root),
        still: frontPage(title, blocks),
      });
      write(page);
    },
  };
}
