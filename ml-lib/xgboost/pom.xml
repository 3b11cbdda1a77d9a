<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula-ml-modules</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-xgboost</artifactId>
  <name>Mobula XGBoost</name>
  <description>Trains XGBoost models on several workers and in sweeps. It travels with the program, so nodes need no XGBoost.</description>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-ml</artifactId>
    </dependency>
    <dependency>
      <!-- Current releases exist only for Scala 2.12. Their Java classes need no Scala. -->
      <groupId>ml.dmlc</groupId>
      <artifactId>xgboost4j_2.12</artifactId>
      <version>${version.xgboost}</version>
      <exclusions>
        <exclusion>
          <groupId>org.scala-lang</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>org.scala-lang.modules</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-cluster</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>
</project>
