/**
 * Expands `${other.key}`, `${env.NAME}`, `${env.NAME:-fallback}` and JVM properties in a configuration
 * value. Expansion stops at the first unset variable.
 */

import { illegalState } from '../../../core/stdlib/java/index.ts';

const MAX_SUBSTITUTIONS = 20;

/** Matches `${name}`, where the name contains no space, `$` or `}`. */
const VARIABLE = /\$\{([^}$ ]+)\}/;

export interface Variables {
  env(name: string): string | undefined;
  /** Looks up a JVM system property, falling back to the unexpanded value of the configuration key. */
  property(name: string): string | undefined;
}

/** @throws JavaException IllegalStateException, after more than 20 substitutions */
export function expandVariables(text: string, variables: Variables): string {
  let value = text;
  for (let done = 0; done < MAX_SUBSTITUTIONS; done++) {
    const match = VARIABLE.exec(value);
    if (!match) return value;
    const [reference, name = ''] = match;
    const found = valueOfVariable(name, variables);
    if (found === undefined) return value;
    // A value that refers to itself stays as it is written.
    if (found.includes(reference)) return text;
    const rest = value.slice(match.index + reference.length);
    value = value.slice(0, match.index) + found + rest;
  }

  const message = `Variable substitution depth too large: ${MAX_SUBSTITUTIONS} ${text}`;
  throw illegalState(message);
}

function valueOfVariable(name: string, variables: Variables): string | undefined {
  if (!name.startsWith('env.') || name.length === 4) return variables.property(name);
  const [, variable = '', colon, instead] = /^env\.(.*?)(?:(:?)-(.*))?$/.exec(name) ?? [];
  const value = variables.env(variable);
  if (instead === undefined) return value;
  return value === undefined || (colon === ':' && value === '') ? instead : value;
}
