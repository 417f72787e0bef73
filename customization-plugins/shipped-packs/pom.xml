<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>customization-plugins</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>shipped-packs</artifactId>
  <packaging>pom</packaging>
  <name>Shipped packs</name>
  <description>The list of the packs that come with JiTrace. The launcher and the archive take them from target/packs, the EAR as dependencies.</description>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>battery-pack</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>connectors-pack</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>food-pack</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>luxury-pack</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>parts-pack</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>pharma-pack</artifactId><version>${project.version}</version></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>wine-pack</artifactId><version>${project.version}</version></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <includeGroupIds>com.jitrace</includeGroupIds>
              <excludeTransitive>true</excludeTransitive>
              <stripVersion>true</stripVersion>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
              <outputDirectory>${project.build.directory}/packs</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
