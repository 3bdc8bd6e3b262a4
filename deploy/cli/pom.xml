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

  <artifactId>kindling-cli</artifactId>
  <name>Kindling command line</name>
  <description>The kindling command: every way to run a tracker, a peer, the demo and the lab.</description>

  <properties>
    <kindling.forks>2</kindling.forks>
    <kindling.it.forks>${kindling.it.forks.alone}</kindling.it.forks>
    <!-- The time of the entries in repacked jars. ZIP stores local times, so only this form is equal in all zones. -->
    <kindling.repacked.time>01/01/2025 12:00 PM</kindling.repacked.time>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-peer</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-localnet</artifactId>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-bench</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <!-- Loaded only by 'kindling tracker' with the option cluster. -->
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <scope>runtime</scope>
    </dependency>
    <!-- First on the class path, because only this jar of the provider is unsigned and fits into a class archive. -->
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <classifier>linux-x86_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <!-- Native code for further systems. The class CorrettoLibrary chooses among the jars of the provider. -->
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <version>${accp.version}</version>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <version>${accp.version}</version>
      <classifier>osx-x86_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>software.amazon.cryptools</groupId>
      <artifactId>AmazonCorrettoCryptoProvider</artifactId>
      <version>${accp.version}</version>
      <classifier>osx-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.netty</groupId>
      <artifactId>netty-transport-native-epoll</artifactId>
      <classifier>linux-aarch_64</classifier>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>ch.qos.logback</groupId>
      <artifactId>logback-classic</artifactId>
    </dependency>
    <dependency>
      <!-- Reads .xlsx; brings Commons Compress, with which a workbook is measured first. -->
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>io.nayuki</groupId>
      <artifactId>qrcodegen</artifactId>
    </dependency>
    <dependency>
      <groupId>org.yaml</groupId>
      <artifactId>snakeyaml</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <!-- Annotations used by Vert.x; without them javac prints a warning for each. -->
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-codegen-json</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>com.google.jimfs</groupId>
      <artifactId>jimfs</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer-junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.tngtech.archunit</groupId>
      <artifactId>archunit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>com.microsoft.playwright</groupId>
      <artifactId>playwright</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-peer-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.kindling</groupId>
      <artifactId>kindling-tracker</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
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
    <finalName>kindling</finalName>
    <plugins>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <kindling.jar>${project.build.directory}/kindling.jar</kindling.jar>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- The manifest of kindling.jar names the main class and every jar in lib/, in order. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <mainClass>org.kindling.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
              <classpathPrefix>lib/</classpathPrefix>
              <useUniqueVersions>false</useUniqueVersions>
            </manifest>
            <manifestEntries>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>lib</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!--
        Removes the signatures of these jars. Rationale: a JVM that loads one class of a signed jar reads and keeps the
        digests of all its classes, fifty thousand strings per process, and cannot map its classes from the launcher's CDS
        archive. The signatures serve JVMs that require them of installed cipher providers; Kindling installs none.
        The JVM also keeps the directory of each jar in its heap, so the providers in Bouncy Castle are left out. Decision
        19 has the gains.
      -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>unsigned</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="unsigned">
                  <attribute name="jar"/>
                  <attribute name="as"/>
                  <attribute name="without" default=""/>
                  <sequential>
                    <jar destfile="${project.build.directory}/lib/@{as}.jar" modificationtime="${kindling.repacked.time}">
                      <manifest>
                        <attribute name="Multi-Release" value="true"/>
                      </manifest>
                      <zipfileset src="@{jar}" excludes="META-INF/*.SF,META-INF/*.RSA,@{without}"/>
                    </jar>
                  </sequential>
                </macrodef>
                <unsigned jar="${org.bouncycastle:bcprov-jdk18on:jar}" as="bcprov-jdk18on-${bouncycastle.version}" without="**/jcajce/provider/**,**/jce/provider/**,**/pqc/**,META-INF/services/**"/>
                <unsigned jar="${org.bouncycastle:bcpkix-jdk18on:jar}" as="bcpkix-jdk18on-${bouncycastle.version}"/>
                <unsigned jar="${org.bouncycastle:bcutil-jdk18on:jar}" as="bcutil-jdk18on-${bouncycastle.version}"/>
                <unsigned jar="${org.eclipse.collections:eclipse-collections:jar}" as="eclipse-collections-${eclipse-collections.version}"/>
                <unsigned jar="${org.eclipse.collections:eclipse-collections-api:jar}" as="eclipse-collections-api-${eclipse-collections.version}"/>
                <unsigned jar="${software.amazon.cryptools:AmazonCorrettoCryptoProvider:jar:linux-x86_64}" as="AmazonCorrettoCryptoProvider-${accp.version}-linux-x86_64"/>
              </target>
            </configuration>
          </execution>
          <!-- Hazelcast bundles these parts of Jackson and never calls them; docs/SECURITY.md names their advisories. -->
          <execution>
            <id>hazelcast</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="hazelcast.jar" value="${project.build.directory}/lib/hazelcast-${hazelcast.version}.jar"/>
                <delete file="${hazelcast.jar}"/>
                <zip destfile="${hazelcast.jar}" level="1" modificationtime="${kindling.repacked.time}">
                  <zipfileset src="${com.hazelcast:hazelcast:jar}">
                    <exclude name="**/jackson/databind/**"/>
                    <exclude name="**/fasterxml/jackson/core/**"/>
                    <exclude name="META-INF/maven/*/jackson-databind/**"/>
                    <exclude name="META-INF/*/*fasterxml.jackson.core*/**"/>
                    <exclude name="META-INF/services/*.jackson.databind.*"/>
                  </zipfileset>
                </zip>
              </target>
            </configuration>
          </execution>
          <!-- No jar of an earlier build may get into a package. -->
          <execution>
            <id>empty-lib</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/lib"/>
              </target>
            </configuration>
          </execution>
          <!-- The script that CompletionCommand prints. -->
          <execution>
            <id>completion</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="completion.script" value="${project.build.outputDirectory}/org/kindling/cli/completion.bash"/>
                <delete file="${completion.script}"/>
                <java classname="org.kindling.cli.Main" classpathref="maven.runtime.classpath" fork="true" failonerror="true"
                      dir="${project.build.directory}" logError="true"
                      output="${project.build.directory}/completion.bash">
                  <jvmarg value="-XX:TieredStopAtLevel=1"/>
                  <arg value="completion"/>
                </java>
                <fixcrlf file="${project.build.directory}/completion.bash" eol="lf" encoding="UTF-8"/>
                <move file="${project.build.directory}/completion.bash" tofile="${completion.script}"/>
              </target>
            </configuration>
          </execution>
          <!-- The JVM options, where the launchers can read them. -->
          <execution>
            <id>arguments</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/lib" overwrite="true">
                  <fileset dir="${project.basedir}/../localnet/src/main/resources/org/kindling/localnet/process" includes="*.args"/>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- In a clone, Git names the commit. Its date stands for that of the build, which so stays reproducible. -->
    <profile>
      <id>commit</id>
      <activation>
        <file>
          <exists>${basedir}/../../.git</exists>
        </file>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <executions>
              <execution>
                <id>commit</id>
                <phase>process-resources</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <property name="build.file" value="${project.build.outputDirectory}/META-INF/kindling-build.properties"/>
                    <exec executable="git" dir="${project.basedir}" output="${build.file}" logError="true" failifexecutionfails="false">
                      <arg line="log -1 --no-show-signature --format=commit=%H%ndate=%cs"/>
                    </exec>
                    <exec executable="git" dir="${project.basedir}" outputproperty="build.changes" logError="true" failifexecutionfails="false">
                      <arg line="--no-optional-locks status --porcelain --untracked-files=no"/>
                    </exec>
                    <condition property="build.modified">
                      <and>
                        <isset property="build.changes"/>
                        <length string="${build.changes}" when="greater" length="0"/>
                      </and>
                    </condition>
                    <echo xmlns:if="ant:if" if:set="build.modified" file="${build.file}" append="true" message="modified=true"/>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- The libraries and their licences, from which deploy/package makes the SBOM. -->
    <profile>
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.cyclonedx</groupId>
            <artifactId>cyclonedx-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>sbom</id>
                <phase>package</phase>
                <goals>
                  <goal>makeBom</goal>
                </goals>
                <configuration>
                  <projectType>application</projectType>
                  <outputFormat>json</outputFormat>
                  <includeProvidedScope>false</includeProvidedScope>
                  <skipAttach>true</skipAttach>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <!-- mvn -Pui: the tests tagged ui, which drive Debian's chromium. -->
    <profile>
      <id>ui</id>
      <!-- Running peers and browsers use CPU time while they wait, so a longer queue makes every test dearer. -->
      <properties>
        <kindling.it.forks>3</kindling.it.forks>
      </properties>
      <dependencies>
        <dependency>
          <groupId>com.microsoft.playwright</groupId>
          <artifactId>driver-bundle</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.deque.html.axe-core</groupId>
          <artifactId>playwright</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
