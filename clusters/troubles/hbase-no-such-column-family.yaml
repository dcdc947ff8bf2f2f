# yaml-language-server: $schema=../../schemas/scenario.json
name: a write fails because the column family does not exist
exercise:
  message: "org.apache.hadoop.hbase.regionserver.NoSuchColumnFamilyException: Column family note does not exist"
  task: "`sh /root/import.sh` on m1 stores its row. After that it creates the file /root/imported."
  hints:
    - "Compare the column in the script with `describe 'orders'`."
  reason: "The part of a column before the colon is its family. A put can create any column, but its family must belong to the table."
  fix: "Look at the families with `describe 'TABLE'` in `hbase shell`. Correct the column, or add the family: `alter 'TABLE', 'FAMILY'`."
  zh:
    task: "让 m1 上的 sh /root/import.sh 成功写入数据。写入后它会创建文件 /root/imported。"
    hints:
      - "把脚本中的列与 describe 'orders' 的结果比较。"
    reason: "列名中冒号前面的部分是列族。put 可以写入任意的列，但列族必须是表中已有的。"
    fix: "在 hbase shell 中用 describe 'TABLE' 查看列族。改正列名，或者添加列族：alter 'TABLE', 'FAMILY'。"
cluster: ../hbase/cluster.yaml
timeline:
  - host: m1
    run: hbase shell -n
    stdin: "create 'orders', 'item'; put 'orders', 'bert', 'item:name', 'tea'"
  - host: m1
    write: /root/import.sh
    content: |
      echo "put 'orders', 'anna', 'note:text', 'fragile'" | hbase shell -n && touch /root/imported
  - as: symptom
    host: m1
    run: sh /root/import.sh
    exit: 1
    expect:
      output:
        contains: "org.apache.hadoop.hbase.regionserver.NoSuchColumnFamilyException: Column family note does not exist"
  - as: fix
    host: m1
    run: |
      echo "alter 'orders', 'note'" | hbase shell -n
      sh /root/import.sh
eventually:
  - goal: "The table `orders` has the row of anna"
    zh: "表 orders 中有 anna 这一行"
    holds: { row: anna, table: orders, is: fragile }
  - goal: "The script has ended well"
    zh: "脚本已成功结束"
    holds:
      - { file: /root/imported, host: m1, exists: true }
      - { host: m1, run: timeout 60 sh /root/import.sh }
  - keep: "The row of bert is still there"
    zh: "bert 这一行仍然存在"
    holds: { row: bert, table: orders, column: "item:name", is: tea }
