/**
 * `hadoop.security.auth_to_local`: the first rule that applies turns a principal into a user.
 *
 * `DEFAULT` takes the first component of a principal in the default realm. `RULE:[2:$1@$0](filter)s/from/to/g`
 * formats a two-component principal, matches it against the filter, and substitutes. `/L` lowercases the result.
 */

import type { HostPlan } from '../../../core/plugin/index.ts';
import { illegalArgument, JavaException } from '../../../core/stdlib/java/index.ts';
import type { RoleFiles } from '../conf/hadoop-site.ts';
import { plannedKeys } from '../conf/planned.ts';

/** @param parts the realm, and then the parts of the name */
type Rule = (parts: readonly string[]) => string | undefined;

const NO_RULE = 'org.apache.hadoop.security.authentication.util.KerberosName$NoMatchingRule';

export class AuthToLocal {
  private readonly rules: Rule[] = [];

  /** @throws JavaException IllegalArgumentException for an invalid rule */
  constructor(text: string, defaultRealm: string) {
    let rest = text.trim();
    const take = (start: RegExp): (string | undefined)[] => {
      const found = start.exec(rest) ?? [''];
      rest = rest.slice(found[0].length);
      return found.slice(1);
    };

    const ownRealm: Rule = ([realm, name]) => (realm === defaultRealm ? name : undefined);
    while (rest !== '') {
      const rule = take(/^(DEFAULT)/)[0] ? ownRealm : readRule(take);
      if (!rule) throw illegalArgument(`Invalid rule: ${rest}`);
      const [lowers] = take(/^\/?(L?)\s*/);
      this.rules.push(lowers ? (parts) => rule(parts)?.toLowerCase() : rule);
    }
  }

  /** @throws JavaException */
  userOf(principal: string): string {
    const [name = '', realm, ...more] = principal.split('@');
    const parts = name.split('/');
    const isWellFormed = more.length === 0 && parts.length <= 2 && ![...parts, realm].includes('');
    if (realm === undefined && !(isWellFormed && parts.length === 2)) return principal;
    if (!isWellFormed || realm?.includes('/')) {
      throw illegalArgument(`Malformed Kerberos name: ${principal}`);
    }

    const user = this.rules
      .map((rule) => rule([realm ?? '', ...parts]))
      .find((name) => name !== undefined);
    if (user === undefined) throw new JavaException(NO_RULE, `No rules applied to ${principal}`);
    if (!/[/@]/.test(user)) return user;
    throw new JavaException(NO_RULE, `Non-simple name ${user} after auth_to_local rule`);
  }
}

function readRule(take: (start: RegExp) => (string | undefined)[]): Rule | undefined {
  const [count, template] = take(/^RULE:\[(\d*):(.*?)\]/s);
  if (template === undefined) return undefined;
  const [filter = '.*'] = take(/^\((.*?)\)/s);
  const [from, to = '', flag] = take(/^s\/(.*?)\/(.*?)\/(g?)/s);
  const wanted = patternOf(`^(?:${filter})$`);
  const edited = from === undefined ? undefined : patternOf(from, flag);
  return (parts) => {
    const text = template.replace(/\$(\d)/g, (_, at) => parts[Number(at)] ?? '');
    if (parts.length - 1 !== Number(count) || !wanted.test(text)) return undefined;
    return edited ? text.replace(edited, to) : text;
  };
}

/** @throws JavaException */
function patternOf(source: string, flags = ''): RegExp {
  try {
    return new RegExp(source, flags);
  } catch {
    throw new JavaException('java.util.regex.PatternSyntaxException', `Invalid pattern: ${source}`);
  }
}

/** Maps a principal to a user with the host's `auth_to_local` rules, falling back to its first component. */
export function userOfPrincipal(host: HostPlan, principal: string, role: RoleFiles): string {
  const usual = principal.replace(/[/@].*/, '');
  const text = plannedKeys(host, role).get('hadoop.security.auth_to_local') ?? 'DEFAULT';
  try {
    return new AuthToLocal(text, principal.replace(/.*@/, '')).userOf(principal);
  } catch (error) {
    if (error instanceof JavaException) return usual;
    throw error;
  }
}

/** Replaces `_HOST` in a principal, as in `nn/_HOST@LAB`, with the name of a host. */
export function principalOnHost(principal: string, host: string): string {
  return principal.replace(/\/_HOST(?=@|$)/, `/${host.toLowerCase()}`);
}
