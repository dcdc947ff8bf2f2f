/** Procedures as `list_procedures` shows them, with the numbers of their states. */

import type { ProcedureInfo } from '../protocols/master-service.ts';
import type { ProcedureType } from './procedure.ts';
import type { ProcedureRecord } from './procedure-record.ts';

const PACKAGE = 'org.apache.hadoop.hbase.master.';
/** `StateMachineProcedure.EOF_STATE` */
const END = 2_147_483_648;

/** The protobuf numbers of the states whose number is not their position among the steps. */
const NUMBERS: Readonly<Record<string, number>> = {
  SERVER_CRASH_GET_REGIONS: 3,
  SERVER_CRASH_SPLIT_LOGS: 5,
  SERVER_CRASH_ASSIGN: 8,
  SERVER_CRASH_SPLIT_META_LOGS: 10,
  SERVER_CRASH_ASSIGN_META: 11,
  SERVER_CRASH_DELETE_SPLIT_META_WALS_DIR: 12,
  SERVER_CRASH_DELETE_SPLIT_WALS_DIR: 13,
  SERVER_CRASH_CLAIM_REPLICATION_QUEUES: 14,
  SERVER_CRASH_FINISH: 100,
  DELETE_TABLE_CLEAR_FS_LAYOUT: 3,
  DELETE_TABLE_REMOVE_FROM_META: 2,
  DELETE_TABLE_UNASSIGN_REGIONS: 5,
  DELETE_TABLE_POST_OPERATION: 6,
  TRUNCATE_TABLE_CLEAR_FS_LAYOUT: 3,
  TRUNCATE_TABLE_REMOVE_FROM_META: 2,
  DISABLE_TABLE_ADD_REPLICATION_BARRIER: 7,
  DISABLE_TABLE_SET_DISABLED_TABLE_STATE: 5,
  DISABLE_TABLE_POST_OPERATION: 6,
  MODIFY_TABLE_CLOSE_EXCESS_REPLICAS: 8,
  MODIFY_TABLE_UPDATE_TABLE_DESCRIPTOR: 3,
  MODIFY_TABLE_REMOVE_REPLICA_COLUMN: 4,
  REGION_STATE_TRANSITION_CLOSE: 4,
  REGION_STATE_TRANSITION_CONFIRM_CLOSED: 5,
  REGION_STATE_TRANSITION_GET_ASSIGN_CANDIDATE: 1,
  REGION_STATE_TRANSITION_OPEN: 2,
  REGION_STATE_TRANSITION_CONFIRM_OPENED: 3,
  SPLIT_TABLE_REGIONS_CHECK_CLOSED_REGIONS: 11,
  MERGE_TABLE_REGIONS_PRE_MERGE_OPERATION: 3,
  MERGE_TABLE_REGIONS_CLOSE_REGIONS: 4,
  MERGE_TABLE_REGIONS_CHECK_CLOSED_REGIONS: 12,
};
export function procedureInfo(record: ProcedureRecord, type: ProcedureType<object>): ProcedureInfo {
  const { id, status, submittedMs, updatedMs, trail, data } = record;
  const states = Object.keys(type.steps);
  const numbers = trail.map((state) => numberOf(state, states.indexOf(state) + 1));
  if (status === 'SUCCESS') numbers.push(END);
  return {
    procId: id,
    className: PACKAGE + type.javaClass,
    state: status,
    submittedTime: submittedMs,
    lastUpdate: updatedMs,
    parameters: rubyText([status === 'ROLLEDBACK' ? {} : { state: numbers }, data]),
  };
}

function numberOf(state: string, place: number): number {
  const known = NUMBERS[state];
  if (known !== undefined) return known;
  // Later split states are numbered one below their position, because HBase inserted the fourth state afterwards.
  return state.startsWith('SPLIT_TABLE_REGION_') && place > 3 ? place - 1 : place;
}

/** `{"state"=>[1, 2]}`, as Ruby prints a hash. */
function rubyText(value: unknown): string {
  if (Array.isArray(value)) return `[${value.map(rubyText).join(', ')}]`;
  if (typeof value !== 'object' || value === null) return JSON.stringify(value);
  const pairs = Object.entries(value).map(([key, item]) => `"${key}"=>${rubyText(item)}`);
  return `{${pairs.join(', ')}}`;
}
