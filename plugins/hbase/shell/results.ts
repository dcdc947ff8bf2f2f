/** Helpers that several commands use for their results and patterns. */

import type { Remote } from '../../hadoop-common/api.ts';
import type { MasterService } from '../protocols/master-service.ts';
import { argumentError } from './arguments.ts';
import type { Shell } from './command.ts';
import { type RubyObject, rubyToString, type Value } from './ruby/values.ts';

export type MasterQuery = (master: Remote<MasterService>) => Promise<boolean>;

/** Prints the master's answer, and returns it. */
export async function printAnswer(shell: Shell, query: MasterQuery): Promise<boolean> {
  const answer = await shell.ask(query);
  shell.console.row(String(answer));
  return answer;
}

/** Returns a random hexadecimal address, like the one that Ruby prints for an object. */
export function objectAddress({ sys }: Shell, stream: string): string {
  const address = sys.random(stream).int(2 ** 24, 2 ** 31 - 1);
  return `0x${address.toString(16)}`;
}

/** A Java object as Ruby shows it: `#<Java::OrgApacheHadoopHbase::HRegionLocation:0x3f7d73e3>` */
export function javaObject(shell: Shell, name: string): RubyObject {
  return { inspected: `#<Java::${name}:${objectAddress(shell, 'identityHashCode')}>` };
}

/** `Pattern.matches` for an optional regular expression. */
export function patternMatcher(pattern: Value | undefined): (text: string) => boolean {
  const source = pattern === undefined ? '.*' : rubyToString(pattern);
  try {
    const whole = new RegExp(`^(?:${source})$`, 's');
    return (text) => whole.test(text);
  } catch {
    throw argumentError(`Invalid regular expression: ${source}`);
  }
}
