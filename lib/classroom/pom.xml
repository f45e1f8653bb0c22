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
  <artifactId>distsys-classroom</artifactId>
  <name>Distributed Systems, Live: classroom</name>
  <description>What only instructors need: classes, marks, reports, exams, interviews and similarity.</description>

  <dependencyManagement>
    <dependencies>
      <!-- The library's own versions: seen from here, Maven would fetch older ones. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.27.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- Its manifest names this module's jar, so "java -cp distsys.jar" runs both. -->
    <dependency>
      <groupId>distsys</groupId><artifactId>distsys</artifactId>
      <version>${project.version}</version><scope>provided</scope>
    </dependency>
    <!-- lists of students, in whatever form an office exports them -->
    <dependency><groupId>com.univocity</groupId><artifactId>univocity-parsers</artifactId></dependency>
    <!-- a week's settings, which people edit -->
    <dependency><groupId>com.fasterxml.jackson.dataformat</groupId><artifactId>jackson-dataformat-toml</artifactId></dependency>
    <!-- written answers and their rubrics are Markdown, with tables -->
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>

    <!-- shared fixtures -->
    <dependency>
      <groupId>distsys</groupId><artifactId>distsys-engine</artifactId>
      <version>${project.version}</version><type>test-jar</type><scope>test</scope>
    </dependency>
    <dependency>
      <groupId>distsys</groupId><artifactId>distsys</artifactId>
      <version>${project.version}</version><type>test-jar</type><scope>test</scope>
    </dependency>
    <!-- The agent that counts a submission's steps is the kernel's. -->
    <dependency><groupId>org.dflib.jjava</groupId><artifactId>jjava-jupyter</artifactId><scope>test</scope></dependency>
    <!-- the order of the packages -->
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>1.5.1</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <finalName>distsys-classroom</finalName>
    <plugins>
      <!-- This jar and what it needs go beside what the library depends on. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <outputDirectory>${assembled}/lib</outputDirectory>
          <archive><manifest><addClasspath>true</addClasspath></manifest></archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase><goals><goal>copy-dependencies</goal></goals>
            <configuration>
              <outputDirectory>${assembled}/lib</outputDirectory>
              <includeScope>runtime</includeScope>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
