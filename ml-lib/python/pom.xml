<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.mobula</groupId>
    <artifactId>mobula-ml-modules</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>mobula-python</artifactId>
  <name>Mobula Python</name>
  <description>Runs Python functions and classes as tasks, steps, trials, ranks and replicas.</description>

  <properties>
    <surefire.forks>2</surefire.forks>
    <test-jar.phase>package</test-jar.phase>
  </properties>

  <dependencies>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-tune</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-train</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-serve</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.dataformat</groupId>
      <artifactId>jackson-dataformat-toml</artifactId>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-cluster</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-runs</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>io.mobula</groupId>
      <artifactId>mobula-serve</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- Workers import this copy of the package, so both sides always have the same version. -->
        <directory>src/main/python</directory>
        <excludes>
          <exclude>**/__pycache__/**</exclude>
        </excludes>
      </resource>
    </resources>
  </build>

  <profiles>
    <profile>
      <!-- Installs the Python packages for the tests of this module, and of the modules that use it. -->
      <id>python-tools</id>
      <activation>
        <property>
          <name>!maven.test.skip</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <execution>
                <id>python-tools</id>
                <phase>process-test-classes</phase>
                <goals>
                  <goal>exec</goal>
                </goals>
                <configuration>
                  <skip>${skipTests}</skip>
                  <executable>${jdk.tools}java</executable>
                  <commandlineArgs>${build.tool} python-environment --link "${python.environment}" ${python.packages}</commandlineArgs>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
