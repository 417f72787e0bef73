<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>customization-plugins</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>customization-testkit</artifactId>
  <name>Test kit for packs</name>
  <description>Contract tests and a platform in memory for the authors of industry packs</description>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-spi</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>compile</scope></dependency>
    <!-- reads pack files in tests; a server brings its own JSON-P -->
    <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId></dependency>
  </dependencies>
  <build>
    <finalName>customization-testkit</finalName>
  </build>
</project>
