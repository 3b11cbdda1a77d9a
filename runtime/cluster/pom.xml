<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula-runtime-modules</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-cluster</artifactId>
  <name>Mobula cluster</name>
  <description>Assembles nodes and their executors, and connects the commands to a cluster.</description>

  <properties>
    <test-jar.phase>package</test-jar.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-sim</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-control</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runtime</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-core</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <profiles>
    <profile>
      <id>dist</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>libraries</id>
                <phase>package</phase>
                <goals>
                  <goal>copy-dependencies</goal>
                </goals>
                <configuration>
                  <includeScope>runtime</includeScope>
                  <excludeGroupIds>io.mobula</excludeGroupIds>
                  <outputDirectory>${dist.lib}</outputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
