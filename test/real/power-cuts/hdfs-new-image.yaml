# The NameNode syncs the checksum of the image that it saves, but not the image.
name: a NameNode does not start with an image that a power failure has emptied
cluster:
  extends: ../../../clusters/explored/small-hdfs.yaml
  disk: { isolated: true }
timeline:
  - { wait: 40s, note: the files of the start are written back }
  - { host: client, run: hdfs dfsadmin -safemode enter && hdfs dfsadmin -saveNamespace }
  - { fault: power-off, host: m1 }
  - { heal: everything }
  - { wait: 30s }
  - expect: { count: NameNode, is: 0 }
