<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>mobula-coverage</artifactId>
  <name>Mobula coverage reports</name>
  <description>The last module of the profile coverage. Runs the tests that are written in Python, and writes the reports for Java and Python.</description>

  <properties>
    <!-- Not installed: nothing depends on it. -->
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.jacoco</groupId>
      <artifactId>org.jacoco.report</artifactId>
      <version>${version.jacoco}</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <configuration>
          <workingDirectory>${maven.multiModuleProjectDirectory}</workingDirectory>
          <environmentVariables>
            <COVERAGE_FILE>${coverage.folder}/python.data</COVERAGE_FILE>
            <!-- Bytecode among the sources would count as a change, and the next command would build everything again. -->
            <PYTHONDONTWRITEBYTECODE>1</PYTHONDONTWRITEBYTECODE>
          </environmentVariables>
        </configuration>
        <executions>
          <execution>
            <id>java-report</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${jdk.tools}java</executable>
              <commandlineArgs>-classpath %classpath io.mobula.coverage.CoverageReport "${maven.multiModuleProjectDirectory}" "${coverage.folder}"</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>python-tools</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${jdk.tools}java</executable>
              <commandlineArgs>${build.tool} python-environment --link "${python.environment}" ${python.packages}</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>python-tests</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${python.environment}/bin/coverage</executable>
              <commandlineArgs>run -m pytest --quiet --ignore-glob=*/test_remote_*</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>python-data</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${python.environment}/bin/coverage</executable>
              <commandlineArgs>combine --quiet</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>python-totals</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${python.environment}/bin/coverage</executable>
              <commandlineArgs>report</commandlineArgs>
            </configuration>
          </execution>
          <execution>
            <id>python-report</id>
            <phase>test</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <executable>${python.environment}/bin/coverage</executable>
              <commandlineArgs>html --directory "${coverage.folder}/python"</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
