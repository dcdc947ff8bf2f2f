# yaml-language-server: $schema=../../schemas/scenario.json
# All certificates were issued on the same day, so they expire on the same day. At first nothing happens, because
# connections stay open. But a server that restarts cannot rejoin, and when the leader restarts, the ensemble
# stops. With new certificates all servers need a restart, unless zoo.cfg has sslQuorumReloadCertFiles=true.
name: all server certificates expire on the same day
cluster:
  extends: ./cluster.yaml
  conf: { zoo.cfg: { sslQuorum: true } }
start: configured
timeline:
  - name: certificates for a year, made 364 days, 23 hours and 59 minutes ago
    host: m1
    run: |
      cat > /root/renew.sh <<'EOF'
      # Signs a certificate for each server. $1 is the first day.
      cd /root
      for host in m1 m2 m3; do
        rm -f $host.jks
        keytool -genkeypair -alias $host -keyalg RSA -dname CN=$host -keystore $host.jks -storepass changeit
        keytool -importcert -noprompt -alias ca -file ca.pem -keystore $host.jks -storepass changeit
        keytool -certreq -alias $host -keystore $host.jks -storepass changeit |
          keytool -gencert -alias ca -keystore ca.jks -storepass changeit -startdate $1 -validity 365 -ext san=dns:$host |
          keytool -importcert -alias $host -keystore $host.jks -storepass changeit
        scp $host.jks $host:/etc/zookeeper/server.jks
        scp trust.jks $host:/etc/zookeeper/trust.jks
      done
      EOF
      keytool -genkeypair -alias ca -keyalg RSA -dname "CN=Our CA" -ext bc:c -validity 3650 -keystore ca.jks -storepass changeit
      keytool -exportcert -rfc -alias ca -file ca.pem -keystore ca.jks -storepass changeit
      keytool -importcert -noprompt -alias ca -file ca.pem -keystore trust.jks -storepass changeit
      bash renew.sh -364d-23H-59M
  - { host: [m1, m2, m3], run: zkServer.sh start }
  - { expect: { count: follower QuorumPeerMain, is: 2 }, within: 10s }

  - { wait: 1m }
  - name: the day has come, and nobody notices
    host: m1
    run: echo | openssl s_client -connect m2:2281 | openssl x509 -noout -checkend 0
    exit: 1
    expect: Certificate will expire
  - { expect: { count: follower QuorumPeerMain, is: 2 } }

  - { let: { lead: leader QuorumPeerMain } }
  - name: the leader restarts, and no server can follow another
    host: lead
    run: zkServer.sh restart
  - { wait: 20s }
  - expect:
      - { count: leader QuorumPeerMain, is: 0 }
      - { log: QuorumPeerMain, host: lead, contains: "CertificateExpiredException: NotAfter: " }

  - name: new certificates, and a restart of all
    host: m1
    run: bash renew.sh -0d
  - { host: [m1, m2, m3], run: zkServer.sh restart }
  - { expect: { count: follower QuorumPeerMain, is: 2 }, within: 10s }
