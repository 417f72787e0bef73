<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>customization-plugins</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>battery-pack</artifactId>
  <name>Battery pack</name>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-spi</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>house-rules</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>battery-pack</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><archive><manifestEntries>
          <JiTrace-Pack-Id>battery</JiTrace-Pack-Id>
          <JiTrace-Spi-Version>3</JiTrace-Spi-Version>
        </manifestEntries></archive></configuration>
      </plugin>
    </plugins>
  </build>
</project>
