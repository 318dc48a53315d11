<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.logdiff</groupId>
    <artifactId>logdiff-parent</artifactId>
    <version>1.0.0</version>
  </parent>
  <artifactId>logdiff-live</artifactId>
  <name>logdiff live</name>
  <description>Fetches the replicas of a running cluster over Kafka's protocol</description>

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
      <!-- KafkaWire uses its internal classes, which change between releases. -->
      <groupId>org.apache.kafka</groupId>
      <artifactId>kafka-clients</artifactId>
      <version>${kafka.version}</version>
    </dependency>
    <dependency>
      <!-- kafka-clients needs it for OAUTHBEARER with a token endpoint, and does not declare it. -->
      <groupId>org.bitbucket.b_c</groupId>
      <artifactId>jose4j</artifactId>
      <version>${jose4j.version}</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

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
