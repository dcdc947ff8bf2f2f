/**
 * The commands that would disrupt a host or the network, and are not modelled. A scenario that types one would test a
 * cluster to which nothing has happened, so their refusal is more than a note.
 */

import {
  endsNeededService,
  fillsDisk,
  firewalldBlocks,
  type HostFacts,
  has,
  ifconfigCuts,
  ipCuts,
  iptablesBlocks,
  iptablesMayBlock,
  mayMisroute,
  mountsOverData,
  nftBlocks,
  operandsOf,
  remountsReadOnly,
  restoredRulesBlock,
  routeCuts,
  tcDegrades,
  ufwBlocks,
  ufwMayBlock,
  unmountsData,
} from './disruptive-forms.ts';

interface DisruptiveCommand {
  readonly names: readonly string[];
  /** What the command acts on, for the error message. */
  readonly subject: string;
  /** The faults to suggest instead of the command. */
  readonly faults: readonly string[];
  /** Whether these arguments certainly ask for a disruption. `host` is absent before the run. */
  changes(args: readonly string[], host?: HostFacts): boolean;
  /** Whether the arguments request a change that may be disruptive, depending on facts that the simulation lacks. */
  mayDisrupt?(args: readonly string[]): boolean;
  /** The file from which the command would load rules; `-` is standard input. */
  rulesFile?(args: readonly string[]): string | undefined;
  /**
   * Modelled programs with the same effect. If one runs next, as in `fallocate … || dd …`, the disruption is simulated.
   */
  readonly fallbacks?: readonly string[];
  /** Set if the command is partly modelled: only its read-only forms (`listings`), or some changes as well (`some`). */
  readonly modelled?: 'listings' | 'some';
}

const asksForHelp = has(/^(--help|--version)$/);

const valueAfter = (option: RegExp) => (args: readonly string[]) =>
  args.find((_, at) => option.test(args[at - 1] ?? ''));

/** A write to this file is a command to the kernel, such as `b` for a reboot without a sync. */
export const SYSRQ_TRIGGER = '/proc/sysrq-trigger';

