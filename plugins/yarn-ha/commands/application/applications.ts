/** The actions of `yarn application`. */

import type { System } from '../../../../core/plugin/index.ts';
import { assumeLaterValues, isVersionInRange } from '../../../../core/plugin/internal.ts';
import type { CommandLine } from '../../../../core/stdlib/java/index.ts';
import { parseJavaInt } from '../../../../core/stdlib/java/index.ts';
import { FAILED, isHadoopSince, JavaException } from '../../../hadoop-common/api.ts';
import { findApplication, killApplication } from '../../client/applications.ts';
import { clientProxy } from '../../client/proxies.ts';
import { hasEnded } from '../../client/yarn-client.ts';
import {
  APPLICATION_STATES,
  type ApplicationReport,
  type ApplicationState,
} from '../../records/application.ts';
import { parseApplicationId } from '../../records/ids.ts';
import {
  logResourceTypesLookup,
  notModelled,
  percent,
  printReport,
  printRow,
  type ToolContext,
} from '../cli/tool.ts';

export interface Action {
  /** The options that may be combined with this action. By default, all. */
  readonly beside?: readonly string[];
  readonly needs?: string;
  run(context: ToolContext, line: CommandLine): Promise<number>;
}

const VALID_STATES = `The valid application state can be one of the following: ALL,${APPLICATION_STATES.join(',')}`;
const COLUMNS = [30, 20, 20, 10, 10, 18, 18, 15, 35];

export const applicationActions: Readonly<Record<string, Action>> = {
  status: { beside: ['appTypes'], run: status },
  list: { run: list },
  kill: { beside: [], run: killAll },
  movetoqueue: {
    needs: 'queue',
    run: (context, line) => move(context, line.value('movetoqueue'), line.value('queue')),
  },
  updatePriority: { needs: 'appId', run: updatePriority },
  changeQueue: {
    needs: 'appId',
    run: (context, line) => move(context, line.value('appId'), line.value('changeQueue')),
  },
};

async function list(context: ToolContext, line: CommandLine): Promise<number> {
  const { sys } = context;
  const named = line.values('appStates').filter((text) => text.trim() !== '');
  const isAll = named.some((text) => text.trim().toUpperCase() === 'ALL');
  const unknown = named.find((text) => stateOf(text) === undefined);
  if (!isAll && unknown !== undefined) {
    sys.print(`The application state ${unknown} is invalid.`);
    sys.print(VALID_STATES);
    return FAILED;
  }

  const defaultStates: readonly ApplicationState[] = ['SUBMITTED', 'ACCEPTED', 'RUNNING'];
  const chosen = named.length === 0 ? defaultStates : named.map(stateOf);
  const states = APPLICATION_STATES.filter((state) => isAll || chosen.includes(state));
  const types = upper(line.values('appTypes'));
  const tags = line.values('appTags').map((tag) => tag.trim());
  const shown = await clientProxy(context).getApplications({
    states,
    types,
    ...(tags.length > 0 && { tags }),
  });

  const typeFilter = `application-types: [${types.join(', ')}]`;
  const stateFilter = `states: [${states.join(', ')}]`;
  const filters = isHadoopSince(sys, '2.9')
    ? `${typeFilter}, ${stateFilter} and tags: [${tags.join(', ')}]`
    : `${typeFilter} and ${stateFilter}`;
  sys.print(`Total number of applications (${filters}):${shown.length}`);
  const titles = ['Application-Id', 'Application-Name', 'Application-Type', 'User', 'Queue'];
  printRow(sys, COLUMNS, [...titles, 'State', 'Final-State', 'Progress', 'Tracking-URL']);

  for (const report of shown) {
    const { applicationId, name, type, user, queue, state, finalStatus } = report;
    reportIfUnfinished(sys, state);
    const progress = percent(report.progress);
    const cells = [applicationId, name, type, user, queue, state, finalStatus, progress];
    printRow(sys, COLUMNS, [...cells, report.originalTrackingUrl]);
  }
  return 0;
}

/** An application or attempt that has not ended is meant to, so the watch must not expect this output to last. */
export function reportIfUnfinished(sys: ToolContext['sys'], state: string): void {
  if (!['FINISHED', 'FAILED', 'KILLED'].includes(state)) sys.reportTransient?.('job');
}

const stateOf = (name: string): ApplicationState | undefined =>
  APPLICATION_STATES.find((state) => state === name.trim().toUpperCase());

const upper = (names: readonly string[]): string[] =>
  names.map((name) => name.trim().toUpperCase()).filter((name) => name !== '');

