/** Reads requests and replies from the trace events of client connections. */

import type { TraceEvent } from '../../../core/plugin/index.ts';
import { hex } from '../platform.ts';
import type { TracedReply, TracedRequest } from '../workloads/wire/operations.ts';

const WRITES: ReadonlySet<string> = new Set([
  ...['create', 'create2', 'createContainer', 'createTTL'],
  ...['delete', 'setData', 'setACL', 'multi', 'closeSession'],
]);

export const isWrite = ({ op }: TracedRequest): boolean => WRITES.has(op);

export const parseRequest = (event: TraceEvent): TracedRequest =>
  JSON.parse(event.data.operation as string) as TracedRequest;

export const parseReply = (event: TraceEvent): TracedReply =>
  JSON.parse(event.data.answer as string) as TracedReply;

export const connectionOf = (event: TraceEvent): string =>
  `${event.hostIndex}:${event.pid}:${event.data.connection}`;

export const sessionOf = (event: TraceEvent): string => hex(event.data.session as bigint);

export const requestKey = (session: string, cxid: number): string => `${session}:${cxid}`;

export const requestKeyOf = (event: TraceEvent): string =>
  requestKey(sessionOf(event), event.data.cxid as number);

/** A key that is equal for a request and its reply on one connection. */
export const messageKeyOf = (event: TraceEvent): string =>
  `${connectionOf(event)} ${requestKeyOf(event)}`;
