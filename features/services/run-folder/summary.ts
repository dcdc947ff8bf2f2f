/** The Markdown summary of a run with real processes, for a maintainer of the service who does not use Quorate. */

import { english } from '../../../core/base/errors/message.ts';
import { compact, maxBy, unique } from '../../../core/base/util/lists.ts';
import type { OperationPlan, ProgramPlan } from '../../../core/plugin/declarations/programs.ts';
import type { RunChart } from '../../../core/result/chart.ts';
import type { LostValue } from '../../../core/result/history-result.ts';
import { IDLE } from '../../../core/result/note.ts';
import type { RealCommand, ScenarioResult, WorkloadResult } from '../../../core/result/result.ts';
import { readNotes } from '../../../core/result/stored-notes.ts';
import { timestampAt, utcOffsetOf } from '../../../core/result/wall-clock.ts';
import { LOST_WRITES } from '../../../core/scenario/fails.ts';
import { packageVersion } from '../../../core/scenario/version.ts';
import {
  type Block,
  list,
  type ReportDocument,
  section,
} from '../../../report/document/document.ts';
import { renderMarkdown } from '../../../report/document/markdown.ts';
import { humanDuration, pluralize } from '../../../report/text/units.ts';
import { MAX_DATA_MIB } from './data-copy.ts';
import { KEPT_PATH, PAGE_FILE, SCENARIO_DIRECTORY } from './layout.ts';
import { rerunBlocks, versionBlocks } from './reproduction.ts';
import type { ProjectCopy } from './scenario-files.ts';
import {
  acknowledgementTimeOf,
  describeAlias,
  faultAndActionLines,
  timelineLines,
  timeOf,
} from './timeline.ts';

export interface ServedTests {
  /** Of the command after `--`. Undefined if Quorate does not know how the tests ended. */
  readonly exitStatus: number | undefined;
}

/** All of it must be masked already. */
interface SummaryFacts {
  readonly result: ScenarioResult;
  readonly chart: RunChart | undefined;
  readonly programs: readonly ProgramPlan[];
  readonly doubt: string | undefined;
  readonly served?: ServedTests | undefined;
  /** Undefined if the user's files could not be saved. */
  readonly project?: ProjectCopy | undefined;
  /** The names under `inherit-env`. */
  readonly variables?: readonly string[] | undefined;
}

type IsKept = (path: string) => boolean;

const SERVED_TEXT =
  'The servers were served to tests that this directory does not have. It tells only what the servers did, and which faults they met. To repeat the run, use `quorate serve` with those tests.';
const MAX_LISTED = 20;
const MAX_TIMELINE_LINES = 300;

export function formatSummary(facts: SummaryFacts, isKept: IsKept): string {
  const { result, chart } = facts;
  const commands = result.realProcesses?.commands ?? [];
  const notes = readNotes(result).filter(({ code }) => code !== IDLE);
  const timeline = quoteUnder(
    `Each line has the time of day and the test's own clock, which stands still while the machine stalls or a fault is applied. States are as the test observed them, which can be later than in the logs. The whole run took ${humanDuration(result.wallTimeMs)}, including any time for which the servers were watched after the last step.`,
    shortened(timelineLines(result, chart), MAX_TIMELINE_LINES),
  );

  return renderMarkdown({
    name: result.name,
    ...verdictOf(facts),
    scope: introduction(result),
    sections: [
      ...section('What went wrong', failureBlocks(facts)),
      ...section(
        'Lost writes',
        result.workloads.flatMap((workload) => lossBlocks(result, workload)),
      ),
      ...section(
        'Faults',
        quoteUnder(
          "In order, with the test's commands and changes of configuration:",
          faultAndActionLines(result, facts.programs),
        ),
      ),
      ...section('Notes', list(notes.map(({ message }) => english(message)))),
      ...section('Versions', versionBlocks(result)),
      ...section('Run it again', repetitionBlocks(facts)),
      ...section('Servers', serverBlocks(result, commands)),
      ...section('Clients', clientBlocks(facts, commands)),
      ...section('Files', fileBlocks(result, commands, isKept)),
      ...section('Timeline', timeline, 'details'),
    ],
  });
}

