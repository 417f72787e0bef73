<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>platform-ear</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>ear-web</artifactId>
  <packaging>war</packaging>
  <name>Web module of the EAR</name>
  <description>tenant-web with the demo, and the packs fixed at build; what the EAR keeps in lib/ is left out</description>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-web</artifactId><type>war</type></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-demo</artifactId></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>shipped-packs</artifactId><version>${project.version}</version><type>pom</type></dependency>
  </dependencies>
  <build>
    <finalName>ear-web</finalName>
    <plugins>
      <plugin>
        <!-- files of an overlay all carry the build's fixed time, so the WAR plugin would keep old ones -->
        <artifactId>maven-clean-plugin</artifactId>
        <executions>
          <execution>
            <id>stale-overlay</id>
            <phase>prepare-package</phase>
            <goals><goal>clean</goal></goals>
            <configuration>
              <excludeDefaultDirectories>true</excludeDefaultDirectories>
              <filesets>
                <fileset><directory>${project.build.directory}/ear-web</directory></fileset>
                <fileset><directory>${project.build.directory}/war</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId>
        <configuration>
          <failOnMissingWebXml>false</failOnMissingWebXml>
          <webResources>
            <resource>
              <directory>../launcher/src/main/resources/com/jitrace/launcher/ear</directory>
              <includes><include>glassfish-web.xml</include></includes>
              <targetPath>WEB-INF</targetPath>
            </resource>
          </webResources>
          <overlays><overlay><groupId>com.jitrace</groupId><artifactId>tenant-web</artifactId><excludes><exclude>WEB-INF/lib/jspecify-*.jar</exclude></excludes></overlay></overlays>
          <packagingExcludes>WEB-INF/lib/jspecify-*.jar</packagingExcludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
