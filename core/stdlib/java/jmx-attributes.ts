/** Notes when a command looks for an attribute of a bean at `/jmx` that the real daemon has and the simulated one lacks. */

import { msg } from '../../base/errors/message.ts';
import type { System } from '../../simulator/host/system.ts';
import { REAL_ATTRIBUTES } from './real-attributes.ts';

/** A response of `/jmx` names its beans within this many bytes. */
const HEAD_BYTES = 64;

/**
 * @param json any bytes, which are ignored unless they are a response of `/jmx`
 * @param words the arguments of the commands that read them
 */
export function noteAbsentAttributes(
  sys: System,
  json: Uint8Array,
  words: readonly string[],
): void {
  if (!isJmxResponse(json)) return;

  const text = new TextDecoder().decode(json);
  const types = [...text.matchAll(/"modelerType" ?: ?"([^"]*)"/g)].map(([, type]) => type!);
  // In lower case, for `grep -i`.
  const mentioned = new Set(words.flatMap((word) => word.toLowerCase().match(/\w+/g) ?? []));
  // Every real daemon has the JVM's beans. An empty response has a note of its own.
  if (types.length > 0) types.push('Jvm');
  for (const attribute of new Set(types.flatMap(realAttributesOf))) {
    if (mentioned.has(attribute.toLowerCase()) && !text.includes(`"${attribute}"`))
      noteAbsent(sys, attribute);
  }
}

export function isJmxResponse(bytes: Uint8Array): boolean {
  return String.fromCharCode(...bytes.subarray(0, HEAD_BYTES)).includes('"beans"');
}

/** For a request that has named an attribute, which the bean lacks. */
export function noteIfRealAttribute(sys: System, modelerType: string, attribute: string): void {
  if (realAttributesOf(modelerType).includes(attribute)) noteAbsent(sys, attribute);
}

function realAttributesOf(modelerType: string): string[] {
  const bean = Object.entries(REAL_ATTRIBUTES).find(([start]) => modelerType.startsWith(start));
  return bean?.[1].split(/\s+/) ?? [];
}

function noteAbsent(sys: System, attribute: string): void {
  const what = msg`[real-bean-has-attribute] the real bean has this attribute`;
  sys.caveat({ notModelled: `/jmx for ${attribute}`, what });
}