/** Matches wrappers, shell keywords and assignments, after which any later word may be a command. */
const COMMAND_WRAPPER =
  /^(sudo|su|ssh|bash|sh|nohup|nice|setsid|flock|timeout|exec|env|xargs|time|if|then|else|do|while|until|!|\{|\w+=.*)$/;
/** The commands whose arguments may name a command that they do not run. */
const NON_EXECUTING_COMMANDS = ['echo', 'printf', 'grep', 'which', 'man'];

const POWER_COMMANDS = ['reboot', 'poweroff', 'halt', 'shutdown'];

export const DISRUPTIVE_COMMANDS: readonly DisruptiveCommand[] = [
  {
    names: ['iptables', 'ip6tables', 'iptables-legacy', 'iptables-nft'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: iptablesBlocks,
    mayDisrupt: iptablesMayBlock,
  },
  {
    names: ['iptables-restore'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: restoredRulesBlock,
    rulesFile: (args) => operandsOf(args).at(-1) ?? '-',
  },
  {
    names: ['nft'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: nftBlocks,
    rulesFile: valueAfter(/^(-f|--file)$/),
  },
  {
    names: ['ufw'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: ufwBlocks,
    mayDisrupt: ufwMayBlock,
  },
  {
    names: ['firewall-cmd'],
    subject: 'firewalls',
    faults: ['partition'],
    changes: firewalldBlocks,
    mayDisrupt: has(/^--remove-(service|source|interface)|(^|=)(drop|block|DROP|REJECT)$/),
  },
  {
    names: ['tc'],
    subject: 'traffic control',
    faults: ['delay', 'loss'],
    changes: tcDegrades,
    mayDisrupt: has(/^(limit|plug)$/),
    rulesFile: valueAfter(/^-b(atch)?$/),
  },
  {
    names: ['route'],
    subject: 'routes',
    faults: ['partition'],
    changes: routeCuts,
    mayDisrupt: mayMisroute,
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
    changes: ipCuts,
    mayDisrupt: (args) => args.includes('mtu') || mayMisroute(args),
    modelled: 'listings',
  },
  {
    names: ['ifconfig'],
    subject: 'changes of the network',
    faults: ['partition', 'replace'],
    changes: ifconfigCuts,
    mayDisrupt: has(/^(mtu|netmask|-arp)$/),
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
    changes: remountsReadOnly,
    mayDisrupt: mountsOverData,
  },
  {
    names: ['fallocate'],
    subject: 'file systems',
    faults: ['disk'],
    changes: fillsDisk,
    fallbacks: ['dd', 'head', 'truncate'],
  },
  { names: ['umount'], subject: 'file systems', faults: ['disk'], changes: unmountsData },
  {
    names: ['mkfs', 'mkfs.ext4', 'mkfs.xfs'],
    subject: 'file systems',
    faults: ['disk'],
    changes: has(/^-[fF]+$/),
    mayDisrupt: has(/^\/dev\//),
  },
  {
    names: ['wipefs'],
    subject: 'file systems',
    faults: ['disk'],
    changes: has(/^(-[fq]*[ao][fq]*|--all|--offset)$/),
  },
  {
    names: ['fsfreeze'],
    subject: 'file systems',
    faults: ['disk'],
    changes: has(/^(-f|--freeze)$/),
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
    changes: (args) => args.length > 0 && !has(/^(-n|--dry-run)$/)(args),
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
    changes: has(/^[016sS]$/),
    fallbacks: POWER_COMMANDS,
  },
  {
    names: ['kexec'],
    subject: 'other ways to go down',
    faults: ['reboot'],
    changes: has(/^(-[ef]|--exec|--force)$/),
    fallbacks: POWER_COMMANDS,
  },
  {
    names: POWER_COMMANDS,
    subject: 'other ways to go down',
    faults: ['reboot', 'power-off'],
    changes: (args) => !has(/^(-[wkc]|--wtmp-only|--show)$/)(args),
    modelled: 'some',
  },
  {
    names: ['systemctl', 'service'],
    subject: 'other ways to end a service',
    faults: ['reboot', 'kill', 'stop'],
    changes: endsNeededService,
    modelled: 'some',
  },
];

/** Returns the declaration of the command if it would cause a disruption with these arguments. */
export function disruptionOf(
  name: string,
  args: readonly string[],
  host?: HostFacts,
): DisruptiveCommand | undefined {
  const declared = DISRUPTIVE_COMMANDS.find(({ names }) => names.includes(name));
  return declared?.changes(args, host) && !asksForHelp(args) ? declared : undefined;
}

export interface CommandDisruption {
  readonly command: string;
  readonly declared: DisruptiveCommand;
}

/** Returns the disruption that a command might cause. */
export function possibleDisruptionOf(
  command: string,
  args: readonly string[],
): CommandDisruption | undefined {
  const declared = DISRUPTIVE_COMMANDS.find(({ names }) => names.includes(command));
  return declared?.mayDisrupt?.(args) && !asksForHelp(args) ? { command, declared } : undefined;
}

/**
 * Guesses the disruptions in a script that has not run. It drops comments and splits the text at shell operators,
 * without regard to quotes. Only the first word of each part is tried as a command, unless it is a wrapper. So `sudo -u
 * root reboot` is found, but `sudo echo reboot` is not.
 */
export function disruptionsInScript(script: string): CommandDisruption[] {
  const simpleCommands = script.replace(/(^|\s)#.*/g, '').split(/[;&|()`\n]/);
  return simpleCommands.flatMap((text) => {
    const words = text.match(/[^\s'"]+/g) ?? [];
    const candidates = COMMAND_WRAPPER.test(words[0] ?? '') ? words : words.slice(0, 1);
    for (const [at, word] of candidates.entries()) {
      const command = word.slice(word.lastIndexOf('/') + 1);
      if (NON_EXECUTING_COMMANDS.includes(command)) break;
      const declared = disruptionOf(command, words.slice(at + 1));
      if (declared) return [{ command, declared }];
    }
    return [];
  });
}

/** Returns the disruption that a rejected command would have caused, directly or as a wrapper (`ssh -t m1 reboot`). */
export function disruptionOfRefused(
  name: string,
  args: readonly string[],
): CommandDisruption | undefined {
  const declared = disruptionOf(name, args);
  if (declared) return { command: name, declared };
  return COMMAND_WRAPPER.test(name) ? disruptionsInScript([name, ...args].join(' '))[0] : undefined;
}

/** `` `fault: delay` or `fault: loss` `` */
export function faultsInstead({ faults }: Pick<DisruptiveCommand, 'faults'>): string {
  return faults.map((fault) => `\`fault: ${fault}\``).join(' or ');
}
