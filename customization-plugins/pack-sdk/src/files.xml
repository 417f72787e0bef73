<?xml version="1.0" encoding="UTF-8"?>
<!-- Packs the two archives from which SdkServlet answers: files.zip is served file by file, template.zip is filled in first. -->
<project default="archives">
  <property name="root" location="../.."/>
  <property name="files" location="target/sdk/files"/>
  <property name="template" location="target/sdk/template"/>
  <property name="archives" location="target/sdk"/>
  <property name="resources" location="target/${classes}/com/jitrace/sdk"/>
  <!-- fixed, so that the same sources give the same checksums -->
  <property name="time" value="2026-11-01T00:00:00"/>

  <filterset id="versions">
    <filter token="jspecify.version" value="${jspecify.version}"/>
    <filter token="junit.version" value="${junit.version}"/>
    <filter token="parsson.version" value="${parsson.version}"/>
    <filter token="assertj.version" value="${assertj.version}"/>
  </filterset>

  <macrodef name="publish">
    <attribute name="module"/>
    <sequential>
      <local name="artifact"/>
      <property name="artifact" value="${files}/maven/com/jitrace/@{module}/${sdk.version}/@{module}-${sdk.version}"/>
      <copy file="src/poms/@{module}.xml" tofile="${artifact}.pom" encoding="UTF-8">
        <filterset refid="versions"/>
        <filterset><filter token="sdk.version" value="${sdk.version}"/></filterset>
      </copy>
      <jar destfile="${artifact}.jar" basedir="../@{module}/target/${classes}" modificationtime="${time}">
        <metainf file="${root}/LICENSE"/>
      </jar>
      <jar destfile="${artifact}-sources.jar" basedir="../@{module}/src/main/java" modificationtime="${time}">
        <metainf file="${root}/LICENSE"/>
      </jar>
    </sequential>
  </macrodef>

  <target name="clean">
    <delete dir="${archives}"/>
  </target>

  <target name="files">
    <publish module="customization-spi"/>
    <publish module="customization-testkit"/>
    <jar destfile="${files}/sign-packs.jar" basedir="target/${classes}" includes="**/*.class" modificationtime="${time}">
      <manifest><attribute name="Main-Class" value="com.jitrace.sdk.SignPacks"/></manifest>
      <metainf file="${root}/LICENSE"/>
    </jar>
    <checksum algorithm="SHA-1" fileext=".sha1"><fileset dir="${files}" includes="**/*.jar,**/*.pom"/></checksum>
    <checksum algorithm="SHA-256" fileext=".sha256"><fileset dir="${files}" includes="**/*.jar,**/*.pom"/></checksum>
    <copy file="${root}/docs/customise/first-pack.md" todir="${files}"/>
  </target>

  <target name="template">
    <copy todir="${template}" encoding="UTF-8">
      <fileset dir="src/template" defaultexcludes="false"/>
      <filterset refid="versions"/>
      <filterset><filter token="sdk.version" value="${sdk.version}"/></filterset>
    </copy>
    <copy todir="${template}">
      <fileset dir="${root}" includes="mvnw,.mvn/jdk.sh,.mvn/wrapper/maven-wrapper.properties"/>
    </copy>
    <!-- a pack needs no database, and has no product to start -->
    <replaceregexp file="${template}/mvnw" match=".*/(database|restart)\.sh.*\n" replace="" flags="g" encoding="UTF-8"/>
  </target>

  <target name="archives" depends="clean,files,template">
    <zip destfile="${archives}/files.zip" basedir="${files}" filesonly="true" modificationtime="${time}"/>
    <zip destfile="${archives}/template.zip" basedir="${template}" filesonly="true" defaultexcludes="false" modificationtime="${time}"/>
    <!-- only what has changed, because a new jar makes Maven compile the modules that use it -->
    <copy todir="${resources}" overwrite="true">
      <fileset dir="${archives}" includes="*.zip"><different targetdir="${resources}"/></fileset>
    </copy>
  </target>
</project>
