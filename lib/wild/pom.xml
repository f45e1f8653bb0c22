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
  <artifactId>distsys-wild</artifactId>
  <name>Distributed Systems, Live: real systems</name>
  <description>Starts real systems such as etcd and Kafka from a cell, and injects faults into them.</description>

  <dependencyManagement>
    <dependencies>
      <!-- The library's own versions, which the kernel has: seen from here, Maven would fetch older ones. -->
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>2.0.20</version></dependency>
      <dependency><groupId>com.google.errorprone</groupId><artifactId>error_prone_annotations</artifactId><version>2.27.0</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <!-- The library only: a real system has its own class path, in processes of its own. -->
    <dependency><groupId>distsys</groupId><artifactId>distsys</artifactId><version>${project.version}</version><scope>provided</scope></dependency>
  </dependencies>

  <build>
    <finalName>distsys-wild</finalName>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration><forkCount>1</forkCount></configuration>  <!-- a checkout has one real cluster at a time -->
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId>
        <!-- Beside what the library depends on, so that the kernel gets it with them. -->
        <configuration><outputDirectory>${assembled}/lib</outputDirectory></configuration>
      </plugin>
    </plugins>
  </build>
</project>
