/** `hadoop.security.auth_to_local`: the rules that turn principals into users (`KerberosName`). */

import { JAVA, JavaException } from '../../../core/java/index.ts';
import type { HostPlan } from '../../../core/plugin/index.ts';
import { plannedKeys } from '../conf/planned.ts';

interface Rule {
  /** Undefined for `DEFAULT`, which takes the first part of names of the own realm. */
  readonly parts?: number;
  readonly format: string;
  readonly match?: RegExp;
  readonly from?: RegExp;
  readonly to: string;
  readonly isLowerCase: boolean;
}

const RULE =
  /^\s*(?:(DEFAULT)|RULE:\[(\d*):([^\]]*)\](?:\(([^)]*)\))?(?:s\/([^/]*)\/([^/]*)\/(g)?)?)\/?(L)?/;
const PRINCIPAL = /^([^/@]+)(?:\/([^/@]+))?(?:@([^/@]+))?$/;
const NO_RULE = 'org.apache.hadoop.security.authentication.util.KerberosName$NoMatchingRule';

export class AuthToLocal {
  private readonly rules: readonly Rule[];

  /** @throws JavaException IllegalArgumentException for an invalid rule */
  constructor(
    text: string,
    private readonly defaultRealm: string,
  ) {
    const rules: Rule[] = [];
    for (let rest = text.trim(); rest !== ''; ) {
      const found = RULE.exec(rest);
      if (!found) throw new JavaException(JAVA.illegalArgument, `Invalid rule: ${rest}`);
      rules.push(ruleOf(found));
      rest = rest.slice(found[0].length).trim();
    }
    this.rules = rules;
  }

  /** `getShortName` @throws JavaException */
  userOf(principal: string): string {
    const match = PRINCIPAL.exec(principal);
    if (!match) {
      if (!principal.includes('@')) return principal;
      throw new JavaException(JAVA.illegalArgument, `Malformed Kerberos name: ${principal}`);
    }
    const [, service = '', host, realm] = match;
    if (host === undefined && realm === undefined) return service;
    const parts = [realm ?? '', service, ...(host === undefined ? [] : [host])];
    for (const rule of this.rules) {
      const user = this.apply(rule, parts);
      if (user === undefined) continue;
      if (!/[/@]/.test(user)) return rule.isLowerCase ? user.toLowerCase() : user;
      throw new JavaException(NO_RULE, `Non-simple name ${user} after auth_to_local rule`);
    }
    throw new JavaException(NO_RULE, `No rules applied to ${principal}`);
  }

  private apply(rule: Rule, parts: readonly string[]): string | undefined {
    if (rule.parts === undefined) return parts[0] === this.defaultRealm ? parts[1] : undefined;
    if (rule.parts !== parts.length - 1) return undefined;
    const base = rule.format.replace(/\$(\d)/g, (_, at) => parts[Number(at)] ?? '');
    if (rule.match && !rule.match.test(base)) return undefined;
    return rule.from ? base.replace(rule.from, rule.to) : base;
  }
}

function ruleOf(found: RegExpExecArray): Rule {
  const [, isDefault, parts, format = '', match, from, to = '', global, lower] = found;
  const isLowerCase = lower !== undefined;
  if (isDefault !== undefined) return { format, to, isLowerCase };
  return {
    parts: Number(parts),
    format,
    ...(match !== undefined && { match: patternOf(`^(?:${match})$`) }),
    ...(from !== undefined && { from: patternOf(from, global) }),
    to,
    isLowerCase,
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

/** The user of a principal by the configuration of a host; its first part if no rule fits. */
export function userOfPrincipal(host: HostPlan, principal: string): string {
  const usual = principal.replace(/[/@].*/, '');
  const text = plannedKeys(host).get('hadoop.security.auth_to_local') ?? 'DEFAULT';
  try {
    return new AuthToLocal(text, principal.replace(/.*@/, '')).userOf(principal);
  } catch (error) {
    if (error instanceof JavaException) return usual;
    throw error;
  }
}
