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
