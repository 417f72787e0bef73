<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>platform-ear</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>micro</artifactId>
  <packaging>war</packaging>
  <name>Assembly for Payara Micro</name>
  <description>tenant-web, the demo, chain-ejb and every library in one WAR, exploded in target/jitrace for the launcher. The packs, the pool and its driver come from the launcher.</description>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-web</artifactId><type>war</type></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-demo</artifactId></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-domain</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>chain-ejb</artifactId></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>sql</artifactId></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-spi</artifactId></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile</groupId><artifactId>microprofile</artifactId><type>pom</type><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>house-rules</artifactId><scope>test</scope></dependency>
    <!-- only to be built before; the launcher adds them -->
    <dependency><groupId>com.jitrace</groupId><artifactId>shipped-packs</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <finalName>jitrace</finalName>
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
                <fileset><directory>${project.build.directory}/jitrace</directory></fileset>
                <fileset><directory>${project.build.directory}/war</directory></fileset>
              </filesets>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-war-plugin</artifactId>
        <configuration><failOnMissingWebXml>false</failOnMissingWebXml><attachClasses>true</attachClasses></configuration>
      </plugin>
    </plugins>
  </build>
</project>
