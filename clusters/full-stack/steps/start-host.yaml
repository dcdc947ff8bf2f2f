# yaml-language-server: $schema=../../../schemas/steps.json
# Starts any daemons that are not running on a host, as its init system would after a power failure.
params: { host: { type: selector } }
steps:
  - host: ${{ params.host }}
    exit: any # a daemon that runs already is an error
    run: |
      {
        zkServer.sh start
        case $(hostname) in
          m1|m2|m3) hdfs --daemon start journalnode ;;
        esac
        case $(hostname) in
          m1|m2)
            hdfs --daemon start namenode
            hdfs --daemon start zkfc
            yarn --daemon start resourcemanager
            hbase-daemon.sh start master --backup ;;
        esac
        hdfs --daemon start datanode
        yarn --daemon start nodemanager
        hbase-daemon.sh start regionserver
      }
