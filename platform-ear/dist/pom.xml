<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>platform-ear</artifactId><version>0.5.0-SNAPSHOT</version></parent>
  <artifactId>dist</artifactId>
  <packaging>pom</packaging>
  <name>Archive</name>
  <description>target/jitrace-VERSION.tar.gz: what an operator unpacks and starts with a JDK alone. Only ./mvnw -Pdist verify and runs by tag make it.</description>
  <dependencies>
    <!-- lib/launcher: the launcher's class path -->
    <dependency><groupId>com.jitrace</groupId><artifactId>launcher</artifactId></dependency>
    <!-- against which the classes of packs are checked; the parent calls it "provided" -->
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId><scope>runtime</scope></dependency>
    <!-- only to be built before; found on disk -->
    <dependency><groupId>com.jitrace</groupId><artifactId>micro</artifactId><version>${project.version}</version><type>war</type><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>chain-ejb</artifactId><scope>provided</scope></dependency>
  </dependencies>
  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- also without the archive, so that .ci/run fails on an unknown licence -->
            <id>licences</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>com.jitrace.launcher.archive.LicenceFolderWriter</argument>
                <argument>src/licences</argument>
                <argument>target/licences</argument>
                <argument>${settings.localRepository}</argument>
                <argument>${project.version}</argument>
                <argument>../micro/target/jitrace</argument>
                <argument>../../chain-ejb/target/lib</argument>
                <argument>../../customization-plugins/shipped-packs/target/packs</argument>
                <!-- the application has some of its files -->
                <argument>${settings.localRepository}/org/webjars/swagger-ui/${swagger-ui.version}/swagger-ui-${swagger-ui.version}.jar</argument>
              </arguments>
            </configuration>
          </execution>
          <execution>
            <id>libraries</id>
            <phase>package</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <skip>${its.withoutArchive}</skip>
              <executable>${java.home}/bin/java</executable>
              <arguments>
                <argument>-classpath</argument>
                <classpath/>
                <argument>com.jitrace.launcher.archive.ArchiveLibraryCopier</argument>
                <argument>target/libraries</argument>
                <argument>../micro/target/jitrace/WEB-INF/lib</argument>
                <argument>../../chain-ejb/target/lib</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals><goal>single</goal></goals>
            <configuration>
              <skipAssembly>${its.withoutArchive}</skipAssembly>
              <descriptors><descriptor>src/archive.xml</descriptor></descriptors>
              <finalName>jitrace-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <tarLongFileMode>posix</tarLongFileMode>
              <overrideUid>0</overrideUid>
              <overrideUserName>root</overrideUserName>
              <overrideGid>0</overrideGid>
              <overrideGroupName>root</overrideGroupName>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- -Dit.test=ArchiveIT finds what it tests; the other tests do not wait for it -->
      <id>its-test</id>
      <activation><property><name>it.test</name><value>ArchiveIT</value></property></activation>
      <properties><its.withoutArchive>false</its.withoutArchive></properties>
    </profile>
  </profiles>
</project>
