/** The variables that a real process gets from Quorate's own environment. */

import type { ClusterModel } from '../../../core/scenario/model.ts';
import { loaderVariables } from '../../machine/tools/programs.ts';

/** Python would otherwise keep its output in a buffer, so that states would change late. */
const DEFAULTS = { PYTHONUNBUFFERED: '1' };
/** What systemd gives a service, and the time zone and temporary directory that Quorate itself uses. */
const ALWAYS_INHERITED = ['PATH', 'HOME', 'USER', 'LOGNAME', 'SHELL', 'LANG', 'TZ', 'TMPDIR'];

export function inheritedEnvironment({ inheritedVariables = [] }: ClusterModel): NodeJS.ProcessEnv {
  const names = [...ALWAYS_INHERITED, ...inheritedVariables];
  const named = Object.entries(process.env).filter(([name]) => names.includes(name));
  // The programs on the PATH may need the loader's variables to find their libraries.
  return { ...DEFAULTS, ...loaderVariables(), ...Object.fromEntries(named) };
}
