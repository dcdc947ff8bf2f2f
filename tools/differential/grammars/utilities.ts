/** Calls of small utilities: column, rev, clear, mountpoint and `rm -v`. */

import { grammarOf } from '../text-samples.ts';

export default grammarOf({
  command: `column -t «layout» «files» ¦ sed 's/m1/主节点/' «file» | column -t «layout» ¦ rev «files»
    rev < «file» | cut -d. -f«n» | rev ¦ gawk '{ print $«n» }' «file» ¦ TERM=xterm «screen»
    column «filling» «files» ¦ seq «n»«n» | column «filling» ¦ cut -c 1-«n»«n» «file» | column «filling»
    mountpoint «quiet» «place» ¦ mkdir -p d/e; cp conf d/e; rm «removal» «removed»`,
  files: '«file» ¦ «file» ¦ table log ¦ empty ¦ absent conf',
  layout: `∅ ¦ ∅ ¦ -s: ¦ -s '=:' ¦ -s ' ' ¦ -o ' | ' ¦ -s, -o,`,
  filling: '∅ ¦ ∅ ¦ -x ¦ -c «n»«n» ¦ -x -c «n»0',
  screen: 'clear ¦ tput sgr 0',
  quiet: '∅ ¦ -q ¦ --quiet',
  place: '/ ¦ . ¦ conf ¦ absent',
  removal: '-v ¦ -rv ¦ -rfv ¦ --verbose -f',
  removed: 'd ¦ d/ ¦ d/e/conf ¦ absent d/e',
});
