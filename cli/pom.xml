<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.logdiff</groupId>
    <artifactId>logdiff-parent</artifactId>
    <version>1.0.0</version>
  </parent>
  <artifactId>logdiff-cli</artifactId>
  <name>logdiff cli</name>
  <description>The program logdiff</description>

  <properties>
    <logdiff.lib>${project.basedir}/target/lib</logdiff.lib>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <!-- As slf4j-nop. Not for all modules: Kafka's brokers in the tests log through 1.7. -->
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>org.logdiff</groupId>
      <artifactId>logdiff-analysis</artifactId>
    </dependency>
    <dependency>
      <groupId>org.logdiff</groupId>
      <artifactId>logdiff-format</artifactId>
    </dependency>
    <dependency>
      <groupId>org.logdiff</groupId>
      <artifactId>logdiff-live</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jline</groupId>
      <artifactId>jline-terminal</artifactId>
    </dependency>
    <dependency>
      <groupId>me.tongfei</groupId>
      <artifactId>progressbar</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>com.networknt</groupId>
      <artifactId>json-schema-validator</artifactId>
      <exclusions>
        <!-- Schemas are JSON here. -->
        <exclusion>
          <groupId>tools.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-yaml</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <!-- The validator logs; nobody reads it. -->
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-nop</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
    </dependency>
    <dependency>
      <groupId>org.dhatim</groupId>
      <artifactId>fastexcel-reader</artifactId>
    </dependency>
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
    </dependency>
    <dependency>
      <groupId>at.yawk.lz4</groupId>
      <artifactId>lz4-java</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <!-- These three are last on the class path, and their versions are set here: Kafka's brokers in
         the other modules' tests have a protobuf-java of their own. -->
    <dependency>
      <groupId>org.apache.avro</groupId>
      <artifactId>avro</artifactId>
      <version>1.12.2</version>
    </dependency>
    <dependency>
      <groupId>com.google.protobuf</groupId>
      <artifactId>protobuf-java</artifactId>
      <version>4.37.1</version>
    </dependency>
    <dependency>
      <groupId>com.squareup.wire</groupId>
      <artifactId>wire-schema-jvm</artifactId>
      <version>7.2.2</version>
      <exclusions>
        <!-- Only its parser is used, and these serve its code generators. -->
        <exclusion>
          <groupId>com.google.guava</groupId>
          <artifactId>guava</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.palantir.javapoet</groupId>
          <artifactId>javapoet</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.squareup</groupId>
          <artifactId>kotlinpoet-jvm</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.jetbrains</groupId>
          <artifactId>annotations</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <!-- What "logdiff explain" shows is what the documentation says. -->
      <resource>
        <directory>${project.basedir}/../docs/findings</directory>
        <targetPath>org/logdiff/cli/page</targetPath>
        <excludes>
          <exclude>README.md</exclude>
        </excludes>
      </resource>
      <resource>
        <directory>${project.basedir}/../docs/schema</directory>
        <targetPath>org/logdiff/cli/schema</targetPath>
      </resource>
    </resources>
    <!-- Without a version: bin/logdiff need not search for it. -->
    <finalName>logdiff-cli</finalName>
    <plugins>
      <plugin>
        <!-- Which commit this is. Asks git itself: it knows work trees; without it the build is "unknown". -->
        <groupId>org.apache.maven.plugins</groupId>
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
                <exec executable="git" dir="${project.basedir}" outputproperty="commit" errorproperty="ignored" failonerror="false" failifexecutionfails="false" logError="false">
                  <arg line="describe --always --dirty --abbrev=12"/>
                </exec>
                <property name="commit" value=""/>
                <exec executable="git" dir="${project.basedir}" outputproperty="tag" errorproperty="ignored" failonerror="false" failifexecutionfails="false" logError="false">
                  <arg line="describe --tags --dirty --match v${project.version}"/>
                </exec>
                <property name="tag" value=""/>
                <echo file="${project.build.outputDirectory}/org/logdiff/cli/build.properties">version=${project.version}
build=${commit}
tag=${tag}
</echo>
                <!-- Else the jars of an earlier version, ours or a library's, would be packed, and loaded by lib/*.
                     logdiff-repair.jar goes too, because it may not fit the new classes. Its launcher builds it again. -->
                <pathconvert property="libraries" refid="maven.runtime.classpath" pathsep=",">
                  <flattenmapper/>
                </pathconvert>
                <delete>
                  <fileset dir="${logdiff.lib}" includes="*.jar" excludes="logdiff-cli.jar,logdiff-*-${project.version}.jar,${libraries}" erroronmissingdir="false"/>
                </delete>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <!-- One folder with everything to run: bin/logdiff starts lib/logdiff-cli.jar, whose manifest names the rest. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${logdiff.lib}</outputDirectory>
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>org.logdiff.cli.Main</mainClass>
              <addClasspath>true</addClasspath>
            </manifest>
            <manifestEntries>
              <!-- The codecs are native; the JVM warns without this. -->
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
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
              <outputDirectory>${logdiff.lib}</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <overWriteSnapshots>true</overWriteSnapshots>
            </configuration>
          </execution>
          <execution>
            <!-- Else the codecs unpack these to /tmp, which may be noexec, read-only or tiny. -->
            <id>native</id>
            <phase>package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>zstd-jni,lz4-java,snappy-java</includeArtifactIds>
              <includes>**/?inux/amd64/*.so,**/?inux/x86_64/*.so,**/?inux/aarch64/*.so</includes>
              <outputDirectory>${logdiff.lib}/native</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <fileMappers>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>.*inux/</pattern>
                  <replacement>linux-</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                <org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
                  <pattern>amd64</pattern>
                  <replacement>x86_64</replacement>
                </org.codehaus.plexus.components.io.filemappers.RegExpFileMapper>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Transcripts name the samples as a user in the checkout would. -->
          <workingDirectory>${project.basedir}/..</workingDirectory>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <workingDirectory>${project.basedir}/..</workingDirectory>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Not where only the program is built: Maven would fetch and build these even with tests skipped. -->
      <id>tests</id>
      <activation>
        <property>
          <name>!logdiff.program</name>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>org.logdiff</groupId>
          <artifactId>logdiff-samples</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.logdiff</groupId>
          <artifactId>logdiff-brokers</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <!-- Its dump tool is what our output is compared with. -->
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka_2.13</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-tools</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <!-- The tests of logdiff-repair use the same fixtures. -->
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <goals>
                  <goal>test-jar</goal>
                </goals>
                <configuration>
                  <outputDirectory>${project.build.directory}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
