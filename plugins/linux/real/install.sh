# Gives a new host the JDK's tools, and lets root log in to every other host.
for tool in java jps jstack keytool; do ln -sf "/quorate/jdk/bin/$tool" "/usr/local/bin/$tool"; done
echo 'hosts: files' >/etc/nsswitch.conf

mkdir -p /etc/ssh /root/.ssh
install -m 600 /quorate/built/linux/id_rsa /quorate/built/linux/id_rsa.pub /root/.ssh/
install -m 600 /quorate/built/linux/id_rsa.pub /root/.ssh/authorized_keys
install -m 600 /quorate/built/linux/host_key /etc/ssh/host_key
printf '%s\n' 'StrictHostKeyChecking no' 'LogLevel ERROR' 'BatchMode yes' >/etc/ssh/ssh_config
# The JSch of Hadoop 3.3 signs with SHA-1, which OpenSSH refuses by default since 8.8.
printf '%s\n' 'HostKey /etc/ssh/host_key' 'PubkeyAcceptedKeyTypes +ssh-rsa' 'StrictModes no' \
  'PasswordAuthentication no' 'PidFile none' 'Subsystem sftp internal-sftp' \
  "SetEnv PATH=$PATH" >/etc/ssh/sshd_config
