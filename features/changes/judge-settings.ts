/** Decides whether the simulation shows the effect of a changed key or file. */

import { posix } from 'node:path';
import { maxBy } from '../../core/base/util/lists.ts';
import type { HostPlan } from '../../core/plugin/cluster-plan.ts';
import type { SettingChange } from '../../core/plugin/declarations/procedure.ts';
import { TRY_UNDER_LOAD } from '../../core/plugin/keys/change-rules.ts';
import { keyCatalogue } from '../../core/plugin/keys/key-catalogue.ts';
import { BUILT_IN_PLUGINS } from '../../core/plugin/loading/reserved.ts';
import { JAVA_PRODUCT } from '../../core/stdlib/java/index.ts';
import { isSecretName } from '../../report/redaction/secrets.ts';
import type { DifferenceJudgement } from './judgement.ts';
import { withOldNames } from './renamed-hosts.ts';
import type { Roles } from './roles.ts';
import { normalizedScript } from './script-outline.ts';
import { settingValue, withEdits } from './settings.ts';
import { isScript } from './source-values.ts';
import { hostNamed, type RolloutClusters } from './subject.ts';

const CLASS_NAME = /\b[a-z]\w*(\.[a-z]\w*)+\.[A-Z][\w$]*/g;
const SHEBANG = /^#![^\n]*/;
const ADDRESS_KEY = /([.-]address|\.port|Port)(\.|$)/;
const READ: DifferenceJudgement = { is: 'simulated', why: 'the simulated daemons read it' };

const unknown = (why: string, check: string): DifferenceJudgement => ({
  is: 'unknown',
  why,
  check,
});
/** `isRiskyKeyChange` recognizes some of these objects by identity, so a copy of one would count as a risk. */
const UNKNOWN = {
  part: unknown('the simulation reads only a part of it', TRY_UNDER_LOAD),
  unread: unknown(
    'it has no effect in the simulation, so the runs cannot show what real daemons do with it',
    `read your release's documentation for it, then ${TRY_UNDER_LOAD}`,
  ),
  missing: unknown(
    'this release does not have the property, so it will not have the intended effect',
    'check whether your distribution has added it',
  ),
  secret: unknown(
    'it is unknown whether everything that needs this secret has it',
    'list the clients and daemons that use the old one',
  ),
  class: unknown(
    'it is unknown whether the real hosts have this class, and a daemon exits if it is missing',
    'look for its jar on the class path of each host',
  ),
  port: unknown(
    'firewalls, probes and clients with other files may still use the old port',
    'list what connects to it, for example with `ss -tn`',
  ),
};
const SEVERITY: readonly DifferenceJudgement['is'][] = [
  'simulated',
  'harmless',
  'unknown',
  'must-agree',
  'fatal',
];

/** Whether an unknown change is a risk. It is not if the key is merely unread by the simulation, or is only tuned. */
export function isRiskyKeyChange(judgement: DifferenceJudgement): boolean {
  const isUnread = [UNKNOWN.part, UNKNOWN.unread, UNKNOWN.missing].includes(judgement);
  return judgement.is === 'unknown' && !isUnread && !judgement.isTuning;
}

/** Returns the judgement that comes last in `SEVERITY`. `isRisk` only breaks ties. The list must not be empty. */
export function worstJudgement(judgements: readonly DifferenceJudgement[]): DifferenceJudgement {
  return maxBy(judgements, ({ is, isRisk }) => 2 * SEVERITY.indexOf(is) + (isRisk ? 1 : 0))!;
}

/** Judges the change by the user's own values, since those of the simulated hosts may be placeholders. */
export function judgeSetting(
  change: SettingChange,
  host: HostPlan,
  { old, next = old, sourceChanges, renamed }: RolloutClusters,
  roles: Roles,
): DifferenceJudgement {
  const name = posix.basename(change.file);
  const isSplit = () =>
    sourceChanges.values.some(({ conf }) => conf === name) ||
    sourceChanges.launches.some(({ scripts }) => scripts.includes(name));
  if (isScript(name) && isSplit())
    return { is: 'simulated', why: 'its parts are evaluated individually' };

  const [oldHost, newHost] = [old, next].map(({ cluster }) =>
    hostNamed(withOldNames(cluster.model.hosts, renamed), host.name),
  );
  const userValues = oldHost &&
    newHost && {
      before: settingValue(oldHost.conf, change),
      after: settingValue(newHost.conf, change),
    };
  if (userValues && isScript(name) && isSameScript(userValues.before, userValues.after))
    return { is: 'harmless', why: 'only its comments or its layout change' };
  return judgeValues({ ...change, ...userValues }, oldHost ?? host, roles, oldHost && newHost);
}

