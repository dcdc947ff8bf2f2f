# yaml-language-server: $schema=../../schemas/scenario.json
# Runs every HDFS shell command at least once, including its errors. Paths without a host refer to
# fs.defaultFS, and the client finds the active NameNode behind that name. Each block has a replica
# on each of the three DataNodes.
name: a tour of the hdfs dfs commands
cluster: ./cluster.yaml
timeline:
  - name: files and directories
    shows: B35
    transcript: |
      root@m3:~# hdfs dfs -ls /
      root@m3:~# hdfs dfs -mkdir /user
      root@m3:~# hdfs dfs -mkdir /user
      mkdir: `/user': File exists
      root@m3:~# hdfs dfs -mkdir /a/b
      mkdir: `hdfs://hdfs-cluster/a': No such file or directory
      root@m3:~# hdfs dfs -mkdir -p /a/b
      root@m3:~# echo "hello" > a.txt
      root@m3:~# echo "world" > b.txt
      root@m3:~# hdfs dfs -put a.txt /user
      root@m3:~# hdfs dfs -put a.txt /user
      put: `/user/a.txt': File exists
      root@m3:~# hdfs dfs -put -f a.txt b.txt /user
      root@m3:~# hdfs dfs -ls /user
      Found 2 items
      -rw-r--r--   3 root supergroup          6 <...> /user/a.txt
      -rw-r--r--   3 root supergroup          6 <...> /user/b.txt
      root@m3:~# hdfs dfs -cat /user/a.txt /user/b.txt
      hello
      world
      root@m3:~# hdfs dfs -cat /user/c.txt
      cat: `/user/c.txt': No such file or directory
      root@m3:~# hdfs dfs -get /user/b.txt c.txt
      root@m3:~# cat c.txt
      world
      root@m3:~# hdfs dfs -appendToFile b.txt /user/a.txt
      root@m3:~# hdfs dfs -cat /user/a.txt
      hello
      world
      root@m3:~# hdfs dfs -touchz /user/empty
      root@m3:~# hdfs dfs -mv /user/b.txt /a/b/moved.txt
      root@m3:~# hdfs dfs -ls -R /a
      drwxr-xr-x   - root supergroup          0 <...> /a/b
      -rw-r--r--   3 root supergroup          6 <...> /a/b/moved.txt
      root@m3:~# hdfs dfs -stat "%n %o %r %b" /user/a.txt
      a.txt 134217728 3 12
      root@m3:~# hdfs dfs -du /user
      12  36  /user/a.txt
      0   0   /user/empty
      root@m3:~# hdfs dfs -du -s -h /
      18  54  /
      root@m3:~# hdfs dfs -setrep 2 /user/a.txt
      Replication 2 set: /user/a.txt
      root@m3:~# hdfs dfs -count /
                 4            3                 18 /
      root@m3:~# hdfs dfs -test -e /user/a.txt
      root@m3:~# hdfs dfs -tail /user/a.txt
      hello
      world
      root@m3:~# hdfs dfs -cp /user/a.txt /user/d.txt
      root@m3:~# hdfs dfs -chmod 600 /user/d.txt
      root@m3:~# hdfs dfs -find / -name "*.txt"
      /a/b/moved.txt
      /user/a.txt
      /user/d.txt
      root@m3:~# hdfs dfs -getmerge /user all.txt
      root@m3:~# cat all.txt
      hello
      world
      hello
      world
      root@m3:~# hdfs dfs -head /user/d.txt
      hello
      world
      root@m3:~# hdfs dfs -text /a/b/moved.txt
      world
      root@m3:~# hdfs dfs -truncate 5 /user/d.txt
      Truncating /user/d.txt to length: 5. Wait for block recovery to complete before further updating this file.
      root@m3:~# hdfs dfs -moveFromLocal all.txt /a
      root@m3:~# ls all.txt
      ls: cannot access 'all.txt': No such file or directory
      root@m3:~# hdfs dfs -rmdir /a/b
      rmdir: `/a/b': Directory is not empty
      root@m3:~# hdfs dfs -usage ls
      Usage: hadoop fs [generic options] -ls [-C] [-d] [-h] [-q] [-R] [-t] [-S] [-r] [-u] [-e] [<path> ...]
      root@m3:~# hdfs dfs -rm /user/empty
      Deleted /user/empty
      root@m3:~# hdfs dfs -rm /user
      rm: `/user': Is a directory
      root@m3:~# hdfs dfs -rm -r /user
      Deleted /user
      root@m3:~# hdfs dfs -rm /user/empty
      rm: `/user/empty': No such file or directory
      root@m3:~# hdfs dfs -ls /nowhere
      ls: `/nowhere': No such file or directory
      root@m3:~# hdfs dfs -fly
      -fly: Unknown command
      Usage: hadoop fs [generic options]
      ...
