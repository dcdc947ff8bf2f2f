/** The events of a history in Jepsen's JSON form, and how they are read from text. */

export interface JepsenEvent {
  readonly process: number | string;
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
  readonly f?: string | undefined;
  readonly value?: unknown;
  /** In nanoseconds. */
  readonly time?: number;
  readonly node?: string | undefined;
  readonly error?: string | undefined;
  readonly 'final?'?: boolean;
  /** Our addition. Unlike `process`, it stays the same after an unknown outcome. */
  readonly client?: string;
  /** Our addition, where `f` and `value` cannot express the input or output. */
  readonly exact?: { readonly input?: unknown; readonly output?: unknown };
}

const TYPES = ['invoke', 'ok', 'fail', 'info'];
/** Detects Clojure's EDN, Jepsen's native format, by a leading `;` comment, `#tag` or `{:keyword`. */
const EDN = /^[[(\s]*(;|#[\w.]|\{\s*:)/;
/** Matches a brace or a JSON string, even an unterminated one, so that braces inside strings are not counted. */
const STRING_OR_BRACE = /"[^"\\]*(?:\\.[^"\\]*)*"?|[{}]/g;

export function eventError(index: number, cause: string): TypeError {
  return new TypeError(`event ${index} ${cause}`);
}

/** Returns the clients' events by their positions in a JSON array or in JSON lines. @throws TypeError */
export function readEvents(text: string): Map<number, JepsenEvent> {
  if (typeof text !== 'string') throw new TypeError('the history must be a string');

  // This also removes a byte order mark.
  const json = text.trim();
  if (json === '') throw eventError(0, 'is missing: the text is empty');
  if (EDN.test(json)) throw eventError(0, 'is EDN; convert the history to JSON');

  const parsed = json.startsWith('[') ? parseArray(json) : json.split(/\n\s*/).map(parseEvent);
  const events = new Map<number, JepsenEvent>();
  for (const [index, event] of parsed.entries()) {
    if (event?.process === 'nemesis') continue;
    if (!TYPES.includes(event?.type))
      throw eventError(index, `needs a \`type\`: ${TYPES.join(', ')}`);
    if (!Number.isSafeInteger(event.process))
      throw eventError(index, 'needs a `process`: an integer or "nemesis"');
    events.set(index, event);
  }

  return events;
}

function parseEvent(json: string, index: number): JepsenEvent {
  try {
    return JSON.parse(json);
  } catch {
    throw eventError(index, 'is truncated or is not JSON');
  }
}

function parseArray(json: string): JepsenEvent[] {
  try {
    return JSON.parse(json);
  } catch {
    // Not every error of `JSON.parse` has a position, so look for the first event that is not intact.
    let intactCount = 0;
    for (const { separator, objectText } of outermostObjects(json)) {
      const expectedSeparator = intactCount === 0 ? '[' : ',';
      if (separator !== expectedSeparator) break;

      parseEvent(objectText, intactCount);
      intactCount++;
    }

    throw eventError(intactCount, 'is truncated or is not JSON');
  }
}

/** Yields each outermost `{…}` of a text that may be invalid JSON, with the text between it and the previous one. */
function* outermostObjects(json: string): Generator<{ separator: string; objectText: string }> {
  let depth = 0;
  let objectStart = 0;
  let previousEnd = 0;

  for (const { 0: token, index } of json.matchAll(STRING_OR_BRACE)) {
    if (token === '{') {
      if (depth === 0) objectStart = index;
      depth++;
    } else if (token === '}') {
      depth--;
      if (depth !== 0) continue;

      const separator = json.slice(previousEnd, objectStart).trim();
      yield { separator, objectText: json.slice(objectStart, index + 1) };
      previousEnd = index + 1;
    }
  }
}
