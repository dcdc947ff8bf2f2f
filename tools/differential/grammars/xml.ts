/** Calls of xmllint on documents like Hadoop's site files. */

import { grammarOf } from '../text-samples.ts';

export default grammarOf({
  command: `echo '«document»' | xmllint --xpath '«query»' - ¦ echo '«document»' > x; xmllint --xpath '«nodes»' x
    echo '«document»' | sed '«damage»' > x; xmllint «mode» «files»
    echo '«document»' | xmllint «layout» - ¦ echo '<a>«part»«part»«part»«part»</a>' > x; xmllint «layout» «output» x; cat x`,
  mode: '--noout ¦ -noout ¦ ∅ ¦ --format',
  layout: '--format ¦ --format ¦ --noblanks',
  output: '∅ ¦ -o x ¦ --output x ¦ --output absent/x 2> /dev/null',
  part: `⏎␣␣ ¦ ␣ ¦ <b/> ¦ <b>␣</b> ¦ <b>«part»«part»</b> ¦ <b><c/>«part»</b> ¦ <!-- note --> ¦ «content»
    <b xml:space="preserve">␣<c/>«part»</b>`,
  files: 'x ¦ x ¦ x ¦ absent x ¦ x empty',
  damage: '∅ ¦ ∅ ¦ s/<//«n» ¦ s,/,,«n» ¦ s/amp;// ¦ 1s/^/ / ¦ $d ¦ s/"//«n» ¦ s/note/--/ ¦ $p',
  document: '«prolog»<configuration«namespace»>⏎«entry»⏎  «entry»«entry»⏎</configuration>',
  prolog: `∅ ¦ <?xml version="1.0"?>⏎<?xml-stylesheet href="c.xsl"?> ¦ <!-- note -->
    <?xml version="1.0" encoding="utf-8" standalone="no"?>⏎`,
  namespace: '∅ ¦ ∅ ¦ ∅ ¦ ␣id="0" xmlns:xi="urn:x" ¦ ␣xmlns="urn:y"',
  entry: `<property><name>k«n»</name><value>«content»</value></property> ¦ <!-- note --><property id="é&quot;" />
    <property id="«n»">⏎ <name>k«n»</name> <value>«content»</value><final>true</final></property>`,
  content: '«amount» ¦ «n» ¦ «host»:8020 ¦ ∅ ¦ ␣a  b␣ ¦ é &amp; > ¦ a<![CDATA[<b>]]>',
  query: `«function»(«nodes») ¦ string(«nodes») ¦ «nodes» | «nodes» ¦ («nodes»)[«test»] ¦ concat(«nodes», "=", «n»)
    substring-before(//value, ":") ¦ substring-after(//value, ":") ¦ «nodes» «operator» -«n» ¦ / ¦ «nodes» «operator» «nodes»`,
  function:
    'count ¦ sum ¦ name ¦ local-name ¦ number ¦ boolean ¦ not ¦ normalize-space ¦ string-length',
  operator: '= ¦ != ¦ < ¦ >= ¦ + ¦ - ¦ * ¦ div ¦ mod ¦ and ¦ or',
  nodes: '«start»«step» ¦ «start»[«test»]«step» ¦ //value ¦ //name/following-sibling::*[1]',
  start: '//property ¦ /configuration/property ¦ */* ¦ //*[local-name()="property"]',
  step: `∅ ¦ /value ¦ /value/text() ¦ /@id ¦ /../@* ¦ //text() ¦ /./node() ¦ /preceding-sibling::*[1]
    /name/ancestor::*[2] ¦ /../comment()`,
  test: `name="k«n»" ¦ «n» ¦ last() ¦ position() < 3 ¦ value «operator» «n» ¦ contains(., "1") ¦ @id
    starts-with(name, "k") and not(final) ¦ final = true()`,
});
