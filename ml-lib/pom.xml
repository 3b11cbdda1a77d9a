<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-ml-modules</artifactId>
  <packaging>pom</packaging>
  <name>Mobula library modules</name>
  <description>The libraries on top of tasks, actors and objects, in the order of their dependencies. They compile against the API, and not against the runtime.</description>

  <modules>
    <module>json</module>
    <module>yaml</module>
    <module>runs</module>
    <module>workflow</module>
    <module>triggers</module>
    <module>tune</module>
    <module>train</module>
    <module>serve</module>
    <module>python</module>
    <module>workflow-files</module>
    <module>workflow-ml</module>
    <module>all</module>
    <module>testkit</module>
    <module>spring</module>
    <module>s3</module>
    <module>xgboost</module>
    <module>djl</module>
    <module>onnx</module>
    <module>data</module>
  </modules>

  <properties>
    <nullaway.flags>${nullaway.on}</nullaway.flags>
  </properties>
</project>
