<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>com.jitrace</groupId><artifactId>jitrace</artifactId><version>0.6.0-SNAPSHOT</version></parent>
  <artifactId>chain-ejb</artifactId>
  <packaging>ejb</packaging>
  <name>Core chain</name>
  <description>Receives signed statements, agrees on them, forms blocks, writes them, syncs every node; anybody can check it</description>
  <dependencies>
    <dependency><groupId>jakarta.platform</groupId><artifactId>jakarta.jakartaee-api</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcprov-jdk18on</artifactId></dependency>
    <dependency><groupId>software.amazon.cryptools</groupId><artifactId>AmazonCorrettoCryptoProvider</artifactId><classifier>linux-x86_64</classifier></dependency>
    <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk14</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>com.jitrace</groupId><artifactId>house-rules</artifactId><scope>test</scope></dependency>
  </dependencies>
  <build>
    <finalName>chain-ejb</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><forkCount>${forks}</forkCount></configuration>
      </plugin>
      <!-- Tests that keep every core busy would delay Raft's elections, so they run first, and those with real nodes afterwards. -->
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration><forkCount>${forks}</forkCount><runOrder>alphabetical</runOrder></configuration>
        <executions>
          <execution>
            <!-- the parent's execution; its execution "results" judges both -->
            <id>default</id>
            <configuration><excludedGroups>!computing</excludedGroups></configuration>
          </execution>
          <execution>
            <id>real-nodes</id>
            <phase>${withoutTests}integration-test</phase>
            <goals><goal>integration-test</goal></goals>
            <configuration>
              <excludedGroups>computing</excludedGroups>
              <argLine>${shortLived} -Xmx1g -Djava.awt.headless=true</argLine>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/chain.jar: the same classes with a Class-Path to target/lib, so that a node runs without a server -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>alone</id>
            <phase>package</phase>
            <goals><goal>jar</goal></goals>
            <configuration>
              <classifier>alone</classifier>
              <archive><manifest><mainClass>com.jitrace.chain.cli.Main</mainClass><addClasspath>true</addClasspath><classpathPrefix>lib/</classpathPrefix></manifest>
                <!-- for RocksDB; newer JDKs warn at each command otherwise -->
                <manifestEntries><Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access></manifestEntries></archive>
            </configuration>
          </execution>
          <execution>
            <!-- a chain that lives in a test of the application -->
            <id>in-a-test</id>
            <phase>${withoutTests}package</phase><goals><goal>test-jar</goal></goals>
            <configuration>
              <includes>
                <include>com/jitrace/chain/node/DirectOrdering.class</include>
                <include>com/jitrace/chain/node/MemoryBlocks.class</include>
                <include>com/jitrace/chain/node/SteppedNode.class</include>
              </includes>
              <!-- the EJB plugin writes it in each build, and a new jar makes Maven compile the modules that use it -->
              <archive><addMavenDescriptor>false</addMavenDescriptor></archive>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- target/jitrace-checker.jar: what checking needs, in one file without RocksDB and Ratis -->
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <version>3.6.2</version>
        <executions>
          <execution>
            <id>checker</id>
            <goals><goal>shade</goal></goals>
            <configuration>
              <outputFile>${project.build.directory}/jitrace-checker.jar</outputFile>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <artifactSet><includes><include>org.bouncycastle:*</include><include>software.amazon.cryptools:*</include><include>info.picocli:*</include></includes></artifactSet>
              <filters>
                <filter>
                  <artifact>com.jitrace:*</artifact>
                  <excludes><exclude>META-INF/**</exclude><exclude>**/adapter/**</exclude><exclude>**/wiring/**</exclude><exclude>**/tls/**</exclude></excludes>
                </filter>
                <filter>
                  <!-- Ed25519 and what it uses -->
                  <artifact>org.bouncycastle:*</artifact>
                  <includes>
                    <include>META-INF/LICENSE*</include>
                    <include>org/bouncycastle/math/ec/rfc*/*</include>
                    <include>org/bouncycastle/math/raw/*</include>
                    <include>org/bouncycastle/asn1/*</include>
                    <include>org/bouncycastle/asn1/x9/X9*</include>
                    <include>org/bouncycastle/crypto/*</include>
                    <include>org/bouncycastle/crypto/digests/*</include>
                    <include>org/bouncycastle/crypto/params/D*</include>
                    <include>org/bouncycastle/util/*</include>
                    <include>org/bouncycastle/util/encoders/*</include>
                  </includes>
                </filter>
                <filter><artifact>software.amazon.cryptools:*</artifact><includes><include>com/**</include></includes></filter>
                <filter><artifact>info.picocli:*</artifact><includes><include>picocli/CommandLine*</include></includes></filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <mainClass>com.jitrace.chain.cli.Checker</mainClass>
                  <manifestEntries><Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access></manifestEntries>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../LICENSE</file>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals><goal>copy-dependencies</goal></goals>
            <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
          </execution>
          <execution>
            <id>chain.jar</id>
            <phase>package</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>${project.groupId}</groupId><artifactId>${project.artifactId}</artifactId><version>${project.version}</version><classifier>alone</classifier><destFileName>chain.jar</destFileName></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- ./mvnw -Pbench verify -pl chain-ejb -am: one node on this machine, beside the machine's own limits; -Dbench="100 1 latency" for some parts -->
      <id>bench</id>
      <properties><bench/></properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>bench</id>
                <phase>verify</phase>
                <goals><goal>exec</goal></goals>
                <configuration>
                  <executable>${java.home}/bin/java</executable>
                  <classpathScope>test</classpathScope>
                  <commandlineArgs>-Xmx1g -Djava.util.concurrent.ForkJoinPool.common.parallelism=2 -cp %classpath com.jitrace.chain.bench.Benchmark ${project.build.directory}/bench ${bench}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