function isSameScript(before: string | undefined, after: string | undefined): boolean {
  if (before === undefined || after === undefined) return false;
  const [oldShebang, newShebang] = [before, after].map((text) => SHEBANG.exec(text)?.[0]);
  return oldShebang === newShebang && normalizedScript(before) === normalizedScript(after);
}

/**
 * Judges a change by its old and new values, where an unset key has its default. A change without a key concerns a
 * whole file. The first of these that applies decides:
 * 1. The effective value is unchanged, or the release lacks the key.
 * 2. The key's `onChange` rules. If they do not object, the judgement of its numeric value (`ofAmount`) overrides them.
 * 3. The `judges` hook of a role's procedure.
 * 4. Whether the simulation reads the key. A user's plugin that declares no `reads` is assumed to read everything.
 * 5. What the value holds: a secret, a class, a port or an amount.
 * @param host has the old files, and `next` the new ones. By default, they differ only in this change
 */
export function judgeValues(
  change: SettingChange,
  host: HostPlan,
  roles: Roles,
  next: HostPlan = { ...host, conf: withEdits(host.conf, [change]) },
): DifferenceJudgement {
  const { file, key } = change;
  const catalogue = keyCatalogue(roles.registry);
  const [before, after] = [change.before, change.after].map(
    (value) => value ?? catalogue.defaultOf(change, host),
  );
  const withDefaults = { ...change, before, after };

  // For releases other than the modelled one, only some defaults are known.
  const isModelledRelease = Object.keys(host.release?.versions ?? {}).every(
    (name) => name === JAVA_PRODUCT,
  );
  if (key !== undefined && before === after && (isModelledRelease || catalogue.isSimulated(change)))
    return { is: 'harmless', why: 'it has the default value on both sides' };
  if (catalogue.isMissing(change, host)) return UNKNOWN.missing;

  const { ruled, ofAmount } =
    key === undefined ? {} : catalogue.judge({ ...withDefaults, key }, host, next);
  if (ruled)
    return ruled.is === 'harmless' || ruled.is === 'simulated' ? (ofAmount ?? ruled) : ruled;

  // The key that names a new file may be new too.
  const owner = key === undefined && !host.conf[file] ? next : host;
  const [procedureJudgement] = roles.order.flatMap(
    (role) => roles.procedureOf(role)?.judges?.(withDefaults, owner) ?? [],
  );
  return procedureJudgement ?? judgeByReaders(withDefaults, ofAmount, roles);
}

/** Judges a change for which no plugin has a rule. Unset values in `change` must be replaced by their defaults. */
function judgeByReaders(
  change: SettingChange,
  numericJudgement: DifferenceJudgement | undefined,
  roles: Roles,
): DifferenceJudgement {
  const { file, key, before, after } = change;
  const catalogue = keyCatalogue(roles.registry);
  const declared = roles.registry.configurationFiles.get(file);
  const isUserPlugin = declared !== undefined && !BUILT_IN_PLUGINS.includes(declared.plugin);

  // For a user's plugin, the rule for changed amounts applies only to keys that declare `facts`.
  const judgesAmounts = !isUserPlugin || catalogue.about(change).type?.facts;
  const amountJudgement = judgesAmounts ? numericJudgement : undefined;
  if (isUserPlugin && !declared.definition.reads)
    return amountJudgement ?? { is: 'simulated', why: "the plugin's programs read it" };

  if (key === undefined) return UNKNOWN.part;
  if (!catalogue.isSimulated(change)) return UNKNOWN.unread;
  return judgeText(key, before, after) ?? amountJudgement ?? READ;
}

/**
 * Flags the values that depend on something outside the simulation: secrets, new classes, and moved or closed ports.
 * Any other change to an address returns `READ`, which keeps a port from being judged as an amount.
 */
function judgeText(key: string, before = '', after = ''): DifferenceJudgement | undefined {
  if (isSecretName(key) || /digest$/i.test(key)) return UNKNOWN.secret;

  const oldClasses: readonly string[] = before.match(CLASS_NAME) ?? [];
  if (after.match(CLASS_NAME)?.some((name) => !oldClasses.includes(name))) return UNKNOWN.class;

  if (!ADDRESS_KEY.test(key)) return undefined;
  return abandonsPort(before, after) ? UNKNOWN.port : READ;
}

function abandonsPort(before: string, after: string): boolean {
  // Nothing can depend on the old port if it was unset or 0 (ephemeral).
  const oldPort = portOf(before);
  if (!oldPort) return false;

  // An address is removed along with its daemon, but removing a bare port number closes that port.
  if (after.trim() === '') return !before.includes(':');

  const newPort = portOf(after);
  return newPort !== undefined && newPort !== oldPort;
}

function portOf(address: string): number | undefined {
  const digits = /(?:^|:)(\d+)$/.exec(address.trim())?.[1];
  return digits === undefined ? undefined : Number(digits);
}
