/**
 * The commands that would harm a host or the network, and are not modelled. A scenario that types one would test a
 * cluster to which nothing has happened, so their refusal is more than a note.
 */

interface HarmfulCommand {
  readonly names: readonly string[];
  /** What it acts on, for the refusal. */
  readonly subject: string;
  /** The faults that do the same. */
  readonly faults: readonly string[];
  /** Whether these arguments ask for a change, and not for a listing. */
  changes(args: readonly string[]): boolean;
  /** A command of its own models other forms of it. With `some`, it even models some changes. */
  readonly modelled?: 'listings' | 'some';
}

const has = (pattern: RegExp) => (args: readonly string[]) =>
  args.some((word) => pattern.test(word));
const hasOperand = has(/^[^-]/);
const asksForHelp = has(/^(--help|--version)$/);
const endsService = has(
  /^(stop|(try-|cond)?restart|kill|isolate|(soft-)?reboot|poweroff|halt|kexec|suspend|hibernate)$/,
);
const namesPowerTarget = has(/^(reboot|poweroff|halt|kexec)\.target$/);

const operandsOf = (args: readonly string[]) => args.filter((word) => /^\w/.test(word));

/** `ip` accepts each beginning of a verb, as in `ip r d default`. */
function changesWithIp(args: readonly string[]): boolean {
  const verbs = ['add', 'delete', 'flush', 'change', 'replace'];
  const [, typed] = operandsOf(args);
  if (typed !== undefined && verbs.some((verb) => verb.startsWith(typed))) return true;
  return args.some((word) => [...verbs, 'del', 'down', 'mtu'].includes(word));
}

/** A write to this file is a command to the kernel, such as `b` for a reboot without a sync. */
export const SYSRQ_TRIGGER = '/proc/sysrq-trigger';

/** The words after which another command may follow, behind their own options. */
const RUNS_ANOTHER =
  /^(sudo|su|ssh|bash|sh|nohup|nice|setsid|flock|timeout|exec|env|xargs|time|if|then|else|do|while|until|!|\{|\w+=.*)$/;
/** The commands whose arguments may name a command that they do not run. */
const NAMES_ANOTHER = ['echo', 'printf', 'grep', 'which', 'man'];

export const HARMFUL_COMMANDS: readonly HarmfulCommand[] = [
  {
    names: ['iptables', 'ip6tables', 'iptables-legacy', 'iptables-nft'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: has(/^(-[a-z]*[AIRP]|--(append|insert|replace|policy))$/),
  },
  {
    names: ['iptables-restore'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: () => true,
  },
  {
    names: ['nft', 'ufw', 'firewall-cmd'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: has(
      /^(add|insert|replace|-f|deny|reject|enable|--(add-rich|add-rule|remove-|panic-on).*)(\s|$)/,
    ),
  },
  {
    names: ['tc'],
    subject: 'traffic control',
    faults: ['delay', 'loss'],
    changes: has(/^(add|change|replace|-b|-batch)$/),
  },
  {
    names: ['route'],
    subject: 'routes',
    faults: ['partition'],
    changes: has(/^(add|del|delete)$/),
  },
  {
    names: ['ifdown', 'tcpkill'],
    subject: 'cutting connections',
    faults: ['partition'],
    changes: (args) => args.length > 0,
  },
  {
    names: ['ip'],
    subject: 'changes of the network',
    faults: ['partition', 'replace'],
    changes: changesWithIp,
    modelled: 'listings',
  },
  {
    names: ['ifconfig'],
    subject: 'changes of the network',
    faults: ['partition', 'replace'],
    changes: (args) => operandsOf(args).some((word, at) => at > 0 && word !== 'up'),
    modelled: 'listings',
  },
  {
    names: [SYSRQ_TRIGGER],
    subject: 'requests to the kernel',
    faults: ['power-off', 'reboot'],
    changes: () => true,
    modelled: 'some',
  },
  {
    names: ['mount'],
    subject: 'file systems',
    faults: ['disk'],
    changes: has(/(^|,|^-o)(remount|ro)(,|$)|^(-r|--read-only)$/),
  },
  {
    names: ['umount', 'mkfs', 'mkfs.ext4', 'mkfs.xfs', 'wipefs', 'fsfreeze', 'fallocate'],
    subject: 'file systems',
    faults: ['disk'],
    changes: hasOperand,
  },
  {
    names: ['chattr'],
    subject: 'attributes of files',
    faults: ['disk'],
    changes: has(/^[+=]\w*[ia]/),
  },
  {
    names: ['stress', 'stress-ng'],
    subject: 'CPU time and memory',
    faults: ['pause', 'disk'],
    changes: (args) => args.length > 0,
  },
  {
    names: ['timedatectl'],
    subject: 'the service for the time',
    faults: ['clock'],
    changes: has(/^set-time$/),
  },
  {
    names: ['init', 'telinit'],
    subject: 'run levels',
    faults: ['reboot', 'power-off'],
    changes: hasOperand,
  },
  {
    names: ['kexec'],
    subject: 'other ways to go down',
    faults: ['reboot'],
    changes: has(/^(-[ef]|--exec|--force)$/),
  },
  {
    names: ['reboot', 'poweroff', 'halt', 'shutdown'],
    subject: 'other ways to go down',
    faults: ['reboot', 'power-off'],
    changes: (args) => !has(/^(-[wk]|--wtmp-only|--show)$/)(args),
    modelled: 'some',
  },
  {
    names: ['systemctl', 'service'],
    subject: 'other ways to end a service',
    faults: ['reboot', 'kill', 'stop'],
    changes: (args) => endsService(args) || (args.includes('start') && namesPowerTarget(args)),
    modelled: 'some',
  },
];

/** Returns the declaration of the command if it would do harm with these arguments. */
export function harmOf(name: string, args: readonly string[]): HarmfulCommand | undefined {
  const found = HARMFUL_COMMANDS.find(({ names }) => names.includes(name));
  return found?.changes(args) && !asksForHelp(args) ? found : undefined;
}

export interface Harm {
  readonly command: string;
  readonly declared: HarmfulCommand;
}

/** A guess from the words of each simple command, for a script that has not run. */
export function harmsInScript(script: string): Harm[] {
  const simple = script.replace(/(^|\s)#.*/g, '').split(/[;&|()`\n]/);
  return simple.flatMap((text) => {
    const words = text.match(/[^\s'"]+/g) ?? [];
    const candidates = RUNS_ANOTHER.test(words[0] ?? '') ? words : words.slice(0, 1);
    for (const [at, word] of candidates.entries()) {
      const command = word.slice(word.lastIndexOf('/') + 1);
      if (NAMES_ANOTHER.includes(command)) break;
      const declared = harmOf(command, words.slice(at + 1));
      if (declared) return [{ command, declared }];
    }
    return [];
  });
}

/** The harm that a refused command would have done itself, or through one that it runs, as `ssh -t m1 reboot` would. */
export function harmOfRefused(name: string, args: readonly string[]): Harm | undefined {
  const declared = harmOf(name, args);
  if (declared) return { command: name, declared };
  return RUNS_ANOTHER.test(name) ? harmsInScript([name, ...args].join(' '))[0] : undefined;
}

/** `` `fault: delay` or `fault: loss` `` */
export function faultsInstead({ faults }: Pick<HarmfulCommand, 'faults'>): string {
  return faults.map((fault) => `\`fault: ${fault}\``).join(' or ');
}
