<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>customization-plugins</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>pack-sdk</artifactId>
  <name>Pack SDK</name>
  <description>What an installation serves at /sdk/: a Maven repository with the interface and the test kit, the template, and the command that signs packs</description>
  <properties>
    <!-- Begins with SpiVersion.CURRENT. Maven never loads a version twice, so a release that changes the interface or the kit raises it,
         and lists the former one in src/files.xml. -->
    <sdk.version>3.0.0</sdk.version>
  </properties>
  <dependencies>
    <!-- only to be built before; found on disk -->
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-spi</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-testkit</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>house-rules</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>pack-sdk</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals><goal>run</goal></goals>
            <configuration><target><ant antfile="src/files.xml"/></target></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
