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

  <artifactId>kindling-web</artifactId>
  <name>Kindling for browsers</name>
  <description>The JavaScript package and the wallet page.</description>

  <dependencies>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-shared-protocol</artifactId>
    </dependency>
    <!-- The same versions stand in WalletFiles and in package.json. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>tweetnacl</artifactId>
      <version>0.14.5</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>js-sha256</artifactId>
      <version>0.11.1</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>qr-creator</artifactId>
      <version>1.0.0</version>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-shared-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
