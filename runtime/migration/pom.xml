<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula-runtime-modules</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-migration</artifactId>
  <name>Mobula migration</name>
  <description>Turns the stored data of earlier releases into today's format. It is found as a service, and no module compiles against it.</description>

  <properties>
    <nullaway.flags>${nullaway.on}</nullaway.flags>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-api</artifactId>
    </dependency>
  </dependencies>
</project>
