/** Prepares the calls of a run or a lab for the page. */

import { SECRET_MASK } from '../../core/base/util/secret-names.ts';
import type { CallLog, CallWithValues } from '../../core/result/call-log.ts';
import type { CallValue } from '../../core/simulator/host/records/call-values.ts';
import type { Explainer } from '../../report/diagnosis/events/explainer.ts';
import type { SecretMask } from '../../report/redaction/secret-mask.ts';
import type { RunCalls } from './protocol.ts';

const MAX_SHOWN_EVENTS = 20_000;

export const NO_CALLS: CallLog = { calls: [], console: [], events: [] };

export function withEvents(log: CallLog, explainer: Explainer | undefined): RunCalls {
  return { log, events: explainer?.processEvents(MAX_SHOWN_EVENTS) ?? [] };
}

/** Masks the input's secrets. A value that contains one is hidden entirely, however short the secret is. */
export function maskCalls(log: CallLog, mask: SecretMask): CallLog {
  const secrets = [...mask.spellings.keys()];

  const maskValue = ({ name, text }: CallValue): CallValue => ({
    name: mask.secrets.has(name) ? SECRET_MASK : name,
    text: secrets.some((secret) => text.includes(secret)) ? SECRET_MASK : text,
  });

  const calls = log.calls.map((call: CallWithValues) => ({
    ...call,
    paths: mask.inData(call.paths),
    ...(call.error !== undefined && { error: mask.inData(call.error) }),
    args: call.args?.map(maskValue),
    result: call.result?.map(maskValue),
  }));
  return { ...log, calls };
}

/** Leaves out what happened earlier, as an exercise must with the steps that broke its cluster. */
export function callsSince({ log, events }: RunCalls, sinceMs: number): RunCalls {
  const isShown = ({ timeMs }: { timeMs: number }) => timeMs >= sinceMs;
  const calls = log.calls.filter(({ endMs = Infinity }) => endMs >= sinceMs);
  return {
    log: { ...log, calls, console: log.console.filter(isShown) },
    events: events.filter(isShown),
  };
}
