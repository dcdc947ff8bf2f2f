/**
 * Submits and kills applications. The ResourceManager answers at once and does the work later, so the
 * client polls. If a failover happens before an application is stored, the client submits it again.
 */

import type { HadoopProcess, Remote } from '../../hadoop-common/api.ts';
import { isJava, JAVA, JavaException } from '../../hadoop-common/api.ts';
import type { ApplicationClientProtocol } from '../protocols/application-client-protocol.ts';
import { YARN_EXCEPTIONS } from '../protocols/exceptions.ts';
import type { ApplicationReport, Submission } from '../records/application.ts';

const LOG = 'impl.YarnClientImpl';
/** `yarn.client.application-client-protocol.poll-interval-ms` */
const POLL_MS = 200;
const POLLS_PER_LINE = 10;

type Manager = Remote<ApplicationClientProtocol>;
type Client = Pick<HadoopProcess, 'sys' | 'log'>;

/** Undefined if the ResourceManager does not know the application. */
export function findApplication(
  manager: Manager,
  applicationId: string,
): Promise<ApplicationReport | undefined> {
  return manager.getApplicationReport({ applicationId }).catch((error: unknown) => {
    if (isJava(error, YARN_EXCEPTIONS.applicationNotFound)) return undefined;
    throw error;
  });
}

/** Resolves once the ResourceManager has stored the application. @throws JavaException if it is rejected */
export async function submitApplication(
  { sys, log }: Client,
  manager: Manager,
  submission: Submission,
): Promise<ApplicationReport> {
  const { applicationId: id } = submission;
  let report: ApplicationReport | undefined;
  while (!report || report.state.startsWith('NEW')) {
    await (report ? sys.sleep(POLL_MS) : manager.submitApplication({ submission }));
    report = await findApplication(manager, id);
    if (!report)
      log.info(LOG, `Re-submit application ${id}with the same ApplicationSubmissionContext`);
  }

  if (report.state === 'FAILED' || report.state === 'KILLED') {
    const text = `${YARN_EXCEPTIONS.yarn}: Failed to submit ${id} to YARN : ${report.diagnostics}`;
    throw new JavaException(JAVA.io, text);
  }

  log.info(LOG, `Submitted application ${id}`);
  sys.reportTransient?.('new-job');
  return report;
}

export async function killApplication(
  { sys, log }: Client,
  manager: Manager,
  applicationId: string,
): Promise<void> {
  for (let polls = 1; ; polls++) {
    const { isKillCompleted } = await manager.forceKillApplication({ applicationId });
    if (isKillCompleted) break;
    if (polls % POLLS_PER_LINE === 0)
      log.info(LOG, `Waiting for application ${applicationId} to be killed.`);
    await sys.sleep(POLL_MS);
  }
  log.info(LOG, `Killed application ${applicationId}`);
}
