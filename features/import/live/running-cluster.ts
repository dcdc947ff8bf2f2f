/** A running cluster as the source of an import: over the network, or from its saved pages. */

import { QuorateError } from '../../../core/base/errors/quorate-error.ts';
import { groupBy, unique } from '../../../core/base/util/lists.ts';
import type {
  Ask,
  DaemonAddress,
  DaemonReport,
} from '../../../core/plugin/declarations/published.ts';
import type { ImportInput } from '../../source-files/input.ts';
import type { SourceContents, SourceHost } from '../reading.ts';
import { readDirectory } from '../sources/directory.ts';
import type { PluginCatalog } from '../systems.ts';
import { type GivenAddress, parseConnectTo } from './address.ts';
import { crawl, type Survey } from './crawl.ts';
import { describeFailure, supplyFor } from './failures.ts';
import { type FoundDaemon, reportOf } from './found-daemons.ts';
import { CANNOT_PATCH, hostFiles } from './host-files.ts';
import { askOverNetwork } from './network.ts';
import { saveCommandsForGaps } from './save-commands.ts';
import { askSavedFiles, savedAddresses } from './saved.ts';
import { failedUrls, isDeadWorker, surveyAssumptions } from './survey-assumptions.ts';

/** @throws QuorateError import/no-answer, import/bad-connect-to */
export function readRunningCluster(
  given: readonly GivenAddress[],
  connectTo: readonly string[],
  systems: PluginCatalog,
): Promise<SourceContents> {
  return readDaemons(
    given,
    askOverNetwork({ given, connectTo: connectTo.map(parseConnectTo) }),
    systems,
  );
}

/** Undefined if the folder has no saved pages. Configuration files beside them replace what the pages say. */
export async function readSavedPages(
  input: ImportInput,
  systems: PluginCatalog,
): Promise<SourceContents | undefined> {
  const saved = savedAddresses(input);
  if (saved.length === 0) return undefined;

  const { copies: beside, assumptions = [] } = readDirectory(input, systems, input.directoryFiles);
  const replaced = beside.map(({ name }) => name);

  const documents = new Set<string>();
  const reading = await readDaemons(saved, askSavedFiles(input, documents), systems, replaced);
  const kept = reading.copies.filter(({ name }) => !replaced.includes(name));

  return {
    ...reading,
    source: 'the saved pages of a running cluster',
    documents: [...documents],
    copies: [...kept, ...beside],
    assumptions: [...(reading.assumptions ?? []), ...assumptions],
  };
}

/** @param replaced the files that the user supplied. Gaps in the daemons' view of these files do not matter. */
async function readDaemons(
  urls: readonly DaemonAddress[],
  ask: Ask,
  systems: PluginCatalog,
  replaced: readonly string[] = [],
): Promise<SourceContents> {
  const survey = await crawl(urls, ask, systems);
  const reports = reportsIn(survey);
  if (reports.length === 0) throw noAnswerError(survey);

  const running = survey.daemons.filter((daemon) => !isDeadWorker(daemon, systems));
  const files = hostFiles(running, systems);
  const usedReports = reports.filter(({ keys }) =>
    keys.some(({ from }) => !replaced.includes(from)),
  );

  return {
    source: 'a running cluster',
    isPublished: true,
    usesRacks: reports.some(({ usesRacks }) => usesRacks),
    copies: files.copies,
    machines: machinesOf(running, survey),
    releases: reports.flatMap(({ role, version }) => (version ? { role, version } : [])),
    startTimes: longestStartsMs(reports),
    saveCommands: saveCommandsForGaps(survey),
    assumptions: [
      ...surveyAssumptions(survey, running, systems),
      ...files.assumptions,
      ...usedReports.flatMap(({ assumptions = [] }) => assumptions),
    ],
    editNew: () => () => CANNOT_PATCH,
  };
}

function reportsIn({ givenAnswers, daemons }: Survey): DaemonReport[] {
  const answers = [...givenAnswers, ...daemons.map(({ answer }) => answer)];
  return unique(answers.flatMap((answer) => reportOf({ answer }) ?? []));
}

function noAnswerError(survey: Survey): QuorateError {
  const { url, failure } = failedUrls(survey)[0]!;
  return new QuorateError('import/no-answer', {
    url,
    why: describeFailure(failure).lead,
    supply: supplyFor(failure),
    commands: saveCommandsForGaps(survey).join('\n'),
  });
}

/** Keyed by role. */
function longestStartsMs(reports: readonly DaemonReport[]): Record<string, number> {
  const longestMs: Record<string, number> = {};
  for (const { role, startMs } of reports) {
    if (startMs) longestMs[role] = Math.max(longestMs[role] ?? startMs, startMs);
  }
  return longestMs;
}

function machinesOf(daemons: readonly FoundDaemon[], { hosts }: Survey): SourceHost[] {
  return groupBy(daemons, ({ host }) => host).map((hostDaemons) => {
    const { name, aliases, address } = hosts.find(hostDaemons[0]!.host)!;
    const rack = hostDaemons.find((daemon) => daemon.rack)?.rack;
    return {
      name,
      aliases: [...aliases],
      address,
      rack,
      roles: hostDaemons.map(({ role }) => role),
      isExact: true,
    };
  });
}
