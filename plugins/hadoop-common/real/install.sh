# Puts the jars where the distribution has them, since the class paths of containers name those folders.
share=/root/hadoop-3.3.6/share/hadoop
mkdir -p "$share"/{common/lib,mapreduce/lib}
# The image has empty files with the names of version 3.3.6.
find "$share" -name '*.jar' | while read -r jar; do
  name=${jar##*/}
  for real in /quorate/software/hadoop*/${name/3.3.6/[0-9]*[0-9]}; do
    if [[ -f $real ]]; then ln -sf "$real" "$jar"; fi
  done
  [[ -L $jar ]] || rm "$jar"
done
ln -sf /quorate/software/hadoop/*.jar "$share/common/lib/"
find "$share/common/lib" -name 'hadoop-mapreduce-*' -exec mv -t "$share/mapreduce/lib" {} +

# Only the distribution has the web pages. JMX, WebHDFS and checkpoints are servlets, and need none.
for daemon in hdfs journal datanode secondary; do
  mkdir -p "$share/hdfs/webapps/$daemon/WEB-INF"
  echo '<web-app/>' >"$share/hdfs/webapps/$daemon/WEB-INF/web.xml"
done
