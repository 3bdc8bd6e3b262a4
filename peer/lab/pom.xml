<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.kindling</groupId>
    <artifactId>kindling</artifactId>
    <version>1.0.0</version>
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
    <!-- With all seeds the optimising compiler pays off. Its budgets are those of decision 19. With the default
         young generation, the collector would stop all simulations for a sixteenth of the time. -->
    <profile>
      <id>processes</id>
      <properties>
        <kindling.test.jit>-XX:MaxInlineLevel=6 -XX:FreqInlineSize=80 -XX:InlineSmallCode=800 -XX:LoopOptsCount=5 -Xmn1g</kindling.test.jit>
      </properties>
    </profile>
    <!-- For .ci/run, which runs these tests in a second build beside the first. -->
    <profile>
      <id>lab-apart</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
  </profiles>
</project>
