/** `ClientRMService`: handles client RPCs on port 8032, and backs the web pages. */

import { JAVA, JavaException, type RpcImplementation } from '../../hadoop-common/api.ts';
import type { ApplicationClientProtocol } from '../protocols/application-client-protocol.ts';
import { YARN_EXCEPTIONS, yarnException } from '../protocols/exceptions.ts';
import type { ContainerReport } from '../records/container.ts';
import { applicationIdText, parseAttemptId, parseContainerId } from '../records/ids.ts';
import { Application } from './application.ts';
import type { Attempt } from './attempt.ts';
import { publishUnknownApplication } from './recovery/unknown-application.ts';
import { queueNamed, runningLeaves } from './scheduler/queues.ts';
import type { LiveContainer } from './scheduler/scheduler-node.ts';
import type { ServiceContext } from './service-context.ts';

const LOGGER = 'resourcemanager.ClientRMService';
type Protocol = RpcImplementation<ApplicationClientProtocol>;

export class ClientRMService implements Protocol {
  private lastId = 0;

  constructor(
    private readonly context: ServiceContext,
    private readonly applications: Map<string, Application>,
    private readonly maxPriority: () => number,
  ) {}

  // --- applications --------------------------------------------------------------------------

  getNewApplication: Protocol['getNewApplication'] = () => {
    const { clusterTimestamp, process, scheduler } = this.context;
    const id = ++this.lastId;
    process.log.info(LOGGER, `Allocated new applicationId: ${id}`);
    const applicationId = applicationIdText({ clusterTimestamp, id });
    return { applicationId, maximumCapability: scheduler.sizes.most };
  };

  submitApplication: Protocol['submitApplication'] = ({ submission }, call) => {
    const { process, scheduler } = this.context;
    const { applicationId } = submission;
    if (this.applications.has(applicationId)) {
      process.log.info(LOGGER, `This is an earlier submitted application: ${applicationId}`);
      return;
    }

    checkTags(submission.tags ?? []);
    const resource = scheduler.sizes.normalize(submission.resource);
    const now = process.sys.clock.wall();
    const priority = Math.min(submission.priority, this.maxPriority());
    const own = { ...submission, queue: submission.queue || 'default', priority, resource };
    const { user } = call;
    const application = new Application(this.context, own, user, now, now);
    this.applications.set(applicationId, application);

    const id = Number(applicationId.slice(applicationId.lastIndexOf('_') + 1));
    process.log.info(LOGGER, `Application with id ${id} submitted by user ${user}`);
    void application.submit();
  };

  getApplicationReport: Protocol['getApplicationReport'] = ({ applicationId }) =>
    this.application(applicationId).report;

  getApplications: Protocol['getApplications'] = ({ states = [], types = [], tags = [] }) =>
    [...this.applications.values()]
      .map(({ report }) => report)
      .filter(({ state }) => states.length === 0 || states.includes(state))
      .filter(({ type }) => types.length === 0 || types.includes(type))
      .filter(
        (report) =>
          tags.length === 0 || tags.some((tag) => report.tags?.includes(tag.toLowerCase())),
      );

  forceKillApplication: Protocol['forceKillApplication'] = ({ applicationId }, call) => {
    const application = this.applications.get(applicationId);
    if (!application) {
      const message = `Trying to kill an absent application ${applicationId}`;
      throw new JavaException(YARN_EXCEPTIONS.applicationNotFound, message);
    }
    const where = call.address ? ` at ${call.address}` : '';
    return { isKillCompleted: this.kill(application, `by user ${call.user}${where}`) };
  };

  /** @returns whether the application has ended already */
  kill(application: Application, byWhom: string, diagnostics?: string): boolean {
    if (application.isFinalStored) return true;
    const why = diagnostics ? ` with diagnostic message: ${diagnostics}` : '';
    application.kill(`Application ${application.applicationId} was killed ${byWhom}${why}`);
    return false;
  }

  /** @throws JavaException YarnException */
  moveApplicationAcrossQueues: Protocol['moveApplicationAcrossQueues'] = (params) => {
    const { applicationId, queue } = params;
    const application = this.application(applicationId);
    const found = queueNamed(this.context.scheduler.queues, queue);
    if (!found) throw yarnException(`The specified Queue: ${queue} doesn't exist`);
    if (found.children.length > 0)
      throw yarnException(
        `The specified Queue: ${queue} is not a Leaf Queue. Move is supported only for Leaf Queues.`,
      );
    if (application.current) this.context.scheduler.move(application.current.scheduled, found);
    application.submission = { ...application.submission, queue };
    void this.context.store.storeApplication(application.stored, false);
  };

