<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>platform-ear</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>house-rules</artifactId>
  <name>House rules</name>
  <description>The architecture rules that every module's tests run: floor plan, signs, no cycles, no dumping grounds</description>
  <dependencies>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>compile</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <finalName>house-rules</finalName>
  </build>
</project>
