/** Reads the numbers that a metric is compared with, and explains a count that was taken for a percentage or vice versa. */

import { msg } from '../../base/errors/message.ts';
import type { MeasureUnit } from '../../plugin/matchers/measurement.ts';
import { report } from '../../plugin/values/problem.ts';
import { type Type, t } from '../../plugin/values/types.ts';

export function measureValueType(name: string, unit: MeasureUnit): Type<number> {
  if (unit === 'duration') return t.duration();
  if (unit === 'ppm') return percentageType();
  return unit === 'count' ? countType(name) : t.int();
}

function countType(name: string): Type<number> {
  const int = t.int();
  return {
    ...int,
    read(node, context) {
      if (node.kind !== 'scalar' || !node.text.endsWith('%')) return int.read(node, context);
      const hint = msg`[count-is-no-percentage] \`${name}\` is a count; for a percentage, check a workload's \`error-rate\``;
      return report(context, 'language/bad-number', { text: node.text, range: '' }, node.at, hint);
    },
  };
}

/** Zero needs no unit. Other tools write 1% as 0.01, so the hint for such a number must not be `0.01%`. */
function percentageType(): Type<number> {
  const percent = t.percent();
  return {
    ...percent,
    read(node, context) {
      const text = node.kind === 'scalar' ? node.text : '';
      if (text === '0') return 0;

      const isFraction = Number(text) > 0 && Number(text) < 1;
      if (!isFraction) return percent.read(node, context);

      const percentage = `${Number((Number(text) * 100).toPrecision(6))}%`;
      const why = msg`[no-unit] has no unit`;

      return report(
        context,
        'language/bad-quantity',
        { text, why },
        node.at,
        msg`[write] write \`${percentage}\``,
      );
    },
  };
}
