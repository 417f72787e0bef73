<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>platform-ear</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>run</artifactId>
  <packaging>pom</packaging>
  <name>Run</name>
  <description>./mvnw -Prun verify: the launcher, once what it starts is built</description>
  <properties>
    <!-- mvnw gives it -->
    <sources.checksum>unknown</sources.checksum>
  </properties>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>launcher</artifactId><version>${project.version}</version></dependency>
    <!-- against which the classes of packs are checked; the parent calls it "provided" -->
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>runtime</scope></dependency>
    <!-- what is started: only to be built before; found on disk -->
    <dependency><groupId>com.jitrace</groupId><artifactId>micro</artifactId><version>${project.version}</version><type>war</type><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- the development mode compiles changed repositories with it -->
            <id>processor</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>org.hibernate.orm</groupId><artifactId>hibernate-processor</artifactId><version>${hibernate.version}</version><overWrite>true</overWrite></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
          <execution>
            <!-- .mvn/restart.sh starts this build again with it, and with the same properties as below -->
            <id>class-path</id>
            <phase>package</phase>
            <goals><goal>build-classpath</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputFile>${project.build.directory}/class-path/${sources.checksum}</outputFile></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>run</id>
            <phase>verify</phase>
            <goals><goal>java</goal></goals>
            <configuration>
              <mainClass>com.jitrace.launcher.Launcher</mainClass>
              <cleanupDaemonThreads>false</cleanupDaemonThreads>
              <systemProperties>
                <systemProperty><key>jitrace.root</key><value>${maven.multiModuleProjectDirectory}</value></systemProperty>
                <systemProperty><key>jitrace.demo.default</key><value>true</value></systemProperty>
              </systemProperties>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
