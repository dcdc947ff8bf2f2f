/** Reads from the stack where a user's program makes a call. The result does not depend on the executor. */

import { basename, isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { getOrCreate } from '../base/util/maps.ts';
import type { CallOrigin } from '../simulator/host/system.ts';
import { captureFrames } from './call-site.ts';
import { compiledModule } from './compiled.ts';

/** The lines that a user's file occupies in the single script of a browser page. */
export interface BundledFile {
  readonly name: string;
  readonly firstLine: number;
  readonly lastLine: number;
}

/** Defined only in a browser, by core/report/web/engine.ts. */
const { bundledUserFiles } = globalThis as { bundledUserFiles?: readonly BundledFile[] };

const OWN_DIRECTORIES = ['', '../core/', '../features/', '../cli/', '../plugins/'];
/** The method of `Machine` that runs a process. The frames below it belong to the executor, and to a test that awaits it. */
const PROCESS_ENTRY = 'enter';

/** A script's path or URL -> its file name, or an empty string if it belongs to Node or Quorate. */
const userFiles = new Map<string, string>();

/** @param hasLines false if a test runner has compiled the code, whose lines then differ from those of its source */
export function findCallOrigin(hasLines: boolean): CallOrigin {
  let place = '';
  const functions: string[] = [];
  for (const frame of captureFrames(findCallOrigin)) {
    const userLine = bundledUserFiles ? placeInBundle(frame, bundledUserFiles) : placeOnDisk(frame);
    const name = frame.getFunctionName();
    if (userLine === undefined && name === PROCESS_ENTRY) break;
    if (userLine === undefined) continue;
    if (hasLines) place ||= userLine;
    // V8 calls a function after the property that it was assigned to, such as `socket.onData`.
    if (name) functions.push(name.slice(name.lastIndexOf('.') + 1));
  }
  return { place, functions };
}

function placeInBundle(frame: NodeJS.CallSite, files: readonly BundledFile[]): string | undefined {
  const line = frame.getLineNumber() ?? 0;
  const file = files.find(({ firstLine, lastLine }) => firstLine <= line && line <= lastLine);
  return file && `${file.name}:${line - file.firstLine + 1}`;
}

function placeOnDisk(frame: NodeJS.CallSite): string | undefined {
  const script = frame.getFileName() ?? '';
  const file = getOrCreate(userFiles, script, () => userFileName(script));
  return file === '' ? undefined : `${file}:${frame.getLineNumber()}`;
}

function userFileName(script: string): string {
  const path = script.startsWith('file:') ? fileURLToPath(script) : script;
  const isOwn = OWN_DIRECTORIES.some((own) => path.startsWith(fileURLToPath(compiledModule(own))));
  return isAbsolute(path) && !isOwn ? basename(path) : '';
}
