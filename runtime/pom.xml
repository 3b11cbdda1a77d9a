<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-runtime-modules</artifactId>
  <packaging>pom</packaging>
  <name>Mobula runtime modules</name>
  <description>What runs programs, in the order of its dependencies. ARCHITECTURE.md says what each module is for.</description>

  <modules>
    <module>bytecode</module>
    <module>migration</module>
    <module>core</module>
    <module>sim</module>
    <module>wire</module>
    <module>store</module>
    <module>control-client</module>
    <module>control</module>
    <module>session</module>
    <module>driver</module>
    <module>cli</module>
    <module>cluster</module>
    <module>kryo</module>
    <module>tests</module>
  </modules>

  <properties>
    <!-- No Javadoc is built, because programs do not use these modules' classes. -->
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <groupId>io.github.ascopes</groupId>
          <artifactId>protobuf-maven-plugin</artifactId>
          <configuration>
            <embedSourcesInClassOutputs>true</embedSourcesInClassOutputs>
            <importPaths>
              <importPath>${project.basedir}/../wire/src/main/protobuf</importPath>
              <importPath>${project.basedir}/../control-client/src/main/protobuf</importPath>
            </importPaths>
          </configuration>
          <executions>
            <execution>
              <goals>
                <goal>generate</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
      </plugins>
    </pluginManagement>
  </build>
</project>
