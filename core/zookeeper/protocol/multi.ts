/**
 * The format of multi and multiRead (`MultiOperationRecord`, `MultiResponse`): pairs of MultiHeader
 * and record, then a header with type -1 and done. The reply header of a failed multi has code 0.
 */

import { type Codec, JuteError, type JuteReader, type JuteWriter } from './jute.ts';
import { Op } from './opcodes.ts';
import { int, record } from './record.ts';
import { Stat } from './records.ts';
import {
  Create2Response,
  CreateRequest,
  CreateTtlRequest,
  GetChildrenResponse,
  GetDataResponse,
  PathRecord,
  PathVersionRequest,
  PathWatchRequest,
  SetDataRequest,
} from './requests.ts';

export type MultiOperation =
  | { readonly type: typeof Op.create | typeof Op.create2; readonly request: CreateRequest }
  | { readonly type: typeof Op.createContainer; readonly request: CreateRequest }
  | { readonly type: typeof Op.createTTL; readonly request: CreateTtlRequest }
  | { readonly type: typeof Op.delete | typeof Op.check; readonly request: PathVersionRequest }
  | { readonly type: typeof Op.setData; readonly request: SetDataRequest }
  | {
      readonly type: typeof Op.getData | typeof Op.getChildren;
      readonly request: PathWatchRequest;
    };

export type MultiResult =
  | { readonly type: typeof Op.create; readonly path: string }
  | { readonly type: typeof Op.create2; readonly path: string; readonly stat: Stat }
  | { readonly type: typeof Op.delete | typeof Op.check }
  | { readonly type: typeof Op.setData; readonly stat: Stat }
  | { readonly type: typeof Op.getData; readonly data: Uint8Array | null; readonly stat: Stat }
  | { readonly type: typeof Op.getChildren; readonly children: readonly string[] }
  | { readonly type: typeof Op.error; readonly code: number };

function writeHeader(output: JuteWriter, type: number, done: boolean, err: number): void {
  output.int(type);
  output.bool(done);
  output.int(err);
}

/** Reads a header. @returns the type of the record that follows, or undefined at the end */
function readHeader(input: JuteReader): number | undefined {
  const type = input.int();
  const done = input.bool();
  input.int();
  return done ? undefined : type;
}

const REQUESTS: ReadonlyMap<number, Codec<unknown>> = new Map<number, Codec<unknown>>([
  [Op.create, CreateRequest],
  [Op.create2, CreateRequest],
  [Op.createContainer, CreateRequest],
  [Op.createTTL, CreateTtlRequest],
  [Op.delete, PathVersionRequest],
  [Op.check, PathVersionRequest],
  [Op.setData, SetDataRequest],
  [Op.getData, PathWatchRequest],
  [Op.getChildren, PathWatchRequest],
]);

/** @throws JuteError for a type that is not allowed in a multi */
export function readOperation(input: JuteReader, type: number): MultiOperation {
  const codec = REQUESTS.get(type);
  if (codec === undefined) throw new JuteError(`Invalid type of op: ${type}`);
  return { type, request: codec.read(input) } as MultiOperation;
}

/** Whether the operation is a read. Reads are allowed only in a multiRead, and writes only in a multi. */
export function isReadOperation(operation: MultiOperation): boolean {
  return operation.type === Op.getData || operation.type === Op.getChildren;
}

export const MultiRequest: Codec<readonly MultiOperation[]> = {
  read(input) {
    const operations: MultiOperation[] = [];
    for (let type = readHeader(input); type !== undefined; type = readHeader(input)) {
      const operation = readOperation(input, type);
      const firstOperation = operations[0] ?? operation;
      if (isReadOperation(firstOperation) !== isReadOperation(operation)) {
        throw new JuteError('Mixing different kind of ops');
      }
      operations.push(operation);
    }
    return operations;
  },
  write(output, operations) {
    for (const { type, request } of operations) {
      writeHeader(output, type, false, -1);
      REQUESTS.get(type)?.write(output, request);
    }
    writeHeader(output, -1, true, -1);
  },
};

/** The codec for the record that follows each result's header. An error's record repeats the error code. */
const RESULTS: ReadonlyMap<number, Codec<unknown>> = new Map<number, Codec<unknown>>([
  [Op.create, PathRecord],
  [Op.create2, Create2Response],
  [Op.delete, record({})],
  [Op.check, record({})],
  [Op.setData, record({ stat: Stat })],
  [Op.getData, GetDataResponse],
  [Op.getChildren, GetChildrenResponse],
  [Op.error, record({ code: int })],
]);

export const MultiResponse: Codec<readonly MultiResult[]> = {
  read(input) {
    const results: MultiResult[] = [];
    for (let type = readHeader(input); type !== undefined; type = readHeader(input)) {
      const codec = RESULTS.get(type);
      if (codec === undefined) throw new JuteError(`Invalid type of op: ${type}`);
      results.push({ type, ...(codec.read(input) as object) } as MultiResult);
    }
    return results;
  },
  write(output, results) {
    for (const result of results) {
      writeHeader(output, result.type, false, result.type === Op.error ? result.code : 0);
      RESULTS.get(result.type)?.write(output, result);
    }
    writeHeader(output, -1, true, -1);
  },
};
