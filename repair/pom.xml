<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.logdiff</groupId>
    <artifactId>logdiff-parent</artifactId>
    <version>0.9.0</version>
  </parent>
  <artifactId>logdiff-repair</artifactId>
  <name>logdiff repair</name>
  <description>The program logdiff-repair, which changes a cluster</description>

  <properties>
    <logdiff.lib>${project.basedir}/../cli/target/lib</logdiff.lib>
  </properties>

  <dependencies>
    <dependency>
      <!-- The program needs no library that logdiff lacks, so that both share one folder. -->
      <groupId>org.logdiff</groupId>
      <artifactId>logdiff-cli</artifactId>
      <version>${project.version}</version>
    </dependency>
  </dependencies>

  <build>
    <finalName>logdiff-repair</finalName>
    <plugins>
      <plugin>
        <!-- The manifest of logdiff-cli.jar does not name this jar, so logdiff cannot load it. -->
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${logdiff.lib}</outputDirectory>
          <forceCreation>true</forceCreation>
          <archive>
            <manifest>
              <mainClass>org.logdiff.repair.Repair</mainClass>
            </manifest>
            <manifestEntries>
              <Class-Path>logdiff-cli.jar</Class-Path>
              <Enable-Native-Access>ALL-UNNAMED</Enable-Native-Access>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <workingDirectory>${project.basedir}/..</workingDirectory>
        </configuration>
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
          <artifactId>logdiff-cli</artifactId>
          <version>${project.version}</version>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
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
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka_2.13</artifactId>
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
    </profile>
  </profiles>
</project>
