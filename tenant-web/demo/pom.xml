<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>application</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>tenant-demo</artifactId>
  <name>Demo</name>
  <description>The demo's data and its tour: a library in the WAR, which does nothing without JITRACE_DEMO</description>
  <dependencies>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-web</artifactId><version>${project.version}</version><classifier>classes</classifier><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-domain</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>chain-ejb</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>customization-spi</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.eclipse.microprofile</groupId><artifactId>microprofile</artifactId><type>pom</type><scope>provided</scope></dependency>
    <dependency><groupId>org.hibernate.orm</groupId><artifactId>hibernate-core</artifactId><scope>provided</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-web</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>tenant-domain</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.mysql</groupId><artifactId>mysql-connector-j</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>house-rules</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.parsson</groupId><artifactId>parsson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.expressly</groupId><artifactId>expressly</artifactId><scope>test</scope></dependency>
    <!-- what the domain's TestApplication runs on -->
    <dependency><groupId>com.jitrace</groupId><artifactId>sql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>connectors-pack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>food-pack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>luxury-pack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>parts-pack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>pharma-pack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>wine-pack</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>chain-ejb</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>launcher</artifactId><scope>test</scope>
      <exclusions><exclusion><groupId>fish.payara.extras</groupId><artifactId>payara-micro</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.flywaydb</groupId><artifactId>flyway-mysql</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.weld.se</groupId><artifactId>weld-se-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jboss.narayana.jta</groupId><artifactId>narayana-jta</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.jaxb</groupId><artifactId>jaxb-runtime</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse</groupId><artifactId>yasson</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.angus</groupId><artifactId>angus-mail</artifactId><scope>test</scope></dependency>
    <!-- filters, servlets and REST resources on top of it -->
    <dependency><groupId>org.hibernate.validator</groupId><artifactId>hibernate-validator</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.eclipse.jetty.ee11</groupId><artifactId>jetty-ee11-servlet</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.jersey.containers</groupId><artifactId>jersey-container-servlet</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.jersey.inject</groupId><artifactId>jersey-hk2</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.jersey.ext.cdi</groupId><artifactId>jersey-cdi1x</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.glassfish.jersey.media</groupId><artifactId>jersey-media-json-processing</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>battery-pack</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>tenant-demo</finalName>
    <plugins>
      <plugin>
        <groupId>gg.jte</groupId>
        <artifactId>jte-maven-plugin</artifactId>
        <version>${jte.version}</version>
        <executions><execution><phase>generate-sources</phase><goals><goal>generate</goal></goals></execution></executions>
        <configuration>
          <sourceDirectory>${project.basedir}/src/main/jte</sourceDirectory>
          <contentType>Html</contentType>
          <trimControlStructures>true</trimControlStructures>
        </configuration>
      </plugin>
      <plugin>
        <!-- jte writes its sources in each build. They get the times of their templates, or Maven would compile the whole module each time. -->
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>times-of-templates</id>
            <phase>${withoutTests}process-sources</phase>
            <goals><goal>run</goal></goals>
            <configuration>
              <target>
                <touch>
                  <fileset dir="src/main/jte"/>
                  <globmapper from="*.jte" to="${project.build.directory}/generated-sources/jte/gg/jte/generated/precompiled/Jte*Generated.java"/>
                </touch>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><argLine>${its.jvm} -Xmx1g -Djava.awt.headless=true</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
