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

  <artifactId>kindling-shared-protocol</artifactId>
  <name>Kindling shared protocol</name>
  <description>Types, encodings and signatures of messages and the ledger.</description>

  <properties>
    <!-- No other module is built meanwhile. -->
    <kindling.forks>2</kindling.forks>
    <!-- The generated messages have these warnings. Error Prone still finds a missing break in the other code. -->
    <kindling.lint.without>,-serial,-fallthrough</kindling.lint.without>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcprov-jdk18on</artifactId>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
    </dependency>
    <dependency>
      <!-- Streaming JSON for announces, without data binding. -->
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>io.github.ascopes</groupId>
        <artifactId>protobuf-maven-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>generate</goal>
            </goals>
          </execution>
          <!-- Read by SchemaOutlines; it must describe all files, not only changed ones. -->
          <execution>
            <id>descriptor-set</id>
            <goals>
              <goal>generate</goal>
            </goals>
            <configuration>
              <javaEnabled>false</javaEnabled>
              <failOnMissingTargets>false</failOnMissingTargets>
              <outputDescriptorFile>${project.build.outputDirectory}/org/kindling/protocol/schema.desc</outputDescriptorFile>
              <incrementalCompilation>false</incrementalCompilation>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- Fixtures for the tests of later modules. A build without tests needs the jar too, and gets an empty one. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <skip>false</skip>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- The verification of proofs and certificates, with its own tests. -->
    <profile>
      <id>mutation</id>
      <properties>
        <targetClasses>*.protocol.proof.*,*.ledger.LightClient,*.ledger.Certificate,*.ledger.Electorate,*.ledger.Validators,*.ledger.Recovery,*.crypto.TreeProofs</targetClasses>
        <targetTests>*.protocol.proof.*Test,*.ledger.LightClientTest,*.ledger.CertificateTest,*.ledger.RecoveryTest,*.crypto.Merkle*Test,*.crypto.MountainRangeTest</targetTests>
        <excludedTestClasses>*FuzzTest</excludedTestClasses>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
