<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>customization-plugins</artifactId><version>0.5.0-SNAPSHOT</version></parent>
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
    <plugins>
      <plugin>
        <!-- ProductContract is in this jar and in the SPI's test-jar, because a pack has only one of the two -->
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-compile</id>
            <configuration>
              <compileSourceRoots>
                <root>${project.basedir}/src/main/java</root>
                <root>${project.basedir}/../customization-spi/src/test/java</root>
              </compileSourceRoots>
              <includes>
                <include>com/jitrace/testkit/*.java</include>
                <include>com/jitrace/spi/contract/ProductContract.java</include>
                <include>com/jitrace/spi/contract/package-info.java</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
