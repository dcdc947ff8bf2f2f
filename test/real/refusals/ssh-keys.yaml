name: sshfence needs a key that it can read and that the host accepts
cluster:
  extends: ../damages/clusters/hdfs.yaml
  without: { warning: hadoop-common/only-sshfence, because: all hosts can be reached }
  conf:
    hdfs-site.xml:
      dfs.ha.fencing.methods: sshfence
      dfs.ha.fencing.ssh.private-key-files: /root/fence
let: { old: active NameNode, new: standby NameNode }
timeline:
  - host: new
    run: said() { for n in $(seq 70); do cat $HADOOP_HOME/logs/*zkfc* | grep -o -m 1 "$1" && return; sleep 1; done; echo nothing; }
  - { host: new, run: rm -f /root/fence* }
  - { fault: kill, process: NameNode, host: old }
  - { name: there is no key, host: new, run: "said 'Unable to create SSH session'" }
  - name: it has the format of OpenSSH
    host: new
    run: ssh-keygen -q -t rsa -N '' -f /root/fence; said 'invalid privatekey'
  - name: the host does not know it
    host: new
    run: rm /root/fence*; ssh-keygen -q -t rsa -m PEM -N '' -f /root/fence; said 'Auth fail'
  - { expect: { role: NameNode, host: new, is: standby } }
  - host: new
    run: ssh ${{ old.host }} 'cat >> ~/.ssh/authorized_keys' < /root/fence.pub 2>/dev/null
  - { expect: { role: NameNode, host: new, is: active }, within: 1m }
  - { host: third, run: rm ~/.ssh/authorized_keys }
  - {
      host: new,
      run: "ssh -o BatchMode=yes third true 2>&1 | grep -o 'Permission denied (publickey'",
    }
