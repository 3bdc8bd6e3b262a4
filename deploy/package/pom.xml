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

  <artifactId>kindling-package</artifactId>
  <name>Kindling packages</name>
  <description>An archive and a Debian package of the kindling command. Part of the build with -Prelease only.</description>

  <properties>
    <!-- The installation that all packages contain. -->
    <kindling.home>${project.build.directory}/home</kindling.home>
    <kindling.cli>${project.basedir}/../cli/${kindling.target}</kindling.cli>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Provided, so that the container image contains neither beside the installation. -->
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <!-- For the order of the build. -->
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-cli</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-shared-protocol</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <kindling.packages>${project.build.directory}</kindling.packages>
            <kindling.packages.version>${project.version}</kindling.packages.version>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <dependencies>
          <!-- For Contents.java: the standard texts of licences, and Jackson. -->
          <dependency>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-core-java</artifactId>
            <version>13.5.0</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <id>home</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${kindling.home}"/>
                <delete dir="${project.build.directory}" includes="kindling*" quiet="true"/>
                <!-- Empty, for the container image. -->
                <mkdir dir="${project.build.directory}/image/data"/>
                <mkdir dir="${project.build.outputDirectory}"/>
                <copy todir="${kindling.home}">
                  <fileset dir="${kindling.cli}" includes="kindling.jar,lib/*.jar,lib/*.args"/>
                  <fileset dir="${kindling.root}" includes="LICENSE"/>
                </copy>
                <copy file="NOTICE" todir="${kindling.home}/licenses"/>
                <java sourcefile="${project.basedir}/src/build/java/Contents.java" classpathref="maven.plugin.classpath"
                      fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg file="${kindling.cli}/bom.json"/>
                  <arg file="${kindling.home}"/>
                </java>
                <copy todir="${kindling.home}/share/kindling">
                  <fileset dir="${project.basedir}" includes="monitoring/*"/>
                </copy>
                <copy file="kindling" todir="${kindling.home}/bin"/>
                <copy file="kindling.cmd" todir="${kindling.home}/bin"/>
                <fixcrlf file="${kindling.home}/bin/kindling.cmd" eol="crlf"/>
                <copy file="image/kindling" todir="${project.build.directory}/image/usr/local/bin"/>
                <copy file="image/kindling-keys" todir="${project.build.directory}/image/usr/local/bin"/>
                <mkdir dir="${kindling.home}/share/bash-completion/completions"/>
                <java jar="${kindling.home}/kindling.jar" fork="true" failonerror="true"
                      output="${kindling.home}/share/bash-completion/completions/kindling">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="completion"/>
                </java>
                <java jar="${kindling.home}/kindling.jar" fork="true" failonerror="true">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="man-pages"/>
                  <arg value="--overwrite"/>
                  <arg file="${kindling.home}/share/man/man1"/>
                </java>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <finalName>kindling-${project.version}</finalName>
              <appendAssemblyId>false</appendAssemblyId>
              <attach>false</attach>
              <descriptors>
                <descriptor>archive.xml</descriptor>
              </descriptors>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.vafer</groupId>
        <artifactId>jdeb</artifactId>
        <executions>
          <execution>
            <id>debian</id>
            <phase>package</phase>
            <goals>
              <goal>jdeb</goal>
            </goals>
            <configuration>
              <deb>${project.build.directory}/kindling_[[version]]_all.deb</deb>
              <controlDir>${project.basedir}/debian/control</controlDir>
              <attach>false</attach>
              <verbose>false</verbose>
              <dataSet>
                <data>
                  <type>directory</type>
                  <src>${kindling.home}</src>
                  <includes>kindling.jar,lib/*,licenses/**,sbom.cdx.json</includes>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share/kindling</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${kindling.home}/bin/kindling</src>
                  <dst>/usr/share/kindling/bin/kindling</dst>
                  <mapper>
                    <type>perm</type>
                    <filemode>755</filemode>
                  </mapper>
                </data>
                <data>
                  <type>link</type>
                  <linkName>/usr/bin/kindling</linkName>
                  <linkTarget>../share/kindling/bin/kindling</linkTarget>
                  <symlink>true</symlink>
                </data>
                <data>
                  <type>directory</type>
                  <src>${kindling.home}/share</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/share</prefix>
                  </mapper>
                </data>
                <data>
                  <type>file</type>
                  <src>${kindling.home}/LICENSE</src>
                  <dst>/usr/share/doc/kindling/copyright</dst>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/debian/systemd</src>
                  <mapper>
                    <type>perm</type>
                    <prefix>/usr/lib/systemd/system</prefix>
                  </mapper>
                </data>
                <data>
                  <type>directory</type>
                  <src>${project.basedir}/debian/etc</src>
                  <conffile>true</conffile>
                  <mapper>
                    <type>perm</type>
                    <prefix>/etc/kindling</prefix>
                  </mapper>
                </data>
              </dataSet>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!--
      mvn -Prelease,image package: also a container image, as a file for 'docker load' or 'podman load'. The base is
      fetched from its registry; it needs a shell and Java.
    -->
    <profile>
      <id>image</id>
      <properties>
        <kindling.image.base>eclipse-temurin:25-jre</kindling.image.base>
      </properties>
      <build>
        <plugins>
          <plugin>
            <groupId>com.google.cloud.tools</groupId>
            <artifactId>jib-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>image</id>
                <phase>package</phase>
                <goals>
                  <goal>buildTar</goal>
                </goals>
                <configuration>
                  <from>
                    <image>${kindling.image.base}</image>
                  </from>
                  <to>
                    <image>kindling:${project.version}</image>
                    <tags>
                      <tag>latest</tag>
                    </tags>
                  </to>
                  <outputPaths>
                    <tar>${project.build.directory}/kindling-${project.version}-image.tar</tar>
                  </outputPaths>
                  <extraDirectories>
                    <paths>
                      <path>
                        <from>${kindling.home}</from>
                        <into>/opt/kindling</into>
                        <excludes>
                          <exclude>share/**</exclude>
                          <exclude>bin/*.cmd</exclude>
                        </excludes>
                      </path>
                      <path>
                        <from>${project.build.directory}/image</from>
                        <into>/</into>
                      </path>
                    </paths>
                    <permissions>
                      <permission>
                        <file>/opt/kindling/bin/kindling</file>
                        <mode>755</mode>
                      </permission>
                      <permission>
                        <file>/usr/local/bin/kindling*</file>
                        <mode>755</mode>
                      </permission>
                      <!--
                        A new volume takes over the permissions and the owner, root. The user below must be able to create
                        a directory in it, because a peer needs one that is its own.
                      -->
                      <permission>
                        <file>/data</file>
                        <mode>777</mode>
                      </permission>
                    </permissions>
                  </extraDirectories>
                  <container>
                    <entrypoint>/opt/kindling/bin/kindling</entrypoint>
                    <user>10001:10001</user>
                    <environment>
                      <!-- The default data directory is on the volume too. -->
                      <XDG_DATA_HOME>/data</XDG_DATA_HOME>
                    </environment>
                    <workingDirectory>/data</workingDirectory>
                    <volumes>
                      <volume>/data</volume>
                    </volumes>
                    <creationTime>${project.build.outputTimestamp}</creationTime>
                    <filesModificationTime>${project.build.outputTimestamp}</filesModificationTime>
                  </container>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
