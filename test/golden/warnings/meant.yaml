plugins: [hadoop-common]
hosts: [m1]
conf:
  hdfs-site.xml: { dfs.name.dir: /name, dfs.replikaton: 2 }
without:
  - { warning: conf/deprecated, because: the old names are what the chapter has }
