<?xml version="1.0" encoding="UTF-8"?>
<!-- Jib's settings for the image. bin/build-image fills the folder rootfs beside a copy of this file. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.logdiff</groupId>
  <artifactId>logdiff-image</artifactId>
  <version>1</version>

  <build>
    <plugins>
      <plugin>
        <groupId>com.google.cloud.tools</groupId>
        <artifactId>jib-maven-plugin</artifactId>
        <version>3.5.4</version>
        <configuration>
          <from>
            <image>eclipse-temurin:25-jre-noble</image>
          </from>
          <extraDirectories>
            <paths>
              <path>rootfs</path>
            </paths>
            <permissions>
              <permission>
                <file>/{usr/local,opt/logdiff,opt/logdiff/runtime}/bin/*</file>
                <mode>755</mode>
              </permission>
              <permission>
                <file>/opt/logdiff/runtime/lib/jspawnhelper</file>
                <mode>755</mode>
              </permission>
            </permissions>
          </extraDirectories>
          <container>
            <entrypoint>/usr/local/bin/logdiff</entrypoint>
            <args>
              <arg>--help</arg>
            </args>
            <!-- Kubernetes can verify runAsNonRoot only for a numeric user. -->
            <user>10001:10001</user>
            <environment>
              <!-- The root file system is meant to be read-only, so the launcher writes no class cache. -->
              <LOGDIFF_ARCHIVE>off</LOGDIFF_ARCHIVE>
            </environment>
            <ports>
              <port>9404</port>
            </ports>
          </container>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
