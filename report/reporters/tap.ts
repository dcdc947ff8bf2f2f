/** Test Anything Protocol, version 14: a test point per scenario and seed. */

import { groupBy } from '../../core/base/util/lists.ts';
import type { Problem } from '../../core/plugin/values/source.ts';
import type { CauseLink } from '../../core/result/failure-facts.ts';
import { verdictOf } from '../../core/result/verdict.ts';
import { eventKey } from '../failure/model/wording.ts';
import { formatRunFacts, placedText, runNotes, testCaseName, toTestCases } from '../outcome.ts';
import type {
  Reporter,
  ReporterOptions,
  RunInfo,
  RunSummary,
  ScenarioReport,
} from '../reporter.ts';
import { joinLines, splitLines, withoutControls } from '../text/clean.ts';

export function tapReporter({ write }: ReporterOptions): Reporter {
  return new TapReporter(write);
}

class TapReporter implements Reporter {
  private pointCount = 0;
  private hasHeader = false;
  private validatedScenarios: RunInfo['scenarios'] = [];

  constructor(private readonly write: ReporterOptions['write']) {}

  async onProblems(problems: readonly Problem[]): Promise<void> {
    for (const fileProblems of groupBy(problems, ({ at }) => at.file)) {
      await this.writePoint(false, `${fileProblems[0]!.at.file} is valid`, '', {
        severity: 'error',
        problems: fileProblems.map(({ message, code, hint, at }) => ({
          message,
          code,
          at: `${at.file}:${at.line}:${at.column}`,
          hint,
        })),
      });
    }
  }

  onRunStart({ mode, scenarios }: RunInfo): void {
    if (mode === 'validate') this.validatedScenarios = scenarios;
  }

  async onScenarioEnd(report: ScenarioReport): Promise<void> {
    for (const scenarioReport of toTestCases(report)) await this.reportCase(scenarioReport);
  }

  private async reportCase(scenario: ScenarioReport): Promise<void> {
    const { file, passed, skipped } = scenario;
    if (skipped !== undefined) {
      const why = joinLines(skipped);
      return this.writePoint(true, `${file} > ${testCaseName(scenario)}`, ` # SKIP ${why}`);
    }
    await this.writePoint(passed, `${file} > ${testCaseName(scenario)}`, '', diagnosis(scenario));
    if (scenario.failureOfSeeds) return;
    const notes = runNotes(scenario).map(placedText);
    for (const line of [formatRunFacts(scenario).join(', '), ...notes]) {
      this.writeLine(`# ${joinLines(line)}`);
    }
  }

  async onRunEnd(summary: RunSummary): Promise<void> {
    for (const { name, file } of this.validatedScenarios)
      await this.writePoint(true, `${file} > ${name}`);
    for (const { name, file } of summary.notRun) {
      await this.writePoint(true, `${file} > ${name}`, ' # SKIP not run');
    }
    for (const { code, message, hint, detail } of summary.errors) {
      await this.writePoint(false, message, '', { severity: 'error', code, hint, detail });
    }
    if (summary.interrupted) this.writeLine(`Bail out! ${summary.interrupted}`);
    else this.writeLine(`1..${this.pointCount}`);
  }

  /** Writes one test point, such as `not ok 3 - lab.yaml > the lab`, followed by its YAML block. */
  private async writePoint(
    passed: boolean,
    description: string,
    directive = '',
    diagnostic?: Readonly<Record<string, unknown>>,
  ): Promise<void> {
    this.pointCount++;
    const escaped = joinLines(description).replace(/[\\#]/g, '\\$&');
    this.writeLine(`${passed ? 'ok' : 'not ok'} ${this.pointCount} - ${escaped}${directive}`);
    if (!diagnostic) return;

    const { stringify } = await import('yaml');
    const block = stringify(diagnostic, printable, { lineWidth: 0, aliasDuplicateObjects: false });
    this.writeLine('  ---');
    for (const line of block.trimEnd().split('\n')) this.writeLine(line === '' ? '' : `  ${line}`);
    this.writeLine('  ...');
  }

  private writeLine(text: string): void {
    if (!this.hasHeader) this.write('TAP version 14\n');
    this.hasHeader = true;
    this.write(`${text}\n`);
  }
}

function printable(_: unknown, value: unknown): unknown {
  return typeof value === 'string' ? splitLines(withoutControls(value)).join('\n') : value;
}

function diagnosis(scenario: ScenarioReport): Readonly<Record<string, unknown>> | undefined {
  const { failure } = scenario;
  if (!failure)
    return scenario.interrupted ? { severity: 'fail', message: 'interrupted' } : undefined;

  const { message, kind, at, step, expected, actual, attempts, state, hint } = failure;
  const { causes, said: errors = [], faults = [] } = failure;
  const why = causes.map(formatCause);
  const chainStart = causes[0] && eventKey(causes[0]);
  const said = errors.filter((link) => eventKey(link) !== chainStart).map(formatCause);
  const also = faults.map(formatCause);

  return {
    message,
    severity: failure.exit > 1 ? 'error' : 'fail',
    verdict: verdictOf(scenario),
    kind,
    at: `${at.file}:${at.line}:${at.column}`,
    step,
    expected,
    // Exit code 3 is a bug in the code, so there is no actual value to report.
    actual: failure.exit === 3 ? undefined : actual,
    ...(attempts > 1 && { attempts }),
    ...(said.length > 0 && { said }),
    ...(why.length > 0 && { why }),
    ...(also.length > 0 && { also }),
    ...(state.length > 0 && { state }),
    hint,
    replay: failure.replay,
  };
}

function formatCause({ timeMs, host, process, sentence, key }: CauseLink): string {
  return [`${timeMs} ms`, host, process, sentence, key].filter(Boolean).join(' ');
}
