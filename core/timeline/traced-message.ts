/**
 * A failure's message is part of the trace hash, which recordings store. So the trace keeps the original wording of
 * messages that reports have since reworded.
 */

import { english, isMessage, type Text } from '../base/errors/message.ts';

const withMilliseconds = (seconds: string) => `${Number.parseFloat(seconds).toFixed(3)} s`;

/** By message code. */
const ORIGINAL_WORDING: Readonly<Record<string, (...facts: string[]) => string>> = {
  'not-as-expected': (rest) => `not as expected${rest}`,
  only: (seconds) => `, only for ${withMilliseconds(seconds)}`,
  'time-limit': (seconds) => ` within ${withMilliseconds(seconds)}`,
  'not-expected': (what) => `${what} is not as expected`,
  'took-too-long': () => 'took is not as expected',
  'took-otherwise': () => 'took is not as expected',
  ended: (command, status) => `${command} ended with ${status}`,
  happened: (check) => `it happened: ${check}`,
  'no-longer-holds': (check) => `it no longer holds that ${check}`,
  'no-power-no-result': (host) =>
    `${host} has no power, so nobody can tell what the command would do`,
  'failure-not-ended': (what) => `${what} has not ended`,
  'waits-for-keyboard': (program) => `${program} waits for the keyboard`,
  'fault-had-no-effect': (fault, trigger) =>
    `the fault \`${fault}\` had no effect: what it waited for (${trigger}) never came`,
  'never-so': (check) => `it never held: ${check}`,
  'held-after-sooner': (at, earliest) => `it held after ${at}, sooner than ${earliest}`,
  'not-observed': (time) =>
    `it was not observed in the first ${time}, so nobody can tell whether it came in time`,
  'held-after-later': (at, deadline) => `it held only after ${at}, later than ${deadline}`,
  'unknown-until-end': (since, check) =>
    `from ${since} until the end, nobody could tell whether ${check}`,
  'waits-keyboard-nobody': (program) => `\`${program}\` waits for the keyboard, and nobody types`,
  'screen-not-pasted': (command, host) =>
    `the screen of \`${command}\` on ${host} is not as pasted`,
  'finds-only': (selector, count, role, where) =>
    `\`${selector}\` finds only ${count} of ${role}${where}`,
  'finds-write-each': (selector, count, names) =>
    `\`${selector}\` finds ${count} (${names}); write \`each\`, \`any\` or a host`,
  'finds-nothing': (selector, why) => `\`${selector}\` finds nothing; ${why}`,
  'waits-keyboard-terminal': (program, terminal) =>
    `\`${program}\` waits for the keyboard in the terminal \`${terminal}\``,
  'waits-keyboard-nothing': (program, prompt) =>
    `\`${program}\` waits for the keyboard${prompt}, and nothing is typed`,
  'there-are': (states) => `there are ${states}`,
  'no-runs': (role) => `no ${role} runs`,
  'names-no-process': () => 'names no process',
  'finds-no-holder': (selector, role, subject) =>
    `\`${selector}\` finds nothing; no such ${role} is known to hold ${subject} now`,
  'workload-did-not': (workload, seconds) =>
    `the workload \`${workload}\` did not end within ${seconds} s of being asked to`,
  'disk-voters-needed': (what, holding, needed) =>
    `${what}, on disk at ${holding} voters of ${needed} needed`,
  'epoch-began-without': (epoch, last, zxid) => `epoch ${epoch} began at ${last}, without ${zxid}`,
  'ends-had-neither': (zxid, session) =>
    `${zxid} ends 0x${session}, which had neither expired nor been closed`,
  'ends-whose-own': (zxid, session, paths, own) =>
    `${zxid} ends 0x${session} with [${paths}], whose own are [${own}]`,
};

export function tracedMessage(text: Text): string {
  if (!isMessage(text)) return text;
  const facts = Object.values(text.facts).map((fact) => (isMessage(fact) ? fact : String(fact)));
  const original = ORIGINAL_WORDING[text.code];
  if (original) return original(...facts.map(tracedMessage));
  let traced = text.english;
  for (const fact of facts) traced = traced.replace(english(fact), () => tracedMessage(fact));
  return traced;
}
