<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>mobula-runtime-modules</artifactId>
  <packaging>pom</packaging>
  <name>Mobula runtime modules</name>
  <description>What runs programs, in the order of its dependencies. ARCHITECTURE.md says what each module is for.</description>

  <modules>
    <module>bytecode</module>
    <module>core</module>
    <module>sim</module>
    <module>wire</module>
    <module>store</module>
    <module>control</module>
    <module>session</module>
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
              <importPath>${project.basedir}/../control/src/main/protobuf</importPath>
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

  <profiles>
    <profile>
      <!-- Builds the runtime only for the tests of the modules above it. -->
      <id>untested-runtime</id>
      <properties>
        <skipTests>true</skipTests>
      </properties>
    </profile>
    <profile>
      <!-- Moves the simulations and the search for races into an execution of their own. -->
      <id>searches</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <executions>
              <execution>
                <id>default-test</id>
                <configuration>
                  <excludes>
                    <exclude>**/*RaceTest.java</exclude>
                    <exclude>**/*Sim*Test.java</exclude>
                  </excludes>
                </configuration>
              </execution>
              <!-- Tests that compute for long use the optimising compiler. They get their own JVMs, because the search for races rewrites classes. The full `./mobula verify` runs them in parallel with the other tests. -->
              <execution>
                <id>searches</id>
                <phase>none</phase>
                <goals>
                  <goal>test</goal>
                </goals>
                <configuration>
                  <argLine>${jvm.flags} ${surefire.heap} -XX:+UseSerialGC -XX:+EnableDynamicAgentLoading --add-opens java.base/java.util=ALL-UNNAMED</argLine>
                  <includes combine.self="override">
                    <include>**/*RaceTest.java</include>
                    <include>**/*Sim*Test.java</include>
                  </includes>
                  <excludes combine.self="override" />
                  <forkCount>1</forkCount>
                  <systemPropertyVariables>
                    <!-- These tests get only the CPU time that the other tests leave. -->
                    <junit.jupiter.execution.timeout.default>900 s</junit.jupiter.execution.timeout.default>
                  </systemPropertyVariables>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
