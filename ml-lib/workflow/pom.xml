<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula-ml-modules</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-workflow</artifactId>
  <name>Mobula workflows</name>
  <description>Durable workflows in Java, with commands, HTTP steps, artifacts and assets.</description>

  <properties>
    <surefire.forks>2</surefire.forks>
    <test-jar.phase>package</test-jar.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runs</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-yaml</artifactId>
    </dependency>
    <dependency>
      <!-- Only the commands use it, and the tool brings it. -->
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-cluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runs</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-cli</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
