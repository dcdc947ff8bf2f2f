import { expect, test } from 'vitest';
import { drawRandomart } from '../../../../plugins/linux/ssh/randomart.ts';

test('the picture of a fingerprint is the one that OpenSSH 9.2 draws', () => {
  const print = Buffer.from('Sa5IFQLsD17zYffWvS+KgNwheUFVuFvwGvkZwMDi1AU', 'base64');
  expect(drawRandomart(print, 'RSA 3072')).toBe(`+---[RSA 3072]----+
| .... .oE*oo.    |
|  .  .ooo =      |
| .   o..o  *     |
|  o o.++.o+ +    |
| . +.+ooS. B +   |
|  ...o.* .= + .  |
|    . + o.     . |
|         . .  o  |
|          . .. o.|
+----[SHA256]-----+
`);
});
