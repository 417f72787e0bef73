<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>customization-plugins</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>customization-spi</artifactId>
  <name>Customisation SPI</name>
  <description>Vocabulary and extension points for industry packs and connectors; a plain jar</description>
  <dependencies>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>house-rules</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>customization-spi</finalName>
  </build>
</project>
