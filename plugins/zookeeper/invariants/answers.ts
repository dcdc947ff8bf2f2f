/** Each reply matches the committed history at the zxid of its header. */

import { msg, type Text } from '../../../core/plugin/internal.ts';
import { defineInvariant } from '../trace.ts';
import type { TracedReply, TracedRequest } from '../workloads/wire/operations.ts';
import { isWrite, messageKeyOf, parseReply } from './client-events.ts';
import { type Fail, hex, zxidOf } from './history.ts';
import { ADMIN, aclAllows, OPEN, READ, visibleAcl } from './reference/acl.ts';
import { withQuotaCounts } from './reference/quotas.ts';
import { ReferenceModel, TRACK_REFERENCE } from './reference/reference.ts';
import type { Node, ReferenceTree } from './reference/tree.ts';

const NO_NODE = -101;
const NO_AUTH = -102;
/** Read operation -> a permission mask. The client needs at least one permission of the mask. */
const READS: ReadonlyMap<string, number> = new Map([
  ['exists', READ],
  ['getData', READ],
  ['getChildren2', READ],
  ['getACL', READ | ADMIN],
]);

interface Answers {
  readonly reference: ReferenceModel;
  readonly waiting: Map<string, TracedRequest>;
}

/** @returns how a reply about one node differs from that node, or undefined */
function mismatch(answer: TracedReply, node: Node | undefined): Text | undefined {
  if (node === undefined) return msg`[missing-znode] it is not there`;

  const { stat, data, children } = answer;
  if (stat !== undefined) {
    for (const [field, value] of Object.entries(node.stat)) {
      const reply = stat[field as keyof typeof stat];
      if (reply !== value) return msg`[is-not] ${field} is ${value}, not ${reply}`;
    }
  }

  if (data !== undefined && data !== node.data)
    return msg`[data-not] its data is ${node.data}, not ${data}`;
  if (children === undefined) return undefined;

  const names = node.names.join(' ');
  return children.join(' ') === names ? undefined : msg`[children] its children are ${names}`;
}

function checkRead(
  state: Answers,
  { op, path = '' }: TracedRequest,
  answer: Reply,
  fail: Fail,
): void {
  const { tree } = state.reference;
  const { zxid, err, body, identities } = answer;
  const at = msg`[at-zxid] ${path} at ${hex(zxid)}`;
  const node = tree.at(path, zxid);

  if (err === NO_NODE) {
    if (node !== undefined) fail(msg`[said-missing] ${at} is said to be missing, and is there`);
    return;
  }
  if (err !== 0 && err !== NO_AUTH) return;

  const needed = READS.get(op) ?? 0;
  const isAllowed = node === undefined || aclAllows(node.acl, needed, identities);

  if (err === NO_AUTH) {
    if (isAllowed)
      fail(msg`[refused-who-may] ${at} is refused to [${identities}], who may read it`);
    return;
  }

  // Exempts `exists`, because releases without ZOOKEEPER-2590 do not check its ACL.
  if (!isAllowed && op !== 'exists')
    fail(msg`[shown-who-may] ${at} is shown to [${identities}], who may not read it`);
  const counted = node && withQuotaCounts(tree, path, node, zxid);
  if (node !== undefined && counted === undefined) return;

  const why =
    mismatch(body, counted) ?? (op === 'getACL' ? aclMismatch(body, node, identities) : undefined);
  if (why !== undefined) fail(msg`[answer-about-wrong] the answer about ${at} is wrong: ${why}`);
}

function aclMismatch(
  { acl = OPEN }: TracedReply,
  node: Node | undefined,
  identities: readonly string[],
): Text | undefined {
  const shown = visibleAcl(node?.acl ?? [], identities);
  return acl.join() === shown.join()
    ? undefined
    : msg`[list-not] its list is [${shown}], not [${acl}]`;
}

interface Reply {
  readonly zxid: number;
  readonly err: number;
  readonly body: TracedReply;
  readonly identities: readonly string[];
}

/** In a multi, each Stat shows the node right after its own operation. */
function checkWrite(
  tree: ReferenceTree,
  asked: TracedRequest,
  { zxid, body }: Reply,
  fail: Fail,
): void {
  const results = asked.ops === undefined ? [body] : (body.results ?? []);
  for (const [i, result] of results.entries()) {
    if (typeof result === 'number') continue;
    const path = result.path ?? (asked.ops?.[i] ?? asked).path ?? '';
    if (result.stat === undefined) continue;
    const states = tree.within(path, zxid);
    if (states.every((node) => mismatch(result, node) !== undefined)) {
      const why = mismatch(result, states.at(-1));
      fail(
        msg`[answer-write-wrong] the answer to the write of ${path} at ${hex(zxid)} is wrong: ${why}`,
      );
    }
  }
}

export const answers = defineInvariant({
  summary: 'every response matches the committed history at that time',
  start: (): Answers => ({ reference: new ReferenceModel(), waiting: new Map() }),
  on: {
    ...TRACK_REFERENCE,
    'client-asked': ({ reference, waiting }, event) => {
      waiting.set(messageKeyOf(event), reference.recordRequest(event));
    },
    'client-answered': (state, event, fail) => {
      const key = messageKeyOf(event);
      const asked = state.waiting.get(key);
      state.waiting.delete(key);
      if (asked === undefined || state.reference.isTreeUnknown) return;
      const { err } = event.data;
      const identities = state.reference.identitiesOf(event);
      const reply: Reply = { zxid: zxidOf(event), err, body: parseReply(event), identities };
      if (READS.has(asked.op)) checkRead(state, asked, reply, fail);
      else if (isWrite(asked) && err === 0) checkWrite(state.reference.tree, asked, reply, fail);
    },
  },
});
