<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>distsys</groupId>
    <artifactId>distsys-course</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>distsys-engine</artifactId>
  <name>Distributed Systems, Live: engine</name>
  <description>A deterministic simulator, a model checker, consistency checkers, pictures, a grader and the notebook kernel.</description>

  <dependencies>
    <!-- traces as JSON; all that simulating, exploring and checking need -->
    <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>

    <!-- A project that wants one of these features declares its library itself: docs/own-protocol.md. -->
    <!-- charts -->
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId><optional>true</optional></dependency>
    <!-- tables -->
    <dependency><groupId>tech.tablesaw</groupId><artifactId>tablesaw-core</artifactId><optional>true</optional></dependency>
    <!-- grading: the names and order of properties -->
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter-api</artifactId><version>${junit.version}</version><optional>true</optional></dependency>
    <!-- reading an answer or a node from a file, in the encoding that its editor chose -->
    <dependency><groupId>com.github.albfernandez</groupId><artifactId>juniversalchardet</artifactId><optional>true</optional></dependency>
    <!-- a hosted library's log in the trace: TraceLogging -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version><optional>true</optional></dependency>
    <!-- The kernel's extension API, in the version of the kernel that comes from PyPI (tools/requirements/). -->
    <dependency><groupId>org.dflib.jjava</groupId><artifactId>jjava-jupyter</artifactId><scope>provided</scope></dependency>

    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId>
      <version>${junit.version}</version><scope>test</scope>
    </dependency>
    <!-- for TestWorker -->
    <dependency>
      <groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId>
      <version>${junit.version}</version><scope>test</scope>
    </dependency>
    <!-- properties over many inputs -->
    <dependency><groupId>net.jqwik</groupId><artifactId>jqwik</artifactId><scope>test</scope></dependency>
    <!-- keeps Tablesaw quiet -->
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-nop</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>distsys-engine</finalName>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>src/main/filtered</directory><filtering>true</filtering></resource>
      <!-- What Shift-Tab shows in a notebook is read from the sources. -->
      <resource><directory>src/main/java</directory><targetPath>META-INF/sources</targetPath></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- A project names this jar in -javaagent to see its code in the debugger: docs/own-protocol.md. -->
            <id>default-jar</id>
            <configuration>
              <archive><manifestEntries><Premain-Class>distsys.run.project.ProjectAgent</Premain-Class></manifestEntries></archive>
            </configuration>
          </execution>
          <execution>
            <!-- The course's tests share our fixtures. Maven resolves this jar even under -Dmaven.test.skip, so it is never skipped. -->
            <goals><goal>test-jar</goal></goals>
            <configuration><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
