<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>archive</id>
  <formats><format>tar.gz</format></formats>
  <fileSets>
    <!-- folders with an entry of their own have these rights, whatever the umask of the person who unpacks -->
    <fileSet><directory>src/archive</directory><outputDirectory>/</outputDirectory><excludes><exclude>*/**</exclude></excludes><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>src/archive</directory><outputDirectory>packs</outputDirectory><excludes><exclude>*/**</exclude></excludes><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>src/archive/bin</directory><outputDirectory>bin</outputDirectory><fileMode>0755</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>src/archive/etc</directory><outputDirectory>etc</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet>
      <directory>src/archive</directory><outputDirectory>.</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <includes><include>README.md</include><include>Containerfile</include></includes>
    </fileSet>
    <fileSet>
      <directory>src/archive</directory><outputDirectory>.</outputDirectory><filtered>true</filtered><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <includes><include>VERSION</include></includes>
    </fileSet>
    <fileSet><directory>../launcher/src/main/resources/com/jitrace/launcher/settings</directory><outputDirectory>etc</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet><directory>../micro/target/jitrace</directory><outputDirectory>app</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <!-- the class path of chain.jar begins with lib/ -->
    <fileSet><directory>target/libraries/lib</directory><outputDirectory>lib</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode></fileSet>
    <fileSet>
      <directory>../../chain-ejb/target</directory><outputDirectory>.</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <includes><include>chain.jar</include></includes>
    </fileSet>
    <fileSet>
      <directory>../../customization-plugins/shipped-packs/target/packs</directory><outputDirectory>packs</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <includes><include>*-pack.jar</include></includes>
    </fileSet>
    <fileSet>
      <directory>../..</directory><outputDirectory>.</outputDirectory><fileMode>0644</fileMode><directoryMode>0755</directoryMode>
      <includes><include>LICENSE</include><include>THIRD-PARTY.md</include><include>CHANGELOG.md</include><include>CONTRIBUTING.md</include><include>docs/**</include></includes>
    </fileSet>
  </fileSets>
</assembly>
