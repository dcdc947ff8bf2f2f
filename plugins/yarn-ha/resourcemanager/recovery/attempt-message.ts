/** `ApplicationAttemptStateDataProto`: an attempt in the state store, with the container of its master. */

import { create, toBinary } from '@bufbuild/protobuf';
import { JavaException } from '../../../hadoop-common/api.ts';
import { ContainerTokenIdentifierSchema, ExecutionType } from '../../proto/records_pb.ts';
import {
  ApplicationAttemptStateDataSchema,
  FinalApplicationStatus,
  RMAppAttemptState,
} from '../../proto/recovery_pb.ts';
import { type Container, EXIT } from '../../records/container.ts';
import { attemptIdText, containerIdText, splitContainerNumber } from '../../records/ids.ts';
import {
  attemptIdMessage,
  containerIdMessage,
  NULL_POINTER,
  parseRecord,
  readApplicationId,
  readResource,
  resourceMessage,
} from './message-parts.ts';
import type { StoredAttempt } from './stored-records.ts';

/** Inputs for building container tokens. The tokens are never verified, and only have a realistic length. */
export interface TokenSecrets {
  readonly masterKeyId: number;
  readonly clusterTimestamp: number;
  password(): Uint8Array;
  addressOf(host: string): string;
}

const NO_CREDENTIALS = new Uint8Array([0x48, 0x44, 0x54, 0x53, 0, 0, 0]);
const TOKEN_LIFETIME_MS = 600_000;

export function encodeAttempt(
  { attemptId: id, master, startTime, final }: StoredAttempt,
  user: string,
  secrets: TokenSecrets,
): Uint8Array {
  const memorySeconds = BigInt(final?.usage.memorySeconds ?? 0);
  const vcoreSeconds = BigInt(final?.usage.vcoreSeconds ?? 0);
  const message = create(ApplicationAttemptStateDataSchema, {
    attemptId: attemptIdMessage(id),
    masterContainer: master && masterContainer(master, user, startTime, secrets),
    appAttemptTokens: NO_CREDENTIALS,
    ...(final && { appAttemptState: RMAppAttemptState[`RMATTEMPT_${final.state}`] }),
    finalTrackingUrl: final?.trackingUrl ?? 'N/A',
    diagnostics: final?.diagnostics ?? '',
    startTime: BigInt(startTime),
    ...(final?.status && {
      finalApplicationStatus: FinalApplicationStatus[`APP_${final.status}`],
    }),
    amContainerExitStatus: final?.exitStatus ?? EXIT.invalid,
    memorySeconds,
    vcoreSeconds,
    finishTime: BigInt(final?.finishTime ?? 0),
    preemptedMemorySeconds: 0n,
    preemptedVcoreSeconds: 0n,
    applicationResourceUsageMap: [
      { key: 'memory-mb', value: memorySeconds },
      { key: 'vcores', value: vcoreSeconds },
    ],
    totalAllocatedContainers: final?.containers ?? 1,
  });
  return toBinary(ApplicationAttemptStateDataSchema, message);
}

function masterContainer(container: Container, user: string, time: number, secrets: TokenSecrets) {
  const [host = '', port = ''] = container.nodeId.split(':');
  const priority = { priority: container.priority };
  const capability = resourceMessage(container.resource);
  const identifier = create(ContainerTokenIdentifierSchema, {
    containerId: containerIdMessage(container.containerId),
    nmHostAddr: container.nodeId,
    appSubmitter: user,
    resource: capability,
    expiryTimeStamp: BigInt(time + TOKEN_LIFETIME_MS),
    masterKeyId: secrets.masterKeyId,
    rmIdentifier: BigInt(secrets.clusterTimestamp),
    priority,
    creationTime: BigInt(time),
    nodeLabelExpression: '',
    containerType: 1,
    executionType: ExecutionType.GUARANTEED,
    version: 0,
    allocationRequestId: -1n,
  });

  return {
    id: containerIdMessage(container.containerId),
    nodeId: { host, port: Number(port) },
    nodeHttpAddress: container.nodeHttpAddress,
    resource: capability,
    priority,
    containerToken: {
      identifier: toBinary(ContainerTokenIdentifierSchema, identifier),
      password: secrets.password(),
      kind: 'ContainerToken',
      service: `${secrets.addressOf(host)}:${port}`,
    },
    executionType: ExecutionType.GUARANTEED,
    allocationRequestId: -1n,
  };
}

const ATTEMPT_STATES = { 6: 'FAILED', 9: 'FINISHED', 10: 'KILLED' } as const;
const STATUSES = { 1: 'SUCCEEDED', 2: 'FAILED', 3: 'KILLED' } as const;

export function decodeAttempt(bytes: Uint8Array): StoredAttempt {
  const message = parseRecord(ApplicationAttemptStateDataSchema, bytes);
  if (!message.attemptId) throw new JavaException(NULL_POINTER);

  const { attemptId: id, masterContainer: master } = message;
  const parts = { ...readApplicationId(id?.applicationId), attempt: id?.attemptId ?? 0 };
  const state = ATTEMPT_STATES[message.appAttemptState as keyof typeof ATTEMPT_STATES];

  return {
    attemptId: attemptIdText(parts),
    master: master && {
      containerId: containerIdText({
        ...parts,
        ...splitContainerNumber(Number(master.id?.id ?? 0n)),
      }),
      nodeId: `${master.nodeId?.host}:${master.nodeId?.port}`,
      nodeHttpAddress: master.nodeHttpAddress,
      resource: readResource(master.resource),
      priority: master.priority?.priority ?? 0,
    },
    startTime: Number(message.startTime),
    ...(state !== undefined && {
      final: {
        state,
        status: STATUSES[message.finalApplicationStatus as keyof typeof STATUSES],
        trackingUrl: message.finalTrackingUrl,
        diagnostics: message.diagnostics,
        exitStatus: message.amContainerExitStatus,
        finishTime: Number(message.finishTime),
        usage: {
          memorySeconds: Number(message.memorySeconds),
          vcoreSeconds: Number(message.vcoreSeconds),
        },
        containers: message.totalAllocatedContainers,
      },
    }),
  };
}
