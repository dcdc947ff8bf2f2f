/** `ApplicationStateDataProto`: an application in the state store. */

import { create, type MessageInitShape, toBinary } from '@bufbuild/protobuf';
import { JavaException } from '../../../hadoop-common/api.ts';
import {
  ApplicationAccess,
  type ContainerLaunchContextSchema,
  ExecutionType,
} from '../../proto/records_pb.ts';
import {
  type ApplicationStateData,
  ApplicationStateDataSchema,
  RMAppState,
} from '../../proto/recovery_pb.ts';
import type { LaunchContext, LocalResource } from '../../records/application.ts';
import { applicationIdText } from '../../records/ids.ts';
import {
  applicationIdMessage,
  NULL_POINTER,
  parseRecord,
  readApplicationId,
  readResource,
  resourceMessage,
} from './message-parts.ts';
import type { StoredApplication } from './stored-records.ts';

/** `LocalResourceType`: a file as it is, or a jar that is unpacked by a pattern. */
const LOCAL_RESOURCE = { file: 2, pattern: 3, forApplication: 3 } as const;

function localResource({ name, url, size, timestamp, pattern }: LocalResource) {
  const [, scheme = 'hdfs', host = '', port = '8020', file = url] =
    /^(\w+):\/\/([^/:]+)(?::(\d+))?(\/.*)$/.exec(url) ?? [];

  return {
    key: name,
    value: {
      resource: { scheme, host, port: Number(port), file },
      size: BigInt(size),
      timestamp: BigInt(timestamp),
      type: pattern === undefined ? LOCAL_RESOURCE.file : LOCAL_RESOURCE.pattern,
      visibility: LOCAL_RESOURCE.forApplication,
      pattern,
    },
  };
}

const ACLS = [
  { accessType: ApplicationAccess.MODIFY_APP, acl: ' ' },
  { accessType: ApplicationAccess.VIEW_APP, acl: ' ' },
];

function launchContext(
  launch: LaunchContext,
): MessageInitShape<typeof ContainerLaunchContextSchema> {
  const { command, environment, localResources, tokens } = launch;
  return {
    localResources: localResources.map(localResource),
    environment: Object.entries(environment).map(([key, value]) => ({ key, value })),
    command: [command],
    applicationAcls: ACLS,
    ...(tokens !== undefined && { tokens: new TextEncoder().encode(tokens) }),
  };
}

export function encodeApplication(application: StoredApplication): Uint8Array {
  const { submission, user, submitTime, startTime, launchTime, final } = application;
  const capability = resourceMessage(submission.resource);
  const isEnded = final !== undefined;
  const isLaunched = launchTime !== undefined;
  const message = create(ApplicationStateDataSchema, {
    submitTime: BigInt(submitTime),
    applicationSubmissionContext: {
      applicationId: applicationIdMessage(submission.applicationId),
      applicationName: submission.name,
      queue: submission.queue,
      priority: { priority: submission.priority },
      // For a completed application, stores only the fields that its report needs.
      ...(isEnded
        ? { amContainerSpec: { applicationAcls: ACLS }, unmanagedAm: false }
        : {
            amContainerSpec: launchContext(submission.master),
            cancelTokensWhenComplete: true,
            maxAppAttempts: submission.maxAttempts,
          }),
      resource: capability,
      applicationType: submission.type,
      applicationTags: [...(submission.tags ?? [])],
      amContainerResourceRequest: [
        {
          priority: { priority: 0 },
          resourceName: '*',
          capability,
          numContainers: 0,
          relaxLocality: true,
          nodeLabelExpression: '',
          executionTypeRequest: {
            executionType: ExecutionType.GUARANTEED,
            enforceExecutionType: false,
          },
        },
      ],
    },
    user,
    startTime: BigInt(startTime),
    callerContext: { context: 'CLI' },
    ...(isLaunched && { launchTime: BigInt(launchTime) }),
    ...(isLaunched && !isEnded && { diagnostics: '', finishTime: 0n }),
    ...(isEnded && {
      applicationState: RMAppState[`RMAPP_${final.state}`],
      finishTime: BigInt(final.finishTime),
      diagnostics: final.diagnostics,
    }),
  });
  return toBinary(ApplicationStateDataSchema, message);
}

const FINAL_STATES = { 8: 'FINISHED', 9: 'FAILED', 10: 'KILLED' } as const;

export function decodeApplication(bytes: Uint8Array): StoredApplication {
  const message = parseRecord(ApplicationStateDataSchema, bytes);
  if (!message.applicationSubmissionContext) throw new JavaException(NULL_POINTER);

  const state = FINAL_STATES[message.applicationState as keyof typeof FINAL_STATES];
  return {
    submission: submissionOf(message),
    user: message.user,
    submitTime: Number(message.submitTime),
    startTime: Number(message.startTime),
    ...(message.launchTime > 0n && { launchTime: Number(message.launchTime) }),
    ...(state !== undefined && {
      final: {
        state,
        diagnostics: message.diagnostics || undefined,
        finishTime: Number(message.finishTime),
      },
    }),
  };
}

function submissionOf({ applicationSubmissionContext: context }: ApplicationStateData) {
  const spec = context?.amContainerSpec;
  return {
    applicationId: applicationIdText(readApplicationId(context?.applicationId)),
    name: context?.applicationName ?? '',
    type: context?.applicationType ?? '',
    ...(context?.applicationTags.length && { tags: context.applicationTags }),
    queue: context?.queue ?? '',
    priority: context?.priority?.priority ?? 0,
    maxAttempts: context?.maxAppAttempts ?? 0,
    resource: readResource(context?.resource),
    master: {
      command: spec?.command[0] ?? '',
      environment: Object.fromEntries(
        (spec?.environment ?? []).map(({ key, value }) => [key, value]),
      ),
      localResources: (spec?.localResources ?? []).map(({ key, value }) => ({
        name: key,
        url: `${value?.resource?.scheme}://${value?.resource?.host}${value?.resource?.file}`,
        size: Number(value?.size ?? 0n),
        timestamp: Number(value?.timestamp ?? 0n),
        ...(value?.pattern && { pattern: value.pattern }),
      })),
      ...(spec?.tokens?.length && { tokens: new TextDecoder().decode(spec.tokens) }),
    },
  };
}
