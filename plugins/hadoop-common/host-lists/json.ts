/** The list of DataNodes in JSON: an array of objects or, in the legacy form, one object after another. */

import { illegalArgument, JavaException } from '../../../core/stdlib/java/index.ts';
import { type HostEntry, type HostList, LISTED_STATES } from './entry.ts';

const PARSE_EXCEPTION = 'com.fasterxml.jackson.core.JsonParseException';
const VALUES = "(JSON String, Number, Array, Object or token 'null', 'true' or 'false')";
const STRING_OR_BRACKET = /"(?:[^"\\]|\\.)*"|[[\]{}]/g;
/** `Long.MAX_VALUE`, as near as a double gets. */
const NEVER_MS = 2 ** 63;

export function parseJsonHosts(text: string): HostList {
  if (text === '') return { entries: [], flaw: 'empty' };

  const start = text.trimStart();
  if (/^[^[{"\d-]/.test(start)) return { entries: [], error: notJson(start) };

  const values = topValues(start);
  if (start.startsWith('[')) {
    // One mistake makes Hadoop try the legacy form, in which an array has no entries at all.
    const entries = Array.isArray(values[0]) ? values[0].map(entryOf) : [undefined];
    return entries.every((entry) => entry !== undefined)
      ? { ...listOf(entries), ...(values.length > 1 && { hasUnreadTail: true }) }
      : { entries: [], flaw: 'invalid' };
  }

  const entries: HostEntry[] = [];
  for (const entry of values.map(entryOf)) {
    if (!entry) return { ...listOf(entries), flaw: 'invalid' };
    entries.push(entry);
  }
  return { ...listOf(entries), flaw: 'legacy' };
}

export function writeJsonHosts(entries: readonly HostEntry[]): string {
  const lines = entries.map(({ name, port, upgradeDomain, state, maintenanceEndsMs }) => {
    const admin = { adminState: state, maintenanceExpireTimeInMS: maintenanceEndsMs };
    return `  ${JSON.stringify({ hostName: name, port, upgradeDomain, ...admin })}`;
  });
  return lines.length === 0 ? '[]\n' : `[\n${lines.join(',\n')}\n]\n`;
}

function listOf(entries: readonly HostEntry[]): HostList {
  if (entries.every(({ name }) => name !== '')) return { entries };
  return { entries: [], error: illegalArgument("hostname can't be null") };
}

function notJson(text: string): JavaException {
  const word = /^[A-Za-z_]\w*/.exec(text)?.[0];
  const character = `Unexpected character ('${text[0]}' (code ${text.charCodeAt(0)}))`;
  const why = word
    ? `Unrecognized token '${word}': was expecting ${VALUES}`
    : `${character}: expected a valid value ${VALUES}`;
  return new JavaException(PARSE_EXCEPTION, why);
}

/** The arrays and objects that follow each other in a text. A broken one is undefined. */
function topValues(text: string): unknown[] {
  const values: unknown[] = [];
  let [from, depth] = [0, 0];
  for (const { 0: token, index } of text.matchAll(STRING_OR_BRACKET)) {
    if (token.startsWith('"')) continue;
    depth += token === '[' || token === '{' ? 1 : -1;
    if (depth > 0) continue;
    values.push(parsed(text.slice(from, index + 1)));
    from = index + 1;
  }
  return text.slice(from).trim() === '' ? values : [...values, undefined];
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

/** Undefined for an unknown field, or a value of the wrong type. */
function entryOf(value: unknown): HostEntry | undefined {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return undefined;

  const { hostName, port, upgradeDomain, adminState, maintenanceExpireTimeInMS, ...unknown } =
    value as Record<string, unknown>;
  const state = LISTED_STATES.find((known) => known === adminState);
  const [portNumber, endsMs] = [port, maintenanceExpireTimeInMS].map(wholeNumber);
  const isWrong =
    Object.keys(unknown).length > 0 ||
    state !== adminState ||
    [portNumber, endsMs].some(Number.isNaN) ||
    [hostName, upgradeDomain].some((field) => field instanceof Object);
  if (isWrong) return undefined;

  return {
    name: String(hostName ?? ''),
    state,
    port: portNumber || undefined,
    maintenanceEndsMs: endsMs === NEVER_MS ? undefined : endsMs,
    upgradeDomain: String(upgradeDomain ?? '') || undefined,
  };
}

/** Jackson also takes a number in quotes, and `null` for 0. */
function wholeNumber(value: unknown): number | undefined {
  if (value === undefined) return undefined;
  const isNumeric = value === null || typeof value === 'number' || typeof value === 'string';
  const number = isNumeric ? Math.trunc(Number(value)) : Number.NaN;
  return Math.abs(number) <= NEVER_MS ? number : Number.NaN;
}
