<?xml version="1.0" encoding="UTF-8"?>
<arquillian xmlns="http://jboss.org/schema/arquillian" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
            xsi:schemaLocation="http://jboss.org/schema/arquillian http://jboss.org/schema/arquillian/arquillian_1_0.xsd">
  <container qualifier="payara-micro" default="true">
    <configuration>
      <property name="microJar">${jitrace.test.micro}</property>
      <property name="autoBindHttp">true</property>
      <!-- "false" adds the option nocluster, which wins over nohazelcast and opens a port all the same -->
      <property name="clusterEnabled">true</property>
      <property name="extraMicroOptions">--nohazelcast --disablephonehome --prebootcommandfile ${jitrace.root}/platform-ear/acceptance/src/test/resources/loopback.txt</property>
      <property name="cmdOptions">-Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dorg.glassfish.maxStartupThreads=1 -Duser.language=en</property>
    </configuration>
    <protocol type="Servlet 5.0">
      <property name="host">127.0.0.1</property>
    </protocol>
  </container>
</arquillian>