  updateApplicationPriority: Protocol['updateApplicationPriority'] = async (params) => {
    const application = this.application(params.applicationId);
    await application.changePriority(Math.min(params.priority, this.maxPriority()));
    return application.submission.priority;
  };

  // --- attempts and containers -----------------------------------------------------------------

  getApplicationAttempts: Protocol['getApplicationAttempts'] = ({ applicationId }) =>
    this.application(applicationId).attempts.map(({ report }) => report);

  getApplicationAttemptReport: Protocol['getApplicationAttemptReport'] = ({ attemptId }) =>
    this.attempt(attemptId).report;

  failApplicationAttempt: Protocol['failApplicationAttempt'] = ({ attemptId }) => {
    this.attempt(attemptId).failed('Attempt failed by user.');
  };

  getContainers: Protocol['getContainers'] = ({ attemptId }) => {
    const attempt = this.attempt(attemptId);
    return [...attempt.scheduled.containers.values()].map((live) => reportOf(attempt, live));
  };

  getContainerReport: Protocol['getContainerReport'] = ({ containerId }) => {
    const live = this.context.scheduler.containerOf(containerId);
    const id = parseContainerId(containerId);
    this.application(applicationIdText(id));
    if (live) return reportOf(this.attempt(live.attemptId), live);
    const message = `Container with id '${containerId}' doesn't exist in RM.`;
    throw new JavaException(YARN_EXCEPTIONS.containerNotFound, message);
  };

  // --- the cluster ---------------------------------------------------------------------------------

  getClusterNodes: Protocol['getClusterNodes'] = ({ states }) => this.context.nodes.reports(states);

  getQueueInfo: Protocol['getQueueInfo'] = ({ queue, recursive }) => {
    const { scheduler } = this.context;
    const found = queueNamed(scheduler.currentQueues, queue);
    if (!found) return null;

    const guaranteed = Math.floor(scheduler.clusterResource.memoryMb * (found.capacity || 1));
    const used = scheduler.usedBy(found.path).memoryMb;
    const own = [...this.applications.values()].filter(({ queuePath }) => queuePath === found.path);

    return {
      name: found.name,
      path: found.path,
      state: found.state,
      ...(recursive && { runningLeaves: runningLeaves(found) }),
      capacity: found.part,
      maximumCapacity: found.maximumCapacity,
      currentCapacity: guaranteed === 0 ? 0 : used / guaranteed,
      applications: own.map(({ applicationId }) => ({ applicationId })),
    };
  };

  // --- look-ups ------------------------------------------------------------------------------------

  private application(applicationId: string): Application {
    const found = this.applications.get(applicationId);
    if (found) return found;
    publishUnknownApplication(this.context, applicationId);
    const message = `Application with id '${applicationId}' doesn't exist in RM. Please check that the job submission was successful.`;
    throw new JavaException(YARN_EXCEPTIONS.applicationNotFound, message);
  }

  private attempt(attemptId: string): Attempt {
    const id = applicationIdText(parseAttemptId(attemptId));
    const found = this.application(id).attempt(attemptId);
    if (found) return found;
    const message = `ApplicationAttempt with id '${attemptId}' doesn't exist in RM.`;
    throw new JavaException(YARN_EXCEPTIONS.attemptNotFound, message);
  }
}

const MAX_TAGS = 10;
const TAG_LENGTH = 100;

/** @throws JavaException YarnException */
function checkTags(tags: readonly string[]): void {
  const long = tags.find(({ length }) => length > TAG_LENGTH);
  const strange = tags.find((tag) => /[^ -~]/.test(tag));
  const problem =
    (tags.length > MAX_TAGS &&
      `Too many applicationTags, a maximum of only ${MAX_TAGS} are allowed!`) ||
    (long && `Tag ${long} is too long, maximum allowed length of a tag is ${TAG_LENGTH}`) ||
    (strange && `A tag can only have ASCII characters! Invalid tag - ${strange}`);
  if (problem) throw yarnException(`${JAVA.illegalArgument}: ${problem}`);
}

function reportOf({ application }: Attempt, live: LiveContainer): ContainerReport {
  return {
    container: live.container,
    state: live.state === 'RUNNING' ? 'RUNNING' : 'NEW',
    startTime: live.startTime,
    finishTime: 0,
    user: application.user,
  };
}
