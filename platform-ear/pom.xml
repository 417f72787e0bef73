<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>jitrace</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>platform-ear</artifactId>
  <packaging>pom</packaging>
  <name>Assembly</name>
  <modules>
    <module>house-rules</module>
    <module>micro</module>
    <module>launcher</module>
  </modules>
  <profiles>
    <!-- ./mvnw verify leaves out the EAR, the archive and the tests of the running product, which need a browser and a large download. These profiles of the root have them. -->
    <profile>
      <id>quick</id>
      <modules><module>ear-web</module><module>ear</module><module>dist</module><module>acceptance</module></modules>
    </profile>
    <profile>
      <id>full</id>
      <modules><module>ear-web</module><module>ear</module><module>dist</module><module>acceptance</module></modules>
    </profile>
    <profile>
      <id>run</id>
      <modules>
        <module>run</module>
      </modules>
    </profile>
    <profile>
      <id>dist</id>
      <modules>
        <module>dist</module>
      </modules>
    </profile>
  </profiles>
</project>
