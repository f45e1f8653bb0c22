<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>example</groupId>
  <artifactId>own-protocol</artifactId>
  <version>1</version>

  <properties>
    <distsys.version>1.0.0</distsys.version>
    <distsys.jar>${settings.localRepository}/distsys/distsys-engine/${distsys.version}/distsys-engine-${distsys.version}.jar</distsys.jar>
    <!-- Puts your code into the page of a failed run. Surefire passes this property to the JVM that runs the tests. -->
    <argLine>"-javaagent:${distsys.jar}"</argLine>
    <junit.version>6.1.3</junit.version>  <!-- JUnit 5 works too -->
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
  </properties>

  <dependencies>
    <dependency><groupId>distsys</groupId><artifactId>distsys-engine</artifactId><version>${distsys.version}</version></dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><version>${junit.version}</version><scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <!-- Pinned, so that the build does not change with the version of Maven. -->
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.5.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.16.0</version></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.7.0</version></plugin>
    </plugins>
  </build>
</project>