function repetitionBlocks({ project, variables, served }: SummaryFacts): Block[] {
  if (served) return [{ text: SERVED_TEXT }];
  return project ? rerunBlocks(project, variables) : [];
}

function verdictOf({
  result,
  doubt,
  served,
}: SummaryFacts): Pick<ReportDocument, 'status' | 'verdict'> {
  if (served?.exitStatus)
    return { status: 'fail', verdict: `the tests exited with status ${served.exitStatus}` };
  if (result.interrupted) return { status: 'unknown', verdict: 'interrupted' };
  if (doubt !== undefined) return { status: 'unknown', verdict: 'inconclusive' };
  if (result.failure?.isUnknown) return { status: 'unknown', verdict: 'not proved' };
  if (!result.passed) return { status: 'fail', verdict: 'failed' };
  return { status: 'pass', verdict: result.expectedFailure ? 'failed as expected' : 'passed' };
}

function introduction({ realProcesses }: ScenarioResult): string {
  const about = `Quorate ${packageVersion()}, a fault injection tool, ran the servers below as real processes on one machine.`;
  const clock = realProcesses?.clock;
  if (!clock) return about;
  return `${about} The run began at ${timestampAt(clock, 0)}. Times of day are in UTC${utcOffsetOf(clock)}, from the clock that the servers use.`;
}

function failureBlocks({ result, doubt }: SummaryFacts): Block[] {
  const doubts = doubt === undefined ? [] : [{ text: `This run proves nothing: ${doubt}.` }];
  const failure = result.failure ?? result.expectedFailure;
  if (!failure) return doubts;

  const { message, expected, actual, atMs, history = [] } = failure;
  // The section on lost writes has the details, with times of day.
  if (
    failure.by === LOST_WRITES &&
    result.workloads.some(({ history }) => history?.collection?.lost.length)
  )
    return [...doubts, { text: `${message}.` }];

  const step = result.steps.find(({ path }) => path === failure.step);
  const details = compact([
    message,
    step && `step: ${step.title}`,
    expected && `expected: ${expected}`,
    actual && `actual: ${actual}`,
  ]).flatMap((text) => shortened(text.split('\n')));

  const operations = history.map(({ client, what, output, startMs, endMs }) => {
    const end = endMs === undefined ? 'no response' : timeOf(result, endMs);
    return `${timeOf(result, startMs)} to ${end}  ${client}: ${what}${output ? ` → ${output}` : ''}`;
  });

  return [
    ...doubts,
    ...quoteUnder(`At ${timeOf(result, atMs)}:`, details),
    ...quoteUnder('The last of these operations cannot follow the others:', operations),
  ];
}

function lossBlocks(result: ScenarioResult, { name, history, measures }: WorkloadResult): Block[] {
  if (!history?.collection?.lost.length) return [];
  const { lost, acknowledgedWrites } = history.collection;

  const rowOf = (write: LostValue) => [
    { text: describeValue(write) },
    { text: write.server ?? '' },
    { text: acknowledgementTimeOf(result, write) },
    { text: write.missingOn.join(', ') },
  ];

  const total = measures.lost?.value ?? lost.length;
  const selection = total > MAX_LISTED ? ` These are the first ${MAX_LISTED}.` : '';
  return [
    {
      text: `The workload \`${name}\` lost ${total} of ${pluralize(acknowledgedWrites, 'acknowledged write')}.${selection}`,
    },
    {
      head: ['Value', 'Acknowledged by', 'At', 'Missing from the final read on'],
      rows: lost.slice(0, MAX_LISTED).map(rowOf),
    },
    ...(lost.length > MAX_LISTED ? [describeFurtherLosses(result, lost.slice(MAX_LISTED))] : []),
  ];
}

function describeFurtherLosses(result: ScenarioResult, lost: readonly LostValue[]): Block {
  const servers = unique(lost.flatMap(({ server }) => server ?? []));
  const byServers = servers.length > 0 ? ` by ${servers.join(', ')}` : '';
  const last = acknowledgementTimeOf(result, maxBy(lost, ({ acknowledgedMs }) => acknowledgedMs)!);
  return {
    text: `Also lost, and acknowledged${byServers} up to ${last}: ${lost.map(describeValue).join(', ')}.`,
  };
}

