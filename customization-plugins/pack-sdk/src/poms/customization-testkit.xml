<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>com.jitrace</groupId>
  <artifactId>customization-testkit</artifactId>
  <version>@sdk.version@</version>
  <name>JiTrace test kit for packs</name>
  <licenses>
    <license><name>Apache-2.0</name><url>https://www.apache.org/licenses/LICENSE-2.0.txt</url></license>
  </licenses>
  <dependencies>
    <dependency>
      <groupId>com.jitrace</groupId>
      <artifactId>customization-spi</artifactId>
      <version>@sdk.version@</version>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <version>@junit.version@</version>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <version>@assertj.version@</version>
    </dependency>
    <dependency>
      <!-- reads pack files in tests; a server brings its own JSON-P -->
      <groupId>org.eclipse.parsson</groupId>
      <artifactId>parsson</artifactId>
      <version>@parsson.version@</version>
    </dependency>
  </dependencies>
</project>
