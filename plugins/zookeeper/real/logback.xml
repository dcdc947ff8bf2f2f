<!-- States are read from the log of a server, so a cluster's own settings do not apply. -->
<configuration>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{ISO8601} [myid:%X{myid}] - %-5p [%t:%c{0}] - %m%n</pattern>
    </encoder>
  </appender>
  <root level="${quorate.level:-INFO}">
    <appender-ref ref="CONSOLE" />
  </root>
</configuration>