async function status(context: ToolContext, line: CommandLine): Promise<number> {
  const { sys } = context;
  const applicationId = line.value('status');
  if (!isValidId(parseApplicationId, applicationId)) {
    return notModelled(sys, `application -status of the service ${applicationId}`);
  }

  const report = await findApplicationReport(context, applicationId);
  if (!report) {
    sys.print(`Application with id '${applicationId}' doesn't exist in RM or Timeline Server.`);
    return FAILED;
  }

  logResourceTypesLookup(context);
  reportIfUnfinished(sys, report.state);

  const { memorySeconds, vcoreSeconds } = report.usage;
  const hasAttempt = report.currentAttemptId !== '';
  const fields = {
    'Application-Id': applicationId,
    'Application-Name': report.name,
    'Application-Type': report.type,
    User: report.user,
    Queue: report.queue,
    'Application Priority': report.priority,
    'Start-Time': report.startTime,
    'Finish-Time': report.finishTime,
    Progress: percent(report.progress),
    State: report.state,
    'Final-State': report.finalStatus,
    'Tracking-URL': report.originalTrackingUrl,
    'RPC Port': report.rpcPort,
    'AM Host': report.host,
    'Aggregate Resource Allocation': `${memorySeconds} MB-seconds, ${vcoreSeconds} vcore-seconds`,
    'Aggregate Resource Preempted': '0 MB-seconds, 0 vcore-seconds',
    'Log Aggregation Status': hasAttempt ? (report.logAggregationStatus ?? 'DISABLED') : 'N/A',
    Diagnostics: report.diagnostics,
    'Unmanaged Application': false,
    'Application Node Label Expression': '<Not set>',
    'AM container Node Label Expression': '<DEFAULT_PARTITION>',
    TimeoutType: 'LIFETIME\tExpiryTime : UNLIMITED\tRemainingTime : -1seconds',
  };
  const missing = missingReportFields(sys);
  const present = Object.entries(fields).filter(([name]) => !missing.includes(name));
  printReport(sys, 'Application Report : ', Object.fromEntries(present));
  sys.print('');
  return 0;
}

/** The fields that `ApplicationCLI` of 2.7.7 does not print. */
const LATER_FIELDS = [
  'Application Priority',
  'Aggregate Resource Preempted',
  'Log Aggregation Status',
  'Unmanaged Application',
  'Application Node Label Expression',
  'AM container Node Label Expression',
  'TimeoutType',
];

function missingReportFields(sys: System): readonly string[] {
  const { hadoop } = sys.release.versions;
  if (hadoop === undefined || isVersionInRange(hadoop, { since: '2.8' })) return [];
  return assumeLaterValues(sys, 'yarn application -status') ? [] : LATER_FIELDS;
}

export function isValidId(parse: (text: string) => unknown, text: string): boolean {
  try {
    parse(text);
    return true;
  } catch (error) {
    if (error instanceof JavaException) return false;
    throw error;
  }
}

/** Undefined for an application that the ResourceManager does not know. */
export async function findApplicationReport(
  context: ToolContext,
  applicationId: string,
): Promise<ApplicationReport | undefined> {
  parseApplicationId(applicationId);
  return findApplication(clientProxy(context), applicationId);
}

/** Kills the listed applications. Returns exit code 255 only if none of them exists. */
async function killAll(context: ToolContext, line: CommandLine): Promise<number> {
  const { sys } = context;
  let code = FAILED;
  for (const applicationId of line.values('kill')) {
    const report = await findApplicationReport(context, applicationId);
    if (!report) {
      sys.print(`Application with id '${applicationId}' doesn't exist in RM.`);
      continue;
    }

    code = 0;
    if (hasEnded(report)) {
      sys.print(`Application ${applicationId} has already finished `);
      continue;
    }

    sys.print(`Killing application ${applicationId}`);
    await killApplication(context, clientProxy(context), applicationId);
  }

  return code;
}

async function move(context: ToolContext, applicationId: string, queue: string): Promise<number> {
  const { sys } = context;
  parseApplicationId(applicationId);
  const proxy = clientProxy(context);
  if (hasEnded(await proxy.getApplicationReport({ applicationId }))) {
    sys.print(`Application ${applicationId} has already finished `);
    return 0;
  }
  sys.print(`Moving application ${applicationId} to queue ${queue}`);
  await proxy.moveApplicationAcrossQueues({ applicationId, queue });
  sys.print('Successfully completed move.');
  return 0;
}

async function updatePriority(context: ToolContext, line: CommandLine): Promise<number> {
  const { sys } = context;
  const [applicationId, text] = [line.value('appId'), line.value('updatePriority')];
  parseApplicationId(applicationId);
  const priority = parseJavaInt(text);
  sys.print(`Updating priority of an application ${applicationId}`);
  const updated = await clientProxy(context).updateApplicationPriority({ applicationId, priority });
  sys.print(
    updated === priority
      ? `Successfully updated the application ${applicationId} with priority '${text}'`
      : `Updated priority of an application  ${applicationId} to cluster max priority OR keeping old priority as application is in final states`,
  );
  return 0;
}
