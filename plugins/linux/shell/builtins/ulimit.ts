/** ulimit: limits are remembered, inherited and printed, but not enforced. The run notes one that a process could reach. */

import type { System } from '../../../../core/plugin/index.ts';
import {
  changeLaunchContext,
  launchContextOf,
  msg,
  type ResourceLimit,
  reportGap,
} from '../../../../core/plugin/internal.ts';
import { NotModelled } from '../../lib/errors.ts';
import type { Builtin, BuiltinCall } from './builtin.ts';

/** `soft` and `hard` are the initial limits. Those that depend on the machine or on `limits.conf` are infinite. */
interface Resource extends Partial<ResourceLimit> {
  readonly title: string;
  readonly unit?: string;
  /** A lower limit could make a command or daemon fail. */
  readonly ample?: number;
}

const RESOURCES: Readonly<Record<string, Resource>> = {
  R: { title: 'real-time non-blocking time', unit: 'microseconds' },
  c: { title: 'core file size', unit: 'blocks', soft: 0 },
  d: { title: 'data seg size', unit: 'kbytes', ample: Infinity },
  e: { title: 'scheduling priority', soft: 0 },
  f: { title: 'file size', unit: 'blocks', ample: Infinity },
  i: { title: 'pending signals' },
  l: { title: 'max locked memory', unit: 'kbytes' },
  m: { title: 'max memory size', unit: 'kbytes' },
  n: { title: 'open files', soft: 1_024, hard: 1_048_576, ample: 1_024 },
  p: { title: 'pipe size', unit: '512 bytes', soft: 8, hard: 8 },
  q: { title: 'POSIX message queues', unit: 'bytes', soft: 819_200 },
  r: { title: 'real-time priority', soft: 0 },
  s: { title: 'stack size', unit: 'kbytes', soft: 8_192, ample: 1_024 },
  t: { title: 'cpu time', unit: 'seconds', ample: Infinity },
  u: { title: 'max user processes', ample: 4_096 },
  v: { title: 'virtual memory', unit: 'kbytes', ample: Infinity },
  x: { title: 'file locks' },
};

interface Request {
  readonly letter: string;
  value?: string | undefined;
}

export const ulimit: Builtin = (call) => {
  const { requests, sides } = parseArguments(call.args);
  const shownSide = sides.includes('soft') ? 'soft' : 'hard';

  for (const { letter, value } of requests) {
    if (value !== undefined) {
      if (setLimit(call, letter, value, sides) !== 0) return 1;
      continue;
    }
    const limit = limitOf(call.shell.sys, letter)[shownSide];
    call.print(
      `${requests.length > 1 ? labelOf(letter) : ''}${limit === Infinity ? 'unlimited' : limit}\n`,
    );
  }
  return 0;
};

type Side = keyof ResourceLimit;

function parseArguments(args: readonly string[]): { requests: Request[]; sides: Side[] } {
  const requests: Request[] = [];
  const sides: Side[] = [];
  for (const arg of args.filter((word) => word !== '--')) {
    const [, letters = '', value] = /^(?:-([a-zA-Z]+))?(.*)$/s.exec(arg)!;
    for (const letter of letters) {
      if (letter === 'S') sides.push('soft');
      else if (letter === 'H') sides.push('hard');
      else if (letter === 'a')
        requests.push(...Object.keys(RESOURCES).map((key) => ({ letter: key })));
      else if (letter in RESOURCES) requests.push({ letter });
      else throw new NotModelled(`option -${letter}`);
    }
    if (!value) continue;

    if (requests.length === 0) requests.push({ letter: 'f' });
    if (!args.includes('-a')) requests.at(-1)!.value ??= value;
  }

  return {
    requests: requests.length > 0 ? requests : [{ letter: 'f' }],
    sides: sides.length > 0 ? sides : ['soft', 'hard'],
  };
}

function limitOf(sys: System, letter: string): ResourceLimit {
  const { soft = Infinity, hard = Infinity } =
    launchContextOf(sys).limits[letter] ?? RESOURCES[letter]!;
  return { soft, hard };
}

function labelOf(letter: string): string {
  const { title, unit } = RESOURCES[letter]!;
  const option = unit ? `(${unit}, -${letter}) ` : `(-${letter}) `;
  return `${title.padEnd(20)} ${option.padStart(20)}`;
}

/** @returns the exit code */
function setLimit(
  { shell: { sys }, fail }: BuiltinCall,
  letter: string,
  text: string,
  sides: readonly Side[],
): number {
  if (!/^(\d+|unlimited|soft|hard)$/.test(text)) return fail(1, `${text}: invalid number`);
  if (Number(text) > 2 ** 53) return fail(1, `${text}: limit out of range`);

  const before = limitOf(sys, letter);
  const named: Record<string, number> = { unlimited: Infinity, ...before };
  const limit = { ...before };
  for (const side of sides) limit[side] = named[text] ?? Number(text);

  const { title, ample = 0 } = RESOURCES[letter]!;
  const isForbidden = limit.hard > before.hard && sys.user !== 'root';
  const isBeyondKernel = letter === 'n' && limit.hard === Infinity;
  if (limit.soft > limit.hard || letter === 'p')
    return fail(1, `${title}: cannot modify limit: Invalid argument`);
  if (isForbidden || isBeyondKernel)
    return fail(1, `${title}: cannot modify limit: Operation not permitted`);

  changeLaunchContext(sys, { limits: { ...launchContextOf(sys).limits, [letter]: limit } });
  if (limit.soft < ample) {
    const setting = `ulimit -${letter} ${limit.soft}`;
    sys.caveat({
      notModelled: setting,
      what: msg`[limit-not-enforced] no process runs into this limit`,
    });
    reportGap(sys, { kind: 'limit', setting });
  }
  return 0;
}
