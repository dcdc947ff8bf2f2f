/**
 * The state of the links. Every host has the whole table, and the timeline changes all copies at
 * the same time. Rules can only cut a link, or add delay or packet loss, so no link is faster than the look-ahead.
 */

import { setOf } from '../../../base/util/maps.ts';
import { assert } from '../../kernel/assert.ts';

/** A link fault in one direction. `ports` restricts it to these listening ports; an empty list means all ports. */
export interface LinkRule {
  /** The name by which `unlink` removes the rule. */
  readonly id: string;
  /** The sending hosts. */
  readonly from: readonly string[];
  /** The receiving hosts. */
  readonly to: readonly string[];
  /** Restricts the rule to connections to these ports. Empty means all ports. */
  readonly ports: readonly number[];
  /** Whether all packets are dropped. */
  readonly cut?: boolean;
  /** Whether new connection attempts are dropped while established connections keep working. */
  readonly blocksNew?: boolean;
  /** Added to the latency of each packet. */
  readonly delayMs?: number;
  /** The maximum random delay that is added on top. */
  readonly jitterMs?: number;
  /** The packet loss rate, in parts per million. */
  readonly lossPpm?: number;
}

export interface LinkState {
  readonly cut: boolean;
  readonly blocksNew: boolean;
  readonly delayMs: number;
  readonly jitterMs: number;
  readonly lossPpm: number;
}

const CLEAR: LinkState = { cut: false, blocksNew: false, delayMs: 0, jitterMs: 0, lossPpm: 0 };

export class LinkTable {
  private rules: readonly LinkRule[] = [];

  add(rule: LinkRule): void {
    assert((rule.delayMs ?? 0) >= 0 && (rule.jitterMs ?? 0) >= 0, 'no rule makes a link faster');
    this.rules = [...this.rules, rule];
  }

  remove(id: string): void {
    this.rules = this.rules.filter((rule) => rule.id !== id);
  }

  state(from: string, to: string, port: number): LinkState {
    if (this.rules.length === 0) return CLEAR;
    const applying = this.rules.filter((rule) => applies(rule, from, to, port));
    if (applying.length === 0) return CLEAR;
    const lossPpm = sum(applying, (rule) => rule.lossPpm);
    return {
      cut: applying.some((rule) => rule.cut === true),
      blocksNew: applying.some((rule) => rule.blocksNew === true),
      delayMs: sum(applying, (rule) => rule.delayMs),
      jitterMs: sum(applying, (rule) => rule.jitterMs),
      lossPpm: Math.min(1_000_000, lossPpm),
    };
  }
}

/** Whether no packet gets from one host to the other, on connections to this listening port. */
export function isCut(rules: readonly LinkRule[], from: string, to: string, port: number): boolean {
  return rules.some(
    (rule) => (rule.cut || rule.lossPpm === 1_000_000) && applies(rule, from, to, port),
  );
}

/** Whether a rule drops the attempts of one host to connect to this port of the other. */
export function blocksNewConnections(
  rules: readonly LinkRule[],
  from: string,
  to: string,
  port: number,
): boolean {
  return rules.some((rule) => rule.blocksNew && applies(rule, from, to, port));
}

/** Whether a rule loses a tenth of the packets or more, at which connections stall for long. */
export function isHeavyLoss(
  rules: readonly LinkRule[],
  from: string,
  to: string,
  port: number,
): boolean {
  return rules.some((rule) => (rule.lossPpm ?? 0) >= 100_000 && applies(rule, from, to, port));
}

function applies(rule: LinkRule, from: string, to: string, port: number): boolean {
  return (
    setOf(rule.from).has(from) &&
    setOf(rule.to).has(to) &&
    (rule.ports.length === 0 || rule.ports.includes(port))
  );
}

function sum(rules: readonly LinkRule[], part: (rule: LinkRule) => number | undefined): number {
  return rules.reduce((total, rule) => total + (part(rule) ?? 0), 0);
}
