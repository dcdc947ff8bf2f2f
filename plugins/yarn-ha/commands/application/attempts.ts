/** The actions of `yarn applicationattempt`. */

import { FAILED, isJava } from '../../../hadoop-common/api.ts';
import { clientProxy } from '../../client/proxies.ts';
import { YARN_EXCEPTIONS } from '../../protocols/exceptions.ts';
import { applicationIdText, parseApplicationId, parseAttemptId } from '../../records/ids.ts';
import { printReport, printRow, type ToolContext } from '../cli/tool.ts';
import { type Action, reportIfUnfinished } from './applications.ts';

const COLUMNS = [30, 20, 35, 35];

export const attemptActions: Readonly<Record<string, Action>> = {
  status: { beside: [], run: (context, line) => status(context, line.value('status')) },
  list: { beside: [], run: (context, line) => list(context, line.value('list')) },
  fail: { run: (context, line) => fail(context, line.value('fail')) },
};

async function list(context: ToolContext, applicationId: string): Promise<number> {
  const { sys } = context;
  parseApplicationId(applicationId);
  const attempts = await clientProxy(context).getApplicationAttempts({ applicationId });
  sys.print(`Total number of application attempts :${attempts.length}`);
  const titles = ['ApplicationAttempt-Id', 'State', 'AM-Container-Id', 'Tracking-URL'];
  printRow(sys, COLUMNS, titles);
  for (const { attemptId, state, masterContainerId = 'N/A', trackingUrl } of attempts) {
    printRow(sys, COLUMNS, [attemptId, state, masterContainerId, trackingUrl]);
    reportIfUnfinished(sys, state);
  }
  return 0;
}

async function status(context: ToolContext, attemptId: string): Promise<number> {
  const { sys } = context;
  parseAttemptId(attemptId);

  try {
    const attempt = await clientProxy(context).getApplicationAttemptReport({ attemptId });
    printReport(sys, 'Application Attempt Report : ', {
      'ApplicationAttempt-Id': attemptId,
      State: attempt.state,
      AMContainer: attempt.masterContainerId ?? 'N/A',
      'Tracking-URL': attempt.trackingUrl,
      'RPC Port': attempt.rpcPort,
      'AM Host': attempt.host,
      Diagnostics: attempt.diagnostics,
    });
    reportIfUnfinished(sys, attempt.state);
    return 0;
  } catch (error) {
    const isApplication = isJava(error, YARN_EXCEPTIONS.applicationNotFound);
    if (!isApplication && !isJava(error, YARN_EXCEPTIONS.attemptNotFound)) throw error;
    const what = isApplication ? 'Application for AppAttempt' : 'Application Attempt';
    sys.print(`${what} with id '${attemptId}' doesn't exist in RM or Timeline Server.`);
    return FAILED;
  }
}

async function fail(context: ToolContext, attemptId: string): Promise<number> {
  const applicationId = applicationIdText(parseAttemptId(attemptId));
  context.sys.print(`Failing attempt ${attemptId} of application ${applicationId}`);
  await clientProxy(context).failApplicationAttempt({ attemptId });
  return 0;
}
