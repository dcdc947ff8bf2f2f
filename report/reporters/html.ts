/**
 * `--reporter html=report.html`: a page that can replay the runs, since it embeds the results, the files and the
 * simulator. With JavaScript disabled, the page shows charts and the text report.
 */

import { english, render } from '../../core/base/errors/message.ts';
import type { RunChart } from '../../core/result/chart.ts';
import type {
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioReport,
} from '../reporter.ts';
import { EmbeddedRuns } from '../web/kept-runs.ts';
import { buildWebPage, renderHtmlPage } from '../web/page.ts';
import { withRealCommands } from '../web/real-commands.ts';
import { headline, type ShownRun, staticReport } from '../web/still.ts';

/** The static report shows up to this many failures, or the first run if all passed. */
const MAX_SHOWN = 20;

export function htmlReporter(options: ReporterOptions): Reporter {
  return new HtmlReporter(options);
}

/** For a page that users search for secrets before they share it. See `WebPage.isSearchable`. */
export function searchableHtmlReporter(options: ReporterOptions): Reporter {
  return new HtmlReporter(options, true);
}

class HtmlReporter implements Reporter {
  readonly wantsCharts = true;
  private readonly embeddedRuns = new EmbeddedRuns();
  private readonly shown: ShownRun[] = [];
  private info: RunInfo | undefined;
  private endedCount = 0;

  constructor(
    private readonly options: ReporterOptions,
    private readonly isSearchable = false,
  ) {}

  onRunStart(info: RunInfo): void {
    this.info = info;
  }

  onScenarioEnd(report: ScenarioReport, chart?: RunChart): void {
    const { seed, file } = report;
    // Runs are reported in the order of `scenarios`.
    const index = this.info?.scenarios[this.endedCount++]?.index ?? 0;
    const embedded = withRealCommands({ report, chart });
    this.embeddedRuns.add({ file, index, seed, result: embedded.report, chart: embedded.chart });

    const isFirst = this.shown.length === 0;
    // A first run that passed is shown only until a failure replaces it.
    if (!report.passed && this.shown[0]?.report.passed) this.shown.pop();
    if (isFirst || (!report.passed && this.shown.length < MAX_SHOWN)) {
      this.shown.push({ report, chart });
    }
  }

  async onRunEnd(summary: RunSummary): Promise<void> {
    const { info, embeddedRuns, shown, options } = this;
    if (!info) return;

    // Secrets are already masked. The page also omits the unread values that the runs may have printed.
    const reduced = await options.reduceSources?.();
    const redact = reduced?.redact ?? (<T>(result: T) => result);
    const files = reduced?.files ?? new Map<string, string>();
    const { omitted } = embeddedRuns;
    const runs = redact(embeddedRuns.runs);
    const [firstRun] = runs;

    // The view of a single run lacks the headline, so open it directly only if there is nothing else to report.
    const isComplete =
      summary.problems.length + summary.errors.length + summary.notRun.length === 0;
    const title = headline(summary, info.mode);
    const readFile = (file: string) => files.get(file) ?? options.readFile(file);
    const staticHtml = await staticReport({
      info,
      summary,
      shown,
      readFile,
      redact: (run) => redact(withRealCommands(run)),
    });
    if (!firstRun) return options.write(renderHtmlPage(english(title), { still: staticHtml }));

    const page = await buildWebPage({
      embedded: {
        mode: 'report',
        ...render({ title }),
        files: Object.fromEntries(files),
        isReduced: reduced?.isChanged,
        open:
          runs.length === 1 && isComplete
            ? { file: firstRun.file, index: firstRun.index }
            : undefined,
        params: reduced?.params,
        settings: info.settings,
        isShard: info.shard !== undefined,
        runs,
        ...(omitted > 0 && { omittedRuns: omitted }),
      },
      plugins: info.plugins,
      ownPlugins: info.ownPlugins,
      mask: reduced?.mask,
      folder: process.cwd(),
      still: staticHtml,
      isSearchable: this.isSearchable,
    });
    options.write(page);
  }
}
