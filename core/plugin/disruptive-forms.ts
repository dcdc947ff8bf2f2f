/**
 * Tells the forms of a command that are certainly disruptive from those that may be, and from those that list or undo.
 *
 * These predicates fill the table in disruptive-commands.ts. They get the arguments without the command's name. `host`
 * is undefined before the run, when only the arguments can be judged.
 */

type Args = readonly string[];

/** What only the host that runs the command knows. */
export interface HostFacts {
  /** The rules that the command would load from a file or from standard input. */
  readonly rules: string;
  readonly freeBytes: number;
  exists(path: string): boolean;
}

export const has = (pattern: RegExp) => (args: Args) => args.some((word) => pattern.test(word));

export const operandsOf = (args: Args) => args.filter((word) => !word.startsWith('-'));

const divertsPackets = has(/(^|^-j|[\s=])(DROP|REJECT|TARPIT|DNAT|REDIRECT)(\s|$)/);
const dropsPackets = has(/(^|[\s=])(drop|reject)([\s;]|$)/i);
const addsRule = has(/^(add|insert|change|replace)(\s|$)/);

/** The lines of the loaded rules, without comments. */
const rulesOf = (host?: HostFacts) => host?.rules.replace(/#.*/g, '').split('\n') ?? [];

/** The iptables options that add or replace a rule, or set a policy. `-D` and `-F` only remove rules. */
const changesChain = has(/^(-[a-z]*[AIRP]|--(append|insert|replace|policy))$/);

export function iptablesBlocks(args: Args): boolean {
  return changesChain(args) && divertsPackets(args);
}

export function iptablesMayBlock(args: Args): boolean {
  return changesChain(args) && has(/(QUEUE|SNAT|NETMAP|TPROXY)$/)(args);
}

export function restoredRulesBlock(args: Args, host?: HostFacts): boolean {
  const isDryRun = has(/^(-t|--test)$/)(args);
  return !isDryRun && divertsPackets(rulesOf(host));
}

export function nftBlocks(args: Args, host?: HostFacts): boolean {
  const addsNothing = has(/^(-c|--check|delete|list)$/)(args);
  return !addsNothing && dropsPackets([...args, ...rulesOf(host)]);
}

export function ufwBlocks(args: Args): boolean {
  return has(/^(deny|reject)$/)(args) && !has(/^(delete|--dry-run)$/)(args);
}

export function ufwMayBlock(args: Args): boolean {
  const restricts = args.includes('delete')
    ? !has(/^(deny|reject|limit)$/)(args)
    : has(/^(enable|limit)$/)(args);
  return restricts && !args.includes('--dry-run');
}

export function firewalldBlocks(args: Args): boolean {
  if (has(/^--(panic-on|remove-port|remove-service=ssh)(=|$)/)(args)) return true;
  return has(/^--add-(rich-)?rule/)(args) && dropsPackets(args);
}

export function tcDegrades(args: Args, host?: HostFacts): boolean {
  const degrades = has(/\b(netem|tbf|rate|police|drop|blackhole)\b/);
  const lines = [args, ...rulesOf(host).map((line) => line.split(/\s+/))];
  return lines.some((words) => addsRule(words) && degrades(words));
}

/** Whether the arguments cut connectivity, by adding a `reject` route or deleting an ordinary route. */
export function routeCuts(args: Args): boolean {
  return args.includes('reject') ? args.includes('add') : has(/^del(ete)?$/)(args);
}

/**
 * Whether `ip` adds a blocking route, takes a link down, or deletes anything but a cache entry. Words are compared by
 * prefix, since `ip` accepts abbreviations such as `ip r d default`.
 */
export function ipCuts(args: Args): boolean {
  const [object = '', verb] = operandsOf(args);
  const isVerb = (...verbs: string[]) =>
    verbs.some((full) => args.includes(full) || (verb !== undefined && full.startsWith(verb)));
  if (has(/^(blackhole|unreachable|prohibit)$/)(args)) return isVerb('add', 'change', 'replace');
  const isCache =
    ['neighbor', 'neighbour'].some((full) => full.startsWith(object)) || args.includes('cache');
  return !isCache && (has(/^(del|down)$/)(args) || isVerb('delete', 'flush'));
}

/**
 * Whether a gateway route may misdirect traffic. Adding a second default route is safe, since the first one remains.
 */
export function mayMisroute(args: Args): boolean {
  const replaces = has(/^(change|replace)$/)(args);
  return has(/^(via|gw)$/)(args) && (replaces || !args.includes('default'));
}

/** Whether `ifconfig` takes a device down or replaces its address. An alias such as `eth0:1` only adds an address. */
export function ifconfigCuts(args: Args): boolean {
  const [device = '', setting = ''] = operandsOf(args);
  const setsAddress = /^(\d|inet$)/.test(setting) && !device.includes(':');
  return setsAddress || args.includes('down');
}

export function remountsReadOnly(args: Args): boolean {
  const options = args.flatMap((word) => word.replace(/^-o/, '').split(','));
  return has(/^(remount|bind|--bind)$/)(options) && has(/^(ro|-r|--read-only)$/)(options);
}

export function mountsOverData(args: Args): boolean {
  const target = args.findLast((word) => word.startsWith('/'));
  return target !== undefined && !/^\/(mnt|media)(\/|$)/.test(target) && !has(/remount/)(args);
}

/**
 * A path below `/mnt` or `/media` counts only if it exists, since clean-up scripts unmount removable media whether or
 * not they are there. Any other path always counts.
 */
export function unmountsData(args: Args, host?: HostFacts): boolean {
  return operandsOf(args).some((path) => !/^\/(mnt|media)\//.test(path) || host?.exists(path));
}

const LENGTH_OPTION = /(?:^| )(?:-l|--length)[ =]?([\d.]+)([KMGTPE]?)/i;
const LARGE_FILE_BYTES = 1024 ** 3;

/**
 * Whether `fallocate` asks for at least 1 GiB, or half of the free space. A unit's position in ' KMGTPE' is its power
 * of 1024. Without a length, `bytes` is NaN and the result is false.
 */
export function fillsDisk(args: Args, host?: HostFacts): boolean {
  const [, count, unit = ''] = LENGTH_OPTION.exec(args.join(' ')) ?? [];
  const bytes = Number(count) * 1024 ** ' KMGTPE'.indexOf(unit.toUpperCase());
  return bytes >= LARGE_FILE_BYTES || (host !== undefined && bytes >= host.freeBytes / 2);
}

const endsService = has(
  /^(stop|(try-|cond)?restart|kill|isolate|(soft-)?reboot|poweroff|halt|kexec|suspend|hibernate)$/,
);
const namesPowerTarget = has(/^(reboot|poweroff|halt|kexec)\.target$/);
/** Services that are safe to stop: installation guides often stop or restart them, and no daemon depends on them. */
const BYSTANDER = /^(firewalld|ip6?tables|nftables|ufw|chronyd?|ntpd?|crond?|rsyslog)(\.service)?$/;

export function endsNeededService(args: Args): boolean {
  if (args.includes('start') && namesPowerTarget(args)) return true;
  const units = operandsOf(args).filter((word) => !endsService([word]));
  return endsService(args) && (units.length === 0 || !units.every((unit) => BYSTANDER.test(unit)));
}
