/** Tells where a refused call was made: in which file of the user, and through which npm package. */

import { isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CALLER_FRAME } from '../base/errors/quorate-error.ts';
import { displayPath, toPosixPath } from '../base/util/paths.ts';

const INNERMOST_PACKAGE = /.*\/node_modules\/((?:@[^/]+\/)?[^/]+)/;

interface CallSite {
  readonly file: string;
  readonly line: number;
  readonly packageName: string | undefined;
}

/** Enough frames to get through the layers of a package, back to the user's code. */
const MAX_FRAMES = 100;

/** The callers of `called`, innermost first, without those of Node, of the module loader and of `ownDirectory`. */
export function callSitesOf(
  called: (...all: never[]) => unknown,
  ownDirectory: string,
): CallSite[] {
  const sites: CallSite[] = [];
  for (const frame of captureFrames(called)) {
    const name = frame.getFileName() ?? '';
    const file = name.startsWith('file:') ? fileURLToPath(name) : name;
    const packageName = packageOf(file);
    if (!isAbsolute(file) || file.startsWith(ownDirectory) || packageName === 'jiti') continue;
    sites.push({ file, line: frame.getLineNumber() ?? 0, packageName });
  }
  return sites;
}

export function describeCallSites(sites: readonly CallSite[]): string {
  const [first] = sites;
  if (!first) return '';
  const frame = `at ${placeOf(first)}`;
  if (first.packageName === undefined) return frame;
  const userSite = sites.find(({ packageName }) => packageName === undefined);
  return [
    `${frame}, in the package \`${first.packageName}\``,
    ...(userSite ? [CALLER_FRAME + placeOf(userSite)] : []),
    'Pass the package a replacement from `sys`, if it has an option for that.',
    'Otherwise run the code as a Node program (docs/node.md), whose clock and randomness are simulated.',
  ].join('\n');
}

export function captureFrames(
  called: (...all: never[]) => unknown,
  maxFrames = MAX_FRAMES,
): readonly NodeJS.CallSite[] {
  const { prepareStackTrace, stackTraceLimit } = Error;
  const stackHolder: { stack?: NodeJS.CallSite[] } = {};
  Error.prepareStackTrace = (_, frames) => frames;
  Error.stackTraceLimit = maxFrames;

  try {
    // Only V8 provides frames. Other browsers give a string, or nothing.
    Error.captureStackTrace?.(stackHolder, called);
    return Array.isArray(stackHolder.stack) ? stackHolder.stack : [];
  } finally {
    Object.assign(Error, { prepareStackTrace, stackTraceLimit });
  }
}

/** The frames of an error whose `stack` nobody else reads. V8 builds it at the first access. */
export function framesOf(error: Error): readonly NodeJS.CallSite[] {
  const { prepareStackTrace } = Error;
  Error.prepareStackTrace = (_, frames) => frames;
  try {
    return Array.isArray(error.stack) ? error.stack : [];
  } finally {
    Error.prepareStackTrace = prepareStackTrace;
  }
}

function packageOf(file: string): string | undefined {
  return INNERMOST_PACKAGE.exec(toPosixPath(file))?.[1];
}

function placeOf({ file, line }: CallSite): string {
  return `${displayPath(process.cwd(), file)}:${line}`;
}
