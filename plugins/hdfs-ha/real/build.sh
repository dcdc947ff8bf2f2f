. /quorate/plugins/linux/lib.sh
compile hdfs-ha hadoop
