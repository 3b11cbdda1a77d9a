<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mobula-signatures</artifactId>
  <name>Mobula signature check</name>
  <description>Checks that the artifacts that programs use still have the signatures that the manual documents.</description>

  <properties>
    <!-- Not installed: nothing depends on it. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-ml</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-s3</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-xgboost</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-djl</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-data</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
