<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.kindling</groupId>
    <artifactId>kindling</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>kindling-lab</artifactId>
  <name>Kindling lab</name>
  <description>Deterministic simulation of whole networks, with faults, invariants and scenarios.</description>

  <properties>
    <!-- One JVM with a thread for each core, so that the peer is compiled to machine code only once. -->
    <kindling.forks>1</kindling.forks>
    <kindling.it.forks>1</kindling.it.forks>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-peer</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-tracker</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-shared-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <!-- Huge pages save the stories a tenth of their CPU time. -->
    <profile>
      <id>huge-pages</id>
      <activation>
        <file>
          <exists>/sys/kernel/mm/transparent_hugepage/enabled</exists>
        </file>
      </activation>
      <properties>
        <kindling.linux.jvm>-XX:+UseTransparentHugePages</kindling.linux.jvm>
      </properties>
    </profile>
    <!-- With all seeds the optimising compiler pays off. -->
    <profile>
      <id>processes</id>
      <properties>
        <kindling.test.jit/>
      </properties>
    </profile>
  </profiles>
</project>
