/** Value types of the grammar in addition to `t.*`: plain texts, reasons, checks. */

import { msg, term } from '../../base/errors/message.ts';
import { schemaRef, TEXT_LIST_SCHEMA, TEXT_SCHEMA } from '../../plugin/values/json-schema.ts';
import type { Check } from '../step-parts.ts';
import { readChecks } from '../validate/checks.ts';
import { readScalars } from '../validate/shape.ts';
import type { ValueType } from './word.ts';

const EMPTY_OR_BOOLEAN = /^(|true|false|yes|no|on|off|[01])$/;

/** A text for display, in which placeholders are not resolved. */
export const plainText: ValueType<string> = {
  kind: 'text',
  read: (node, scope, what) => scope.scalar(node, what)?.text,
  schema: () => TEXT_SCHEMA,
};

export const textList: ValueType<readonly string[]> = {
  kind: 'texts',
  read: (node, scope, what) => readScalars(node, what, scope).map(({ text }) => text),
  schema: () => TEXT_LIST_SCHEMA,
};

/** The reason why something is disabled. A bare `true` is rejected, so that the user has to give a reason. */
export const skipReason: ValueType<string> = {
  ...plainText,
  read(node, scope, what) {
    const text = scope.scalar(node, what, msg`[reason-words] a reason in words`)?.text;
    const normalized = text?.trim().toLowerCase();
    if (normalized === undefined || !EMPTY_OR_BOOLEAN.test(normalized)) return text;
    const got = normalized === '' ? term('nothing') : `\`${text}\``;
    const parameters = { what, wanted: msg`[reason-words] a reason in words`, got };
    const isNo = ['false', 'no', 'off', '0'].includes(normalized);
    const hint = isNo
      ? msg`[leave-skip-out] leave \`skip\` out`
      : msg`[say-why-skip] say why: \`skip: waits for the next release\``;
    return scope.report('language/wrong-shape', parameters, node.at, hint);
  },
};

/** The type of continuously evaluated checks. These may match many times or never, so captures are forbidden. */
export const continuousChecks: ValueType<readonly Check[]> = {
  kind: 'checks',
  read: (node, scope) => scope.withoutCaptures(() => readChecks(node, scope)),
  schema: () => schemaRef('checks'),
};
