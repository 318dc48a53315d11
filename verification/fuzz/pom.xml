<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.logdiff</groupId>
    <artifactId>logdiff-parent</artifactId>
    <version>1.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>logdiff-fuzz</artifactId>
  <name>logdiff fuzzing</name>
  <description>Coverage-guided fuzzing of logdiff's own parsers. Only with -Pfuzz; never shipped</description>

  <dependencies>
    <dependency>
      <groupId>org.logdiff</groupId>
      <artifactId>logdiff-analysis</artifactId>
    </dependency>
    <dependency>
      <groupId>com.code-intelligence</groupId>
      <artifactId>jazzer</artifactId>
      <version>0.30.0</version>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
