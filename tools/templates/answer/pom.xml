<?xml version="1.0" encoding="UTF-8"?>
<!-- Written by the course for its exercise @ID@: an editor opens this folder as a Maven project. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>desk</groupId>
  <artifactId>@ID@</artifactId>
  <version>1</version>

  <properties>
    <distsys.version>@VERSION@</distsys.version>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency><groupId>distsys</groupId><artifactId>distsys</artifactId><version>${distsys.version}</version></dependency>
  </dependencies>

  <build>
    <plugins>
    </plugins>
  </build>

  <profiles>
    <!-- Maven runs on an older Java: compile and test with the course's JDK. -->
    <profile>
      <id>course-jdk</id>
      <activation><jdk>(,25)</jdk><file><exists>@JDK@/bin/javac</exists></file></activation>
      <properties>
        <maven.compiler.fork>true</maven.compiler.fork>
        <maven.compiler.executable>@JDK@/bin/javac</maven.compiler.executable>
        <jvm>@JDK@/bin/java</jvm>
      </properties>
    </profile>
    <profile>
      <id>older-java</id>
      <activation><jdk>(,25)</jdk><file><missing>@JDK@/bin/javac</missing></file></activation>
      <!-- The compiler puts this into its sentence. -->
      <properties><maven.compiler.release>25 (a JDK 25 is needed: set JAVA_HOME to one; this is Java ${java.version})</maven.compiler.release></properties>
    </profile>
  </profiles>
</project>
