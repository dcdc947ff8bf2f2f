/** The source location of steps that come from a plugin, and not from a file. */

import type { Span } from '../plugin/values/source.ts';
import { syntheticSpan } from './load/plain.ts';

/** Returns a synthetic source location for the steps that a plugin contributes to a stage. */
export function pluginSpan(name: string): Span {
  return syntheticSpan(`(plugin ${name})`);
}

export function isPluginSpan({ file }: Span): boolean {
  return file.startsWith('(plugin ');
}
