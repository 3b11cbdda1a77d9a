<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula-ml-modules</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>mobula-data</artifactId>
  <name>Mobula data</name>
  <description>Tables that are read, transformed and written in parallel. It travels with the program, so nodes need no DuckDB.</description>
  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-ml</artifactId>
    </dependency>
    <dependency>
      <groupId>org.duckdb</groupId>
      <artifactId>duckdb_jdbc</artifactId>
      <version>${version.duckdb}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.arrow</groupId>
      <artifactId>arrow-vector</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.arrow</groupId>
      <artifactId>arrow-memory-unsafe</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runtime</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runs</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
