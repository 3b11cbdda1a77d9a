<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula</artifactId>
    <version>${revision}</version>
    <relativePath>../../../pom.xml</relativePath>
  </parent>
  <artifactId>mobula-example-xgboost-sweep</artifactId>
  <name>Mobula example: a sweep of XGBoost</name>
  <description>Searches XGBoost's parameters for handwritten digits with TPE and ASHA, and writes a report.</description>

  <properties>
    <exec.mainClass>io.mobula.examples.xgboost.Main</exec.mainClass>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-xgboost</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runtime</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>
</project>
