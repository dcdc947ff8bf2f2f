/** Follows what the commands of an operator have deleted, so that invariants can tell a fresh start from a loss. */

import type { TraceEvent } from '../../core/plugin/index.ts';
import { msg, type Text } from '../../core/plugin/internal.ts';

export type Deletion = NonNullable<TraceEvent['deletion']> & { readonly host: string };

/** Returns the handlers for the `background` of an invariant. */
export function onDeletion<S>(handle: (state: S, deletion: Deletion) => void) {
  const handler = (state: S, { host, deletion }: TraceEvent) => {
    if (deletion) handle(state, { ...deletion, host });
  };
  return { 'process/exited': handler, 'terminal/waits': handler };
}

/** Whether the file or a folder above it was deleted. A URI without a scheme is in HDFS. */
export function coversFile(deletion: Deletion, uri: string): boolean {
  return deletedInStoreOf(deletion, uri).some((path) => isWithin(uri, path));
}

/** Whether the folder, one above it, or something in it was deleted. */
export function touchesFolder(deletion: Deletion, uri: string): boolean {
  return deletedInStoreOf(deletion, uri).some((path) => isWithin(uri, path) || isWithin(path, uri));
}

function deletedInStoreOf({ paths }: Deletion, uri: string): string[] {
  const wanted = uri.startsWith('file:') ? 'file' : 'hdfs';
  return paths.filter(({ store }) => store === wanted).map(({ path }) => path);
}

function isWithin(path: string, folder: string): boolean {
  const parts = partsOf(path);
  return partsOf(folder).every((part, at) => part === parts[at]);
}

function partsOf(uri: string): string[] {
  const path = uri.replace(/^\w+:(\/\/[^/]*)?/, '');
  return path.split('/').filter((part) => part !== '');
}

/** The hint for an invariant that fails after a part of the data was deleted. */
export function partialDeletionHint({ host, command }: Deletion, invariant: string): Text {
  const line = `without: { invariant: ${invariant}, because: data are deleted }`;
  return msg`[partial-deletion] Before this, \`${command}\` ran on ${host}, but not all data was deleted. If you accept the loss, write \`${line}\`.`;
}