function describeValue({ key, value }: LostValue): string {
  return JSON.stringify(value) + (key === undefined ? '' : ` in ${JSON.stringify(key)}`);
}

function serverBlocks(result: ScenarioResult, commands: readonly RealCommand[]): Block[] {
  const lines = commands
    .filter(({ isMember }) => isMember)
    .sort((a, b) => a.host.localeCompare(b.host, 'en', { numeric: true }))
    .flatMap(({ program, host, address, atMs, command }) => [
      `# ${program} on ${host} (${address}), started at ${timeOf(result, atMs)}`,
      command,
    ]);
  return quoteUnder('A restart is listed only if its command differs.', lines);
}

function clientBlocks(
  { result, programs }: SummaryFacts,
  commands: readonly RealCommand[],
): Block[] {
  const clients = commands.filter(({ isMember }) => !isMember);
  const aliases = programs
    .filter(({ name }) => clients.some(({ program }) => program === name))
    .map(describeAlias);

  const clientHosts = unique(result.workloads.flatMap(({ hosts }) => hosts));
  const operations =
    clientHosts.length === 0
      ? []
      : programs.flatMap(
          ({ workload }) =>
            workload?.operations.map((operation) =>
              describeOperation(operation, workload.adapter),
            ) ?? [],
        );
  const examples = clients
    .filter(({ host }) => clientHosts.includes(host))
    .flatMap(({ host, address, command }) => [`# on ${host} (${address})`, command]);

  return [
    ...quoteUnder(`The operations of the clients on ${clientHosts.join(', ')}:`, operations),
    ...quoteUnder('Here and in the timeline, these names stand for commands:', aliases),
    ...quoteUnder('The first commands, as they ran:', examples),
  ];
}

function describeOperation(
  { name, run, http, body }: OperationPlan,
  adapter: string | undefined,
): string {
  const receiver =
    adapter && `(sent to the adapter ${adapter} on the client's host, which calls the server)`;
  return `${name}: ${run ?? compact(['HTTP', http, body, receiver]).join(' ')}`;
}

function fileBlocks(
  result: ScenarioResult,
  commands: readonly RealCommand[],
  isKept: IsKept,
): Block[] {
  const histories = result.workloads.map(({ name }) => KEPT_PATH.historyWithFaults(name));
  const data = commands.flatMap((command) => [KEPT_PATH.data(command), KEPT_PATH.scratch(command)]);
  const groups: (readonly [about: string, paths: readonly string[]])[] = [
    ['Charts of the states, faults and operations, for a browser', [PAGE_FILE]],
    ['The files of the test, with `.txt` added to their names', [SCENARIO_DIRECTORY]],
    ["Every operation and fault, in Jepsen's format", histories],
    ['The output of each program', commands.map(KEPT_PATH.log)],
    ['The configuration files before the first start', commands.map(KEPT_PATH.files)],
    ['The data and scratch directories, after a final SIGKILL', data],
  ];
  const items = groups.flatMap(([about, paths]) => {
    const names = unique(paths)
      .filter(isKept)
      .sort()
      .map((path) => `\`${path}\``);
    return names.length > 0 ? `${about}: ${names.join(', ')}` : [];
  });

  const aboutData = data.some(isKept)
    ? ` The data and scratch directories are not masked: only files with a known secret are left out, so check them before you share them. Each is limited to ${MAX_DATA_MIB} MiB, not counting blocks of zeros.`
    : '';
  const omitted = (result.realProcesses?.omitted ?? []).map(({ path, why }) => `${path}: ${why}`);
  return [
    ...list(items),
    {
      text: `Known secrets are masked, but the logs may contain others.${aboutData}`,
    },
    ...quoteUnder('Left out:', shortened(omitted)),
  ];
}

function quoteUnder(text: string, lines: readonly string[]): Block[] {
  return lines.length > 0 ? [{ text }, { quote: lines }] : [];
}

/** Keeps the first and the last lines. */
function shortened(lines: readonly string[], max = MAX_LISTED): readonly string[] {
  if (lines.length <= max) return lines;
  return [...lines.slice(0, max / 2), `… ${lines.length - max} more`, ...lines.slice(-max / 2)];
}
