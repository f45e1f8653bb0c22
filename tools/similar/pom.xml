<?xml version="1.0" encoding="UTF-8"?>
<!-- What ./course similar fetches when it is first asked for; its jars must have the checksums in jars.sha256. -->
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>distsys</groupId>
  <artifactId>distsys-similar</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <dependencies>
    <!-- Not 5.1.0: it has javac read Java 21 with previews, which only a JDK 21 does (JavacAdapter.java:45); 6.0.0 says the JDK's own version. -->
    <dependency><groupId>de.jplag</groupId><artifactId>jplag</artifactId><version>6.0.0</version></dependency>
    <dependency><groupId>de.jplag</groupId><artifactId>java</artifactId><version>6.0.0</version></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.11.0</version></plugin>
    </plugins>
  </build>
</project>
